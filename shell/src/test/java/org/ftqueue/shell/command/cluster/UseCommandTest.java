package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Validity;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.environment.Credentials;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cluster commands go to, and that every change of it is said. Nothing listens where these clusters are. */
class UseCommandTest {
    @TempDir
    private Path temporary;

    private TestEnvironment world;
    private Path one;
    private Path two;

    @BeforeEach
    void makeClusters() throws IOException {
        one = cluster("one", 1);
        two = cluster("two", 2);
        world = new TestEnvironment(temporary.resolve("state"));
        world.choose(two, "two");
        world.choose(one, "one");
    }

    @Test
    void theListTellsWhichIsCurrent() {
        assertThat(world.run("use")).isZero();
        assertThat(world.out()).isEqualTo("two\tno\tunreachable\t" + two + "\none\tyes\tunreachable\t" + one + "\n");
    }

    @Test
    void aNameADirectoryOrAnAddressIsChosen() {
        assertThat(world.run("use", "two")).isZero();
        assertThat(current()).isEqualTo("two");
        assertThat(world.run("use", one.toString())).isZero();
        assertThat(current()).isEqualTo("one");
        assertThat(world.run("use", "127.0.0.1:3,127.0.0.1:4")).isZero();
        assertThat(current()).isEqualTo("127-0-0-1-3");
        assertThat(world.err())
                .isEqualTo("commands now go to two (" + two + ")\ncommands now go to one (" + one
                        + ")\ncommands now go to 127-0-0-1-3 (127.0.0.1:3, 127.0.0.1:4)\n");
        assertThat(world.out()).isEmpty();
    }

    @Test
    void aLibraryGetsWhatFtqHasLastReadInADirectory() throws IOException {
        Map<String, String> program =
                Map.of("XDG_STATE_HOME", temporary.resolve("state").toString());
        Path file = one.resolve(ClusterChoice.FILE);
        Files.writeString(file, Files.readString(file).replace("binary: 1", "binary: &port 5"));
        Files.createFile(one.resolve(ClusterChoice.FOUNDED_FILE));

        assertThat(world.run("local", "stop", "--dir", one.toString())).isZero();
        FileTree.delete(one);

        assertThat(ClientOptions.fromEnvironment(program).nodes()).hasToString("[127.0.0.1:5]");
    }

    /** Who it is told once need not be told again, unless it is somebody else. */
    @Test
    void theCertificateIsRememberedWithTheAddresses() throws IOException {
        Path ann = identity("ann");
        Path bob = identity("bob");
        String address = "127.0.0.1:3";
        assertThat(world.run("use", address, "--certificate", ann.toString())).isZero();
        assertThat(chosen(Optional.empty())).contains(ann);
        assertThat(chosen(Optional.of(bob))).contains(bob);
        assertThat(world.run("use", "two")).isZero();
        assertThat(chosen(Optional.empty())).isEmpty();
        assertThat(world.run("use", address)).isZero();
        assertThat(chosen(Optional.empty())).contains(ann);
        world.variable("FTQ_CERTIFICATE", bob.toString());
        assertThat(chosen(Optional.empty())).contains(ann);
    }

    /** With the certificate beside it. What is named in the command counts more than the context, and a variable does not count. */
    @Test
    void soIsAnAccessKey() throws IOException {
        Path ann = identity("ann");
        Path authority = Files.writeString(
                temporary.resolve("authority.crt"),
                Files.readString(ann).replaceFirst("(?s).*?-----END PRIVATE KEY-----", ""));
        AccessKey first = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);
        AccessKey second = AccessKey.parse(first.text().replace("_0", "_1"));
        Path file = Files.writeString(temporary.resolve("first.key"), first.text() + "\n");
        assertThat(world.run(
                        "use", "127.0.0.1:3", "--certificate", authority.toString(), "--access-key", file.toString()))
                .isZero();
        assertThat(choice(Optional.empty()).flatMap(Tls::key)).contains(first);
        assertThat(chosen(Optional.empty())).contains(authority);
        assertThat(choice(Optional.of(ann)).flatMap(Tls::key)).isEmpty();
        world.variable("FTQ_ACCESS_KEY", second.text());
        world.variable("FTQ_CERTIFICATE", ann.toString());
        assertThat(choice(Optional.empty()).flatMap(Tls::key)).contains(first);
        assertThat(choice(Optional.of(authority)).flatMap(Tls::key)).contains(first);
    }

    /** It would stand in the list of processes, and must not stand in a message as well. */
    @Test
    void aKeyInTheCommandLineIsRefusedAndNotRepeated() {
        String key = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]).text();
        assertThat(world.run("queue", "list", "--connect", "127.0.0.1:3", "--access-key", key))
                .isEqualTo(2);
        assertThat(world.err())
                .contains("--access-key takes the file with a key")
                .doesNotContain(key);
        world.variable("FTQ_ACCESS_KEY", "hunter2");
        assertThat(world.run("queue", "list", "--connect", "127.0.0.1:3")).isEqualTo(7);
        assertThat(world.err())
                .contains("FTQ_ACCESS_KEY is neither an access key")
                .doesNotContain("hunter2");
    }

    /** The file that the next command shows. */
    private Optional<Path> chosen(Optional<Path> option) {
        return choice(option).map(Tls::file);
    }

    private Optional<Tls> choice(Optional<Path> option) {
        Environment next = world.build();
        return ClusterChoice.choose(ClusterOptions.NONE, next)
                .as(new Credentials(option, Optional.empty()), next)
                .nodes()
                .get(0)
                .tls();
    }

    private Path identity(String name) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                new CertificateName("jobs", CertificateName.Role.CLIENT, name).subject(),
                Validity.lasting(Duration.ofDays(1), Instant.now()));
        return Files.writeString(
                temporary.resolve(name + ".pem"), authority.identity().pem());
    }

    @Test
    void whatIsNoneOfThemChangesNothing() {
        assertThat(world.run("use", "three")).isEqualTo(2);
        assertThat(world.run("use", temporary.toString())).isEqualTo(7);
        assertThat(world.err())
                .contains("'three' is not a remembered context, a file, a directory or HOST:PORT; there are")
                .contains("there is no cluster in " + temporary);
        assertThat(current()).isEqualTo("one");
    }

    /** The variable is set for every later command, too. */
    @Test
    void itIsSaidWhenTheVariableDecides() {
        world.variable("FTQ_CONNECT", "127.0.0.1:9");
        assertThat(world.run("use", "two")).isZero();
        assertThat(world.err())
                .isEqualTo("commands still go to 127.0.0.1:9, because FTQ_CONNECT is set; for two add --dir " + two
                        + ", or unset FTQ_CONNECT\n");
        assertThat(world.run("use")).isZero();
        assertThat(world.out()).doesNotContain("yes");
    }

    /** The failure names the address that was asked. */
    @Test
    void aScriptGoesWhereItWasToldWhateverDecidedBefore() {
        world.variable("FTQ_CONNECT", "127.0.0.1:9");
        assertThat(world.run("--deadline", "100ms", "-e", "use two; queue list"))
                .isEqualTo(4);
        assertThat(world.err())
                .startsWith("commands now go to two (" + two + "), in this shell only\n")
                .contains("127.0.0.1:2");
        assertThat(current()).isEqualTo("one");
        assertThat(world.run("--deadline", "100ms", "--dir", two.toString(), "-e", "use one; queue list"))
                .isEqualTo(4);
        assertThat(world.err().lines().reduce((first, last) -> last))
                .get()
                .asString()
                .contains("127.0.0.1:1");
    }

    /** Otherwise the next command would go to a cluster that the script does not mean. */
    @Test
    void aScriptThatCannotChangeItsClusterStops() throws IOException {
        Path notADirectory = Files.createFile(temporary.resolve("file"));
        world = new TestEnvironment(notADirectory);
        String lines = "use " + two + "; queue list";
        assertThat(world.run("--keep-going", "--deadline", "100ms", "--connect", "127.0.0.1:8", "-e", lines))
                .isEqualTo(7);
        assertThat(world.err()).contains("set XDG_STATE_HOME").doesNotContain("127.0.0.1:8");
    }

    @Test
    void aScriptIsNotResumedAfterItsChoiceUnlessTheClusterIsNamed() throws IOException {
        String script = Files.writeString(temporary.resolve("a.ftq"), "use two\necho on\n")
                .toString();
        assertThat(world.run("-f", script, "--from-line", "2")).isEqualTo(2);
        assertThat(world.run("-f", script, "--from-line", "2", "--context", "two"))
                .isZero();
        assertThat(world.out()).isEqualTo("on\n");
    }

    @Test
    void aFileIsCopiedAndReplacesOnlyTheSameIdentity() throws IOException {
        ContextFile shop = invitation();
        world.build().state().contexts().put("prod", shop.with(ContextFile.Key.IDENTITY, "admin"));
        assertThat(current()).isEqualTo("one");
        Path file = temporary.resolve("shop.context");
        shop.write(file);
        assertThat(world.run("use", file.toString())).as(world.err()).isZero();
        assertThat(world.run("use", file.toString(), "--as", "prod")).isEqualTo(7);
        assertThat(world.err()).contains("'ftq use --forget prod'");

        AccessKey renewed = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);
        shop.with(ContextFile.Key.ACCESS_KEY, renewed.text()).write(file);
        assertThat(world.run("use", file.toString())).isZero();
        Files.delete(file);

        assertThat(current()).isEqualTo("prod-shop");
        assertThat(choice(Optional.empty()).flatMap(Tls::key)).contains(renewed);
        assertThat(world.run("use")).isZero();
        assertThat(world.out()).contains("prod\tno\t", "prod-shop\tyes\t").hasLineCount(4);
    }

    @Test
    void aContextIsRenamedAndForgottenWithItsKey() throws IOException {
        world.build().state().contexts().put("prod", invitation());
        Path files = temporary.resolve("state/ftqueue/contexts");
        assertThat(world.run("use", "prod", "--as", "../up")).isEqualTo(2);
        assertThat(world.run("use", "prod", "--as", "two")).isEqualTo(7);
        assertThat(world.run("use", "two", "--as", "second")).isZero();
        assertThat(world.run("use", two.toString())).isZero();
        assertThat(world.run("use", "prod", "--as", "live")).isZero();
        assertThat(current()).isEqualTo("live");
        assertThat(files.toFile().list()).containsExactlyInAnyOrder("live.context", "one.context", "second.context");

        assertThat(world.run("use", "--forget", "live")).isZero();
        assertThat(world.run("use", "--forget", "live")).isEqualTo(2);

        assertThat(world.err()).endsWith("there is no context 'live'; there are one, second\n");
        assertThat(world.build().state().current()).isEmpty();
        assertThat(files.resolve("live.context")).doesNotExist();
    }

    private static ContextFile invitation() throws IOException {
        return ContextFile.read(Path.of("../ratis-node/client/src/test/resources/format-1.context"))
                .with(ContextFile.Key.ADDRESSES, "127.0.0.1:3");
    }

    @Test
    void aStoppedClusterStaysCurrentIfTheOneBeforeDoesNotAnswer() {
        assertThat(world.run("local", "stop")).isZero();
        assertThat(current()).isEqualTo("one");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void anOptionOfTheCommandItselfStillDecides() {
        assertThat(world.run("--deadline", "100ms", "-e", "use two; queue list --connect 127.0.0.1:7"))
                .isEqualTo(4);
        assertThat(world.err()).contains("127.0.0.1:7");
    }

    private String current() {
        return world.build().state().current().orElseThrow();
    }

    private Path cluster(String name, int port) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve(name)).toRealPath();
        Files.writeString(directory.resolve(ClusterChoice.FILE), """
                cluster: local
                data: data
                nodes:
                  - {id: n1, host: 127.0.0.1, raft: 1000%d, binary: %d}
                """.formatted(port, port));
        return directory;
    }
}
