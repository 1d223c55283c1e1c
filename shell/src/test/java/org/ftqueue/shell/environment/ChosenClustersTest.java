package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.certificate.TestCompany.QUEUES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell reads the files of its cluster once, and still follows every change. No test here opens a connection. */
class ChosenClustersTest {
    private final Path root;
    private final TestEnvironment world;
    private final Environment shell;
    private final ChosenClusters clusters = new ChosenClusters();

    ChosenClustersTest(@TempDir Path root) {
        this.root = root;
        this.world = new TestEnvironment(root.resolve("state"));
        this.shell = world.build();
    }

    @Test
    void eachLineGoesWhereItsOptionsOrTheLinesBeforeItSay() throws IOException {
        Path one = cluster("one", 1);
        Path two = cluster("two", 2);
        world.variable("FTQ_CONNECT", "127.0.0.1:3");
        String script = """
                queue size q
                queue size q --dir ONE
                queue push q x
                queue pop q --connect 127.0.0.1:4
                qSize 1
                use TWO
                queue size q
                queue top q --dir ONE
                queue list
                use ONE
                queue size q
                """.replace("ONE", "'" + one + "'").replace("TWO", "'" + two + "'");
        assertThat(portsOf(script, line -> ExitCode.REJECTED)).containsExactly(3, 1, 3, 4, 3, 2, 1, 2, 1);
    }

    @Test
    void theFilesAreReadAgainOnlyAfterAFailedConnection() throws IOException {
        Path directory = cluster("one", 1);
        Path file = directory.resolve(ClusterChoice.FILE);
        FileTime written = Files.getLastModifiedTime(file);
        List<Integer> ports = portsOf(("queue push q x --dir '" + directory + "'\n").repeat(4), line -> {
            try {
                // Only a command that reads the file can see this change.
                cluster("one", 2);
                Files.setLastModifiedTime(file, written);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            return line == 3 ? ExitCode.AUTHENTICATION : ExitCode.REJECTED;
        });
        assertThat(ports).containsExactly(1, 1, 1, 2);
    }

    @Test
    void aChangeInTheDirectoryCounts() throws IOException {
        Path directory = cluster("one", 1);
        world.choose(directory, "one");
        assertThat(node().port()).isEqualTo(1);
        cluster("one", 22);
        assertThat(node().port()).isEqualTo(22);

        Path data = Files.createDirectories(directory.resolve("data/n1"));
        UUID first = new UUID(0, 1);
        NodeIdentity.heir("demo", new NodeId("n1"), first, Level.FIRST).write(data);
        assertThat(node().clusterId()).isEmpty();
        Files.createFile(directory.resolve(ClusterChoice.FOUNDED_FILE));
        assertThat(node().clusterId()).contains(first);
        UUID restored = new UUID(0, 2);
        NodeIdentity.heir("demo", new NodeId("n1"), restored, Level.FIRST).write(data);
        assertThat(node().clusterId()).contains(restored);

        shell.state().contexts().rename("one", "renamed");
        assertThat(choose(shell).title()).contains("renamed");
        shell.state().useTemporary(cluster("temporary", 3));
        assertThat(node().port()).isEqualTo(3);
    }

    @Test
    void aDirectoryThatLeadsElsewhereCounts() throws IOException {
        Path link = cluster("one", 1);
        world.choose(link, "link");
        assertThat(node().port()).isEqualTo(1);
        Files.move(link, root.resolve("moved"));
        Files.createSymbolicLink(link, cluster("two", 2));
        assertThat(node().port()).isEqualTo(2);
    }

    @Test
    void aNewOrRenewedCertificateCounts() throws IOException {
        Path directory = cluster("one", 1);
        Path file = directory.resolve(ClusterChoice.FILE);
        Files.writeString(file, Files.readString(file) + "tls: {certificate: certs}\n");
        world.choose(directory, "one");
        assertThat(node().tls()).isEmpty();

        Path own = Files.createDirectory(directory.resolve("certs")).resolve("admin.pem");
        for (String name : List.of("ann", "a longer name")) {
            CertifiedKey holder = TestCompany.client(QUEUES, name);
            Files.writeString(
                    own,
                    TestCompany.keyOf(holder)
                            + TestCompany.pem(holder.chain())
                            + TestCompany.certificates(TestCompany.ROOT));
            assertThat(node().tls().orElseThrow().identity().key()).isEqualTo(holder.key());
        }
    }

    /** Unequal addresses get a new client, which has the new key from its first request. */
    @Test
    void anotherKeyCounts() throws IOException {
        TestCompany.write(root, TestCompany.client(QUEUES, "ann"), QUEUES);
        Path file = Files.writeString(root.resolve("key"), key(1).text());
        ContextFile plain = ContextFile.of(NodeAddress.parseList("127.0.0.1:1"));
        shell.state().makeCurrent(shell.state().contexts().put("remote", plain));
        assertThat(node().tls()).isEmpty();
        shell.state()
                .contexts()
                .put("remote", new Credentials(Optional.of(root.resolve("ca.crt")), Optional.of(file)).namedIn(plain));
        NodeAddress before = node();
        assertThat(before.tls().orElseThrow().key()).contains(key(1));

        Files.writeString(file, key(2).text());
        assertThat(node()).isNotEqualTo(before);
        Environment other = shell.withVariables(Map.of("FTQ_ACCESS_KEY", key(3).text()));
        assertThat(choose(other).nodes().get(0).tls().orElseThrow().key()).contains(key(2));
    }

    /**
     * Runs all lines of a script, and returns the port that each wanted a client for.
     *
     * @param failure how the request for a client with this number, from 1, fails
     */
    private List<Integer> portsOf(String script, IntFunction<ExitCode> failure) {
        List<Integer> ports = new ArrayList<>();
        Clients clients = new Clients(options -> {
            ports.add(options.nodes().get(0).port());
            throw new Failure(failure.apply(ports.size()), "no client");
        });
        FtqRoot.run(world.input(script).build(), List.of("--keep-going"), clients);
        return ports;
    }

    private NodeAddress node() {
        return choose(shell).nodes().get(0);
    }

    /** Also checks that the next command gets the same choice. */
    private ClusterChoice choose(Environment environment) {
        ClusterChoice choice = clusters.choose(ClusterOptions.NONE, Credentials.NONE, environment);
        assertThat(clusters.choose(ClusterOptions.NONE, Credentials.NONE, environment))
                .isSameAs(choice);
        return choice;
    }

    private static AccessKey key(int number) {
        byte[] random = new byte[AccessKey.RANDOM_BYTES];
        Arrays.fill(random, (byte) number);
        return AccessKey.of(random);
    }

    private Path cluster(String name, int port) throws IOException {
        Path directory = Files.createDirectories(root.resolve(name));
        Files.writeString(directory.resolve(ClusterChoice.FILE), """
                cluster: demo
                data: data
                nodes:
                  - {id: n1, host: 127.0.0.1, raft: 7101, binary: %d}
                """.formatted(port));
        return directory;
    }
}
