package org.ftqueue.shell.command.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.tls.IdentityFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitCommandTest {
    private SetUp operator = new SetUp(Path.of(""));

    @BeforeEach
    void begin(@TempDir Path root) {
        operator = new SetUp(root);
    }

    private ContextFile context() throws IOException {
        return ContextFile.read(ContextFile.fileOf(operator.path("state/ftqueue"), "prod"));
    }

    @Test
    void writesABundleForEachHostAndRemembersTheAdmin() throws IOException {
        assertThat(operator.init("A.example,10.0.0.2:8101,[fd00::3]:7101,fd00::4"))
                .contains(
                        "n2\t10.0.0.2:8201\t~/prod/n2.bundle",
                        "ssh a.example sudo ftq node install - < ~/prod/n1.bundle",
                        "ftq invite shop");

        List<NodeConfig> nodes = operator.bundle("n1").configuration().parse().nodes();
        assertThat(nodes).extracting(NodeConfig::bind).containsExactly("0.0.0.0", "0.0.0.0", "::", "::");
        assertThat(nodes.get(1).endpoints().toString()).contains(":8101", ":8201", ":8301", ":8401");
        assertThat(nodes.get(1).sqsPort()).hasValue(8601);
        assertThat(context().addresses())
                .hasToString("[a.example:7201, 10.0.0.2:8201, [fd00::3]:7201, [fd00::4]:7201]");
        assertThat(context().get(ContextFile.Key.IDENTITY)).hasValue("admin");
        assertThat(operator.bundle("n4").founder()).isTrue();
    }

    /** The types of RFC 5280 are 2 for a name, and 7 for an address. */
    @ParameterizedTest
    @CsvSource({"a.example, 2, a.example", "10.0.0.2:8101, 7, 10.0.0.2", "[fd00::3]:7101, 7, fd00:0:0:0:0:0:0:3"})
    void otherProgramsCanVerifyTheHost(String host, int type, String name) throws Exception {
        operator.init(host);

        IdentityFile node = operator.bundle("n1").identity();
        assertThat(node.certificate().getSubjectAlternativeNames()).containsExactly(List.of(type, name));
        assertThat(operator.path("prod/authority.crt"))
                .content()
                .contains("CERTIFICATE")
                .doesNotContain("KEY");
    }

    @Test
    void noCertificateEndsBeforeItsCa() throws IOException {
        operator.init("a.example");

        Instant end =
                IdentityFile.read(operator.path("prod/certs/authority.pem")).end();
        assertThat(end).isAfter(Instant.now().plus(Duration.ofDays(3_600)));
        assertThat(operator.bundle("n1").identity().end()).isEqualTo(end);
        assertThat(IdentityFile.read(operator.path("prod/certs/admin.pem")).end())
                .isEqualTo(end);
    }

    @Test
    void daysShortenTheCertificatesButNotTheCa() throws IOException {
        operator.init("a.example --days 825");

        assertThat(operator.bundle("n1").identity().end())
                .isBetween(
                        Instant.now().plus(Duration.ofDays(824)), Instant.now().plus(Duration.ofDays(825)));
        assertThat(IdentityFile.read(operator.path("prod/certs/authority.pem")).end())
                .isAfter(Instant.now().plus(Duration.ofDays(3_600)));
    }

    @Test
    void secretsAreForTheOwnerAndTheKeyOfTheCaIsOnNoNode() throws IOException {
        operator.init("a.example");
        operator.install("n1", "a");

        String key = Base64.getEncoder()
                .encodeToString(IdentityFile.read(operator.path("prod/certs/authority.pem"))
                        .key()
                        .getEncoded());
        try (Stream<Path> files = Files.walk(operator.root())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file).replace("\\n", "").replace("\n", "");
                assertThat(text.contains(key)).as("%s", file).isEqualTo(file.endsWith("authority.pem"));
                if (text.contains("PRIVATE KEY")) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as("%s", file)
                            .isEqualTo("rw-------");
                }
            }
        }
    }

    @Test
    void aRepetitionRenewsAndKeepsTheCaAndTheIds() throws IOException {
        operator.init("a,b,c");
        IdentityFile before = operator.bundle("n3").identity();
        String admin = context().text();

        assertThat(operator.init("c,a,b")).contains("n3\tc:7201").doesNotContain("only join");
        operator.ftq("init prod --out ~/prod");

        assertThat(operator.bundle("n3").identity().authorities()).isEqualTo(before.authorities());
        assertThat(operator.bundle("n3").identity().certificate()).isNotEqualTo(before.certificate());
        assertThat(operator.bundle("n3").founder()).isTrue();
        assertThat(context().text()).isNotEqualTo(admin);
    }

    @Test
    void aRenewedCaExtendsAllCertificates() throws IOException {
        operator.init("a");
        operator.install("n1", "a");
        Instant before = operator.bundle("n1").identity().end();

        operator.ftq("cert renew ~/prod/certs/authority.pem --days 7300");
        operator.ftq("init prod --out ~/prod");
        operator.install("n1", "a");

        assertThat(operator.bundle("n1").identity().end()).isAfter(before.plus(Duration.ofDays(3_600)));
    }

    @Test
    void aNewHostGetsANewIdAndOnlyJoins() throws IOException {
        operator.init("a,b,c");

        assertThat(operator.init("a,b,d"))
                .contains("ssh d sudo", "ftq cluster replace n3 d:7201 --context prod", "only join")
                .doesNotContain("ssh a");
        assertThat(operator.path("prod/n3.bundle")).doesNotExist();
        assertThat(operator.bundle("n4").founder()).isFalse();
        assertThat(operator.bundle("n1").founder()).isFalse();
        assertThat(operator.init("a,b")).contains("ftq cluster remove n4 --context prod");
        assertThat(operator.init("a,b,e,c")).contains("n5\te:7201", "n3\tc:7201", "ftq cluster add e:7201");
    }

    @Test
    void theOperatorsSettingsStay() throws IOException {
        operator.init("a,b,cc");
        Path file = operator.path("prod/cluster.yaml");
        Files.writeString(file, Files.readString(file).replace("'cc'", "c"));
        Files.writeString(file, "\n# few\nlimits:\n  maxQueues: 7\n", StandardOpenOption.APPEND);

        assertThat(operator.init("a,b,c")).contains("n3\tc:7201");
        assertThat(operator.bundle("n3").founder()).isTrue();
        operator.init("a,b,c,d");

        assertThat(operator.bundle("n4").configuration().text()).contains("# few");
        assertThat(operator.bundle("n4").configuration().parse().limits().maxQueues())
                .isEqualTo(7);
    }

    @Test
    void aClusterThatWasSetUpByHandIsNotFoundedAgain() throws IOException {
        operator.ftq("cert init --cluster prod --dir ~/prod/certs");
        Files.writeString(
                operator.path("prod/cluster.yaml"),
                "cluster: prod\ntls: {certificate: certs}\nnodes:\n- id: n7\n  host: a\n  raft: 1\n  binary: 2\n");

        operator.init("a:1,b");

        assertThat(operator.bundle("n7").founder()).isFalse();
        assertThat(operator.bundle("n8").configuration().parse().nodes())
                .extracting(NodeConfig::binaryAddress)
                .containsExactly("a:2", "b:7201");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | a,b,A                | twice",
                "2 | a,a:7101             | twice",
                "7 | a,a:7201             | 7201",
                "2 | https://a            | is no host",
                "2 | 0.0.0.0              | is no host",
                "2 | 10.0.0.300           | neither a host name nor",
                "2 | a:65100              | 1 to 65035",
                "2 | a,localhost          | loopback"
            })
    void wrongHostsWriteNothing(int code, String hosts, String message) {
        assertThat(operator.ftq(code, "init prod --out ~/prod --hosts " + hosts))
                .contains(message);
        assertThat(operator.path("prod")).doesNotExist();
    }

    @Test
    void anExistingClusterNeverGetsAnotherCa() throws IOException {
        assertThat(operator.ftq(2, "init prod --out ~/prod")).contains("there is no cluster in ~/prod");
        operator.init("a,b,c");

        assertThat(operator.ftq(7, "init prod --out ~/elsewhere --hosts a,b,c")).contains("the context prod exists");
        assertThat(operator.path("elsewhere")).doesNotExist();
        assertThat(operator.ftq(7, "init test --out ~/prod --hosts a,b,c")).contains("belongs to cluster prod");
        assertThat(operator.ftq(2, "init prod --out ~/prod --hosts d")).contains("names none of the hosts");
        Files.delete(operator.path("prod/certs/authority.pem"));
        assertThat(operator.ftq(7, "init prod --out ~/prod")).contains("authority.pem is missing");
    }

    /** A directory in place of the temporary file ends the command just before it writes that file. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "certs/.authority.pem",
                ".hosts.txt",
                ".cluster.yaml",
                "certs/.admin.pem",
                "certs/.n2.pem",
                ".n2.bundle"
            })
    void anInterruptedCommandCanBeRepeated(String file) throws IOException {
        Files.createDirectories(operator.path("prod/" + file + ".new/obstacle"));
        operator.ftq(7, "init prod --out ~/prod --hosts a,b");
        FileTree.delete(operator.path("prod/" + file + ".new"));

        assertThat(operator.init("a,b")).contains("n1\ta:7201", "n2\tb:7201");
        assertThat(operator.bundle("n1").founder()).isTrue();
        assertThat(operator.bundle("n1").identity().authorities())
                .hasSize(1)
                .isEqualTo(operator.bundle("n2").identity().authorities());
    }
}
