package org.ftqueue.shell.command.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeInstallTest {
    private SetUp operator = new SetUp(Path.of(""));

    @BeforeEach
    void init(@TempDir Path root) {
        operator = new SetUp(root);
        operator.init("a,b,c");
    }

    private void writeData() throws IOException {
        NodeIdentity.heir("prod", NodeId.parse("n1"), new UUID(1, 2), Level.NEWEST)
                .write(operator.path("a/data/n1"));
    }

    @Test
    void aDirectoryGetsAllFilesAndTheStartCommandIsPrinted() throws IOException {
        TestEnvironment world = new TestEnvironment(operator.path("state"))
                .input(Files.readString(operator.path("prod/n1.bundle")).replace("\n", "\r\n"));
        Path machine = operator.path("it's a");

        assertThat(world.run("node", "install", "-", "--dir", machine.toString()))
                .as(world.err())
                .isZero();

        assertThat(world.out()).startsWith("ftq node start --config ").endsWith("cluster.yaml' --id n1\n");
        assertThat(ClusterConfigFile.read(machine.resolve("cluster.yaml")).data())
                .isEqualTo(machine.resolve("data"));
        assertThat(machine.resolve("certs/n1.pem")).hasSameTextualContentAs(operator.path("prod/certs/n1.pem"));
        assertThat(operator.ftq("node install ~/prod/n2.bundle --dir ~/b --no-start --backups ~/backups"))
                .contains("ftq backup create ~/backups --keep 24 --dir ~/b", "ftq backup restore FILE --config ~/b/");
    }

    @Test
    void aMachineMayFoundOnlyOnce() throws IOException {
        operator.install("n1", "a");
        assertThat(operator.install("n1", "a")).contains("starts when all").doesNotContain("has changed");
        assertThat(operator.mayFound("n1", "a")).isTrue();

        FileTree.delete(operator.path("a/data"));
        assertThat(operator.install("n1", "a")).contains("founds no cluster");
        operator.init("a,b,c");
        operator.install("n1", "a");
        assertThat(operator.mayFound("n1", "a")).isFalse();

        operator.install("n2", "a");
        operator.install("n1", "a");
        assertThat(operator.mayFound("n1", "a")).isFalse();
    }

    @Test
    void aLaterHostMayNotFound() {
        operator.init("a,b,c,d");

        assertThat(operator.install("n4", "d")).contains("ftq cluster add d:7201 --context prod");
        assertThat(operator.mayFound("n4", "d")).isFalse();
    }

    @Test
    void aWrongBundleCanBeReplacedWhileThereIsNoData() {
        operator.install("n2", "a");
        operator.install("n1", "a");

        assertThat(operator.mayFound("n1", "a")).isTrue();
        assertThat(operator.mayFound("n2", "a")).isFalse();
        assertThat(operator.path("a/certs/n2.pem")).doesNotExist();
    }

    @Test
    void aRepetitionKeepsTheDataAndRenewsTheCertificate() throws IOException {
        operator.install("n1", "a");
        writeData();
        String data = Files.readString(operator.path("a/data/n1/node.json"));
        Files.writeString(operator.path("a/cluster.yaml"), "# mine\n", StandardOpenOption.APPEND);
        operator.init("a,b,c");

        assertThat(operator.install("n1", "a")).contains("keeps its data", "~/a/cluster.yaml.previous");

        assertThat(operator.path("a/data/n1/node.json")).hasContent(data);
        assertThat(operator.path("a/certs/n1.pem")).hasSameTextualContentAs(operator.path("prod/certs/n1.pem"));
        assertThat(operator.path("a/cluster.yaml.previous")).content().contains("# mine");
    }

    @Test
    void theDataOfAnotherNodeOrClusterIsLeftAlone() throws IOException {
        operator.install("n1", "a");
        writeData();
        operator.ftq("init test --out ~/test --hosts a");
        new SetUp(operator.path("other")).init("a");

        assertThat(operator.ftq(7, "node install ~/prod/n2.bundle --dir ~/a"))
                .contains("data of node n1 of cluster prod");
        assertThat(operator.ftq(7, "node install ~/test/n1.bundle --dir ~/a"))
                .contains("data of node n1 of cluster prod");
        assertThat(operator.ftq(7, "node install ~/other/prod/n1.bundle --dir ~/a"))
                .contains("another CA");
        Files.delete(operator.path("a/installed.txt"));
        assertThat(operator.ftq(7, "node install ~/other/prod/n1.bundle --dir ~/a"))
                .contains("another CA");
        assertThat(operator.path("a/certs/n1.pem")).hasSameTextualContentAs(operator.path("prod/certs/n1.pem"));
        assertThat(operator.install("n1", "a")).contains("keeps its data");
    }

    /** A directory in place of the temporary file ends the command just before it writes that file. */
    @ParameterizedTest
    @ValueSource(strings = {"data/n1/may-found", ".installed.txt", "certs/.n1.pem", ".cluster.yaml"})
    void anInterruptedCommandCanBeRepeated(String file) throws IOException {
        Files.createDirectories(operator.path("a/" + file + ".new/obstacle"));
        operator.ftq(7, "node install ~/prod/n1.bundle --dir ~/a");
        assertThat(operator.path("a/cluster.yaml"))
                .as("without it, no node starts")
                .doesNotExist();
        FileTree.delete(operator.path("a/" + file + ".new"));

        operator.install("n1", "a");

        assertThat(operator.mayFound("n1", "a")).isTrue();
    }

    @Test
    void aFileThatIsNoGoodBundleInstallsNothing() throws IOException {
        String good = Files.readString(operator.path("prod/n1.bundle"));

        assertRefused("", "is no bundle");
        assertRefused(Files.readString(operator.path("prod/certs/n1.pem")), "is no bundle");
        assertRefused(good.substring(0, good.indexOf("PRIVATE KEY") + 50), "is incomplete");
        assertRefused(good.replace("7301", "7302"), "was changed");
        assertRefused(good.replace("Bundle\" : 1", "Bundle\" : 2"), "has format 2");
        assertRefused(good + " ".repeat(OwnFiles.MAX_BYTES), "larger than 1 MiB");
        Machine machine = new PlainDirectory(operator.path("a"), line -> {});
        assertThatThrownBy(() -> new Installer(
                        operator.bundle("n1"), machine, Instant.now().plus(Duration.ofDays(3_651))))
                .hasMessageContaining("expired");
    }

    private void assertRefused(String text, String message) throws IOException {
        Files.writeString(operator.path("bad"), text);
        assertThat(operator.ftq(7, "node install ~/bad --dir ~/a"))
                .contains(message)
                .hasLineCount(1);
        assertThat(operator.path("a")).doesNotExist();
    }

    @Test
    void theFilesOfFormat1Open() throws Exception {
        for (String file : List.of("prod/n1.bundle", "prod/hosts.txt", "a/installed.txt")) {
            Files.createDirectories(operator.path(file).resolve("..").normalize());
            Files.write(
                    operator.path(file),
                    Files.readAllBytes(Path.of("src/test/resources/install/format-1")
                            .resolve(Path.of(file).getFileName())));
        }
        Bundle bundle = operator.bundle("n1");
        Instant issued = bundle.identity().certificate().getNotBefore().toInstant();

        assertThat(new Installer(bundle, new PlainDirectory(operator.path("b"), line -> {}), issued).install())
                .isEqualTo(Installer.Start.FOUNDS);
        assertThat(new Installer(bundle, new PlainDirectory(operator.path("a"), line -> {}), issued).install())
                .isEqualTo(Installer.Start.JOINS);
        HostList hosts = new HostList(operator.path("prod"), List.of());
        assertThat(hosts.areFirst(Set.of(NodeId.parse("n1")))).isTrue();
        assertThat(hosts.assign(List.of(Host.parse("c.example"), Host.parse("[fd00::2]:8101")), Set.of())
                        .keySet())
                .hasToString("[n2, n3]");
    }
}
