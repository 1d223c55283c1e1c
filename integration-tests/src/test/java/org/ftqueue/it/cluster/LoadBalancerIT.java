package org.ftqueue.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.FreePorts;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.it.Alone;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One command for each kind of connection through Debian's HAProxy, with the configuration of {@code load-balancers.md}. Only its
 * addresses and ports are replaced. The nodes know each other by names that lead nowhere for the client.
 */
@Alone
class LoadBalancerIT {
    private static final String HAPROXY = "/usr/sbin/haproxy";
    private static final int NODES = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The checks of the machine are no subject here, so doctor may fail. */
    private static final String COMMANDS = """
            queue create jobs
            queue push jobs first second third
            queue pop jobs
            work jobs --count 1 -- tr a-z A-Z
            chat create bea
            worker list
            cluster health
            cluster verify
            top --count 1
            -doctor
            console
            support-dump --out DIRECTORY/dump.zip
            backup create DIRECTORY/state.ftqb
            cluster transfer n2
            cluster drain n3
            cluster drain n3 --undo
            queue pop jobs --only n3
            cluster upgrade
            use PROXY
            use
            cluster health
            """;

    private static final String AFTER_WITH_TLS = """
            cluster add n4.inside:PORT
            cluster remove n1 --yes
            cluster health
            invite cat --role backup --out DIRECTORY/cat.context
            """;

    private static final String AFTER_WITHOUT_TLS = """
            cluster replace n1 n4.inside:PORT
            cluster health
            """;

    /** It reads standard input, so no script can have it. */
    private static final String CHAT_OPEN = "chat open bea";

    /** It runs until it is stopped. */
    private static final String GATEWAY = "sqs gateway";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<Process> processes = new ArrayList<>();
    private int binaryPort;
    private int proxyPort;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("hunt")
    void withTlsWhereTheNodesAddressesAreSilent() throws Exception {
        start(true);
        InetAddress silent = InetAddress.getByName("127.0.0.2");
        // Nobody accepts, but the kernel does.
        try (ServerSocket mute = new ServerSocket(binaryPort, 4_000, silent)) {
            FtqCommand ftq = client(hosts("outside", mute.getInetAddress().getHostAddress() + " n%1$d.inside"))
                    .with(
                            "FTQ_CERTIFICATE",
                            directory.resolve("certs/admin.pem").toString());

            assertThatAllNodesAnswered(run(ftq, COMMANDS + AFTER_WITH_TLS));
            assertThatChatOpens(ftq);
            assertThatTheGatewayServes(ftq);
        }
    }

    @Test
    @Tag("hunt")
    void withoutTlsWhereTheNodesNamesDoNotResolve() throws Exception {
        start(false);
        FtqCommand ftq = client(hosts("outside", ""));

        assertThatAllNodesAnswered(run(ftq, COMMANDS + AFTER_WITHOUT_TLS));
        assertThatChatOpens(ftq);
        assertThatTheGatewayServes(ftq);

        // n2 is left alone, and then no node is ready.
        int logged = Files.readString(directory.resolve("haproxy.log")).length();
        processes.get(2).destroyForcibly().waitFor();
        processes.get(3).destroyForcibly().waitFor();
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> Files.readString(directory.resolve("haproxy.log"))
                        .substring(logged)
                        .contains("backend 'ready' has no server available"));
        assertThat(ftq.run("cluster", "status").out()).containsPattern("(?m)^n2\t(?!none)");
    }

    private static void assertThatChatOpens(FtqCommand ftq) {
        FtqCommand.Ended ended = ftq.reading("bea: there and back\n").shell("ftq --deadline 1m " + CHAT_OPEN);
        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out()).contains("there and back");
    }

    private static void assertThatTheGatewayServes(FtqCommand ftq) {
        FtqCommand.Ended ended = ftq.shell("""
                port=%d
                coproc { exec '%s' %s --deadline 1m --listen 127.0.0.1:$port; }
                gateway=$COPROC_PID
                read -r ready <&"${COPROC[0]}"
                exec 3<>/dev/tcp/127.0.0.1/$port
                printf 'GET /?Action=ListQueues HTTP/1.0\\nHost: localhost\\n\\n' >&3
                cat <&3
                kill "$gateway"
                wait "$gateway"
                """.formatted(FreePorts.take(), ftq.program(), GATEWAY));

        assertThat(ended.out()).as(ended.err()).contains("<ListQueuesResult>");
    }

    private void assertThatAllNodesAnswered(String output) {
        assertThat(output)
                .containsSubsequence(
                        "first\n",
                        "SECOND",
                        "healthy: 3 of 3 nodes answer",
                        "n1\tequal\nn2\tequal\nn3\tequal\n",
                        "third\n",
                        "office\tyes\t",
                        "healthy: 3 of 3 nodes answer",
                        "n4\n",
                        "healthy: 3 of 3 nodes answer")
                .doesNotContain("unreachable");
        assertThat(output.lines())
                .filteredOn(line -> line.startsWith("door\t"))
                .hasSize(3)
                .allMatch(line -> line.contains("answers through 127.0.0.1:" + proxyPort));
        assertThat(directory.resolve("state.ftqb")).isNotEmptyFile();
    }

    private String run(FtqCommand ftq, String commands) throws IOException {
        Path script = Files.writeString(
                directory.resolve("commands.ftq"),
                commands.replace("DIRECTORY", directory.toString())
                        .replace("PROXY", "127.0.0.1:" + proxyPort)
                        .replace("PORT", Integer.toString(binaryPort)));
        FtqCommand.Ended ended = ftq.script(
                Files.writeString(directory.resolve("run.sh"), "exec ftq --deadline 1m -f '" + script + "'"));
        assertThat(ended.code()).as("%s%s", ended.out(), ended.err()).isZero();
        return ended.out();
    }

    private FtqCommand client(String hostsOption) {
        UserEnvironment user = UserEnvironment.at(directory);
        return FtqCommand.in(user).with("FTQ_CONNECT", "127.0.0.1:" + proxyPort).with("FTQ_CLI_OPTS", hostsOption);
    }

    /** Writes Java's file of hosts, with one line for each node; returns the JVM option that names it. */
    private String hosts(String name, String line) throws IOException {
        String text = "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n" + lines(NODES, line);
        return "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve(name), text);
    }

    private static String lines(int nodes, String line) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> line.formatted(node) + "\n")
                .collect(Collectors.joining());
    }

    /** Starts n1 to n3 as a cluster, n4 to be added, and HAProxy once n1 to n3 are ready. Node N listens on 127.0.0.1N. */
    private void start(boolean tls) throws IOException {
        Path file = Files.writeString(
                directory.resolve("ports.yaml"),
                "cluster: office\nnodes:\n  - {id: n1, raft: 1, binary: 1, http: 1}\n  - {id: n2, raft: 1, binary: 1}\n");
        ConfigPorts.renew(file);
        List<NodeConfig> free = ClusterConfigFile.read(file).nodes();
        binaryPort = free.get(0).binaryPort();
        proxyPort = free.get(1).binaryPort();
        String httpPort = free.get(0).httpAddress().orElseThrow().replaceFirst(".*:", "");
        String head = "cluster: office\nraft: {electionTimeoutMinMillis: 1500}\n"
                + (tls ? "tls: {certificate: certs}\n" : "") + "nodes:\n";
        String node = "  - {id: n%1$d, host: n%1$d.inside, bind: 127.0.0.1%1$d, raft: "
                + free.get(0).raftPort() + ", binary: " + binaryPort + ", http: " + httpPort + "}";
        Path three = Files.writeString(directory.resolve("three.yaml"), head + lines(3, node));
        Path four = Files.writeString(directory.resolve("four.yaml"), head + lines(NODES, node));
        if (tls) {
            InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(directory));
            String certs = directory.resolve("certs").toString();
            ftq.done("cert", "init", "--dir", certs, "--config", four.toString());
            ftq.done("cert", "node", "--dir", certs, "--config", four.toString());
            ftq.done("cert", "client", "admin", "--dir", certs);
        }
        List<String> inside = List.of(hosts("inside", "127.0.0.1%1$d n%1$d.inside"));
        for (int i = 1; i <= NODES; i++) {
            String config = (i == NODES ? four : three).toString();
            String mode = i == NODES ? "--join" : "--bootstrap";
            launch(
                    "n" + i,
                    Distribution.ofSystemProperty().nodeCommand(inside, "--config", config, "--id", "n" + i, mode));
        }
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> hasLogged(1, " is at level ")
                        && hasLogged(2, " is at level ")
                        && hasLogged(3, " is at level "));
        String config = PageBlocks.of("operating/load-balancers.md", "haproxy")
                .get(0)
                .replace("192.168.1.", "127.0.0.")
                .replace(":7201", ":" + binaryPort)
                .replace("port 7301", "port " + httpPort)
                .replace(":7200", "127.0.0.1:" + proxyPort);
        Path written = Files.writeString(
                directory.resolve("haproxy.cfg"), tls ? config : config.replace("check-ssl verify none", ""));
        launch("haproxy", List.of(HAPROXY, "-db", "-f", written.toString()));
    }

    private boolean hasLogged(int node, String text) throws IOException {
        return Files.readString(directory.resolve("n" + node + ".log")).contains(text);
    }

    private void launch(String name, List<String> command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start());
    }
}
