package org.ftqueue.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.it.monitoring.PortsTable.OTHER;
import static org.ftqueue.it.monitoring.PortsTable.OWN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.NeedsRoot;
import org.ftqueue.OtherUser;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Worker;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.edge.http.Audience;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each cell of the table in {@code reference/ports.md} says what that caller gets. */
class PortsTableIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final ClusterSpec ONE_NODE = ClusterSpec.inThisJvm(1).with(ClusterSpec.Own.SQS_PORT);
    private static final List<String> ROLES = List.of("worker", "producer", "admin", "backup", "monitor");

    @TempDir
    private Path directory;

    private UserEnvironment user() {
        return UserEnvironment.at(directory);
    }

    private InProcessFtq shell() {
        return new InProcessFtq(user());
    }

    private static Map<String, Integer> ports(TestCluster cluster, NodeId id) {
        NodeConfig node = ClusterConfigFile.read(cluster.file()).node(id).orElseThrow();
        return Map.of(
                "raft", node.raftPort(),
                "binary", node.binaryPort(),
                "grpc", node.grpcPort().orElseThrow(),
                "line", node.linePort().orElseThrow(),
                "sqs", node.sqsPort().orElseThrow(),
                "http", node.httpPort().orElseThrow());
    }

    @Test
    void eachPathOfTheHttpPortHasOneRowAndEachColumnIsTested() throws IOException {
        PortsTable table = new PortsTable(shell(), directory);

        assertThat(table.paths())
                .as("name each path of the http port once in reference/ports.md")
                .containsExactlyInAnyOrderElementsOf(Audience.all().keySet());
        assertThat(table.ports()).containsExactlyInAnyOrder("raft", "binary", "grpc", "line", "sqs", "http");
        assertThat(table.callers())
                .filteredOn(caller -> !ROLES.contains(caller))
                .containsExactly("stranger", "another user", "macOS", "macOS, secret", "removed node");
    }

    @Test
    @NeedsRoot
    void anotherUserOfANodeWithoutTls() throws IOException {
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ONE_NODE);
                OtherUser other = new OtherUser()) {
            InProcessFtq owner = new InProcessFtq(user().with(
                            "FTQ_CONNECT",
                            cluster.address(cluster.awaitLeader()).toString()));
            createQueues(owner);
            Map<String, Integer> proxies = new HashMap<>();
            for (Map.Entry<String, Integer> port : ports(cluster, N1).entrySet()) {
                proxies.put(port.getKey(), other.at(port.getValue()));
            }
            PortCaller caller = PortCaller.of(user(), proxies, Optional.empty(), false, Optional.empty());
            assertThat(new PortsTable(owner, directory).wrongCells("another user", caller))
                    .isEmpty();
        }
    }

    /** In this JVM, ftq always has the secret. Through a proxy, its proof is wrong. */
    @Test
    @NeedsRoot
    @SuppressWarnings("try") // The switch is only closed.
    void eachCallerOfANodeWithoutSocketTables() throws IOException {
        try (NoSocketTables macOs = new NoSocketTables();
                TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ONE_NODE);
                OtherUser other = new OtherUser()) {
            InProcessFtq owner = new InProcessFtq(user().with(
                            "FTQ_CONNECT",
                            cluster.address(cluster.awaitLeader()).toString()));
            createQueues(owner);
            PortsTable table = new PortsTable(owner, Files.createDirectory(directory.resolve("backups")));
            Map<String, Integer> ports = new HashMap<>(ports(cluster, N1));
            PortCaller withSecret =
                    plain(Map.copyOf(ports), Files.readString(UserSecret.file()).strip());
            ports.put("binary", other.at(cluster.address(N1).port()));

            assertThat(table.wrongCells(
                            "macOS", PortCaller.of(user(), ports, Optional.empty(), false, Optional.empty())))
                    .isEmpty();
            assertThat(table.wrongCells(
                            "macOS",
                            plain(
                                    ports,
                                    UserSecret.of(new byte[UserSecret.RANDOM_BYTES])
                                            .text())))
                    .isEmpty();
            assertThat(wrongCellsBesideWorkers(
                            cluster, withSecret, () -> table.wrongCells("macOS, secret", withSecret)))
                    .isEmpty();

            PortCaller browser = plain(
                    ports,
                    Files.readString(cluster.dataOf(N1).resolve(ConsoleToken.FILE))
                            .strip());
            assertThat(browser.page("/console.json").orElseThrow()).contains(OWN);
            assertThat(browser.page("/queues").orElseThrow()).contains(OWN);
        }
    }

    private PortCaller plain(Map<String, Integer> ports, String secret) throws IOException {
        return PortCaller.of(user(), ports, Optional.empty(), false, Optional.of(secret));
    }

    private interface Cells {
        List<String> wrong() throws IOException;
    }

    private static List<String> wrongCellsBesideWorkers(TestCluster cluster, PortCaller seesAll, Cells cells)
            throws IOException {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
                Worker own = client.work(OWN + ".dead", item -> {});
                Worker other = client.work(OTHER + ".dead", item -> {})) {
            await().untilAsserted(() -> assertThat(seesAll.page("/workers").orElseThrow())
                    .as("%s and %s wait", own, other)
                    .contains(OWN, OTHER));
            return cells.wrong();
        }
    }

    @Test
    void eachCallerOfANodeWithTls() throws IOException {
        String certs = directory.resolve("certs").toString();
        shell().done("cert", "init", "--dir", certs, "--cluster", "it");
        shell().done("cert", "client", "admin", "--dir", certs);
        for (String node : List.of("n1", "n2")) {
            shell().done("cert", "node", node, "--dir", certs, "--host", "127.0.0.1");
        }
        TlsConfig tls = new TlsConfig(Path.of(certs), TlsConfig.Mode.REQUIRED);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ONE_NODE, Optional.of(tls))) {
            cluster.reachAs(Tls.ofClient(certificate("admin")));
            InProcessFtq admin = new InProcessFtq(user().with(
                            "FTQ_CONNECT",
                            cluster.address(cluster.awaitLeader()).toString())
                    .with("FTQ_CERTIFICATE", certificate("admin").toString()));
            createQueues(admin);
            ROLES.forEach(role -> invite(admin, role));
            assertThat(admin.run("console").err()).contains("asks for an access key");

            aNodeThatHasNotCaughtUpShowsOnlyItself(cluster, admin);
            aTeamsFiguresCountOnlyItsQueues(invited(cluster, N1, "worker"), invited(cluster, N1, "monitor"));
            assertThat(String.join("\n", wrongCells(cluster, admin))).isEmpty();
        }
    }

    private Path certificate(String name) {
        return directory.resolve("certs/" + name + ".pem");
    }

    private static void createQueues(InProcessFtq admin) {
        for (String queue : List.of(OWN, OTHER)) {
            admin.done("-e", """
                    queue create Q; queue create Q.dead; queue push Q a b c
                    batch open Q --then Q x; schedule add Q --every 24h Q x""".replace("Q", queue));
        }
        admin.done("-e", """
                queue create payroll.full; queue set payroll.full --max-items 1; queue push payroll.full a
                schedule add failing --every 1s payroll.full x""");
    }

    private void invite(InProcessFtq admin, String role) {
        List<String> words = new ArrayList<>(List.of("invite", "a-" + role, "--role", role, "--out"));
        words.add(directory.resolve(role + ".context").toString());
        if (role.equals("worker") || role.equals("producer")) {
            words.addAll(List.of("--queues", "shop.*"));
        }
        admin.done(words);
    }

    private PortCaller invited(TestCluster cluster, NodeId node, String role) throws IOException {
        return withKey(
                cluster,
                node,
                ContextFile.read(directory.resolve(role + ".context")).get(ContextFile.Key.ACCESS_KEY));
    }

    /** The caller trusts the CA in the file that the invitation has written for Prometheus. */
    private PortCaller withKey(TestCluster cluster, NodeId node, Optional<String> key) throws IOException {
        return PortCaller.of(user(), ports(cluster, node), Optional.of(directory.resolve("monitor.crt")), false, key);
    }

    /** Adds n2, restarts n1 without it, and removes n2. */
    private void aNodeThatHasNotCaughtUpShowsOnlyItself(TestCluster cluster, InProcessFtq admin) throws IOException {
        NodeId n2 = cluster.startOneMore();
        await().until(() -> cluster.status(n2).isPresent());
        assertShowsOnlyItself(cluster, n2);
        admin.done("cluster", "add", cluster.address(n2).toString(), "--yes");
        cluster.awaitCaughtUp(n2);

        cluster.terminate(n2);
        cluster.terminate(N1);
        cluster.restart(N1);
        await().until(() -> cluster.status(N1).isPresent());
        assertShowsOnlyItself(cluster, N1);

        cluster.heal();
        admin.done("cluster", "remove", "n2", "--yes");
        cluster.forget(n2);
        assertThat(cluster.awaitLeader()).isEqualTo(N1);
    }

    private void assertShowsOnlyItself(TestCluster cluster, NodeId node) throws IOException {
        PortCaller monitor = invited(cluster, node, "monitor");
        PortCaller stranger = withKey(cluster, node, Optional.empty());
        for (String path : List.of("/metrics", "/console.json", "/history.json")) {
            assertThat(stranger.page(path)).isEmpty();
            assertThat(monitor.page(path).orElseThrow()).doesNotContain("shop", "payroll", "ftqueue_items");
        }
        assertThat(monitor.page("/metrics").orElseThrow())
                .contains("\nftqueue_ready 0", "\nftqueue_raft_term ", "\nftqueue_disk_free_bytes", "\njvm_memory_used")
                .contains("\nftqueue_internal_errors_total ", "\nftqueue_raft_leader_changes_total ");
        assertThat(console(monitor).at("/caller/sees").asString()).isEqualTo("node");
    }

    private static JsonNode console(PortCaller caller) {
        return new ObjectMapper().readTree(caller.page("/console.json").orElseThrow());
    }

    private static void aTeamsFiguresCountOnlyItsQueues(PortCaller team, PortCaller monitor) {
        await().until(() -> monitor.page("/metrics").orElseThrow().contains("\nftqueue_failing_schedules 1"));
        await().until(() -> console(monitor).get("space").toString().contains(OTHER));
        JsonNode all = console(monitor);
        JsonNode own = console(team);

        List<String> totals = List.of("queueCount", "items", "failingSchedules", "unfinishedBatches");
        assertThat(totals.stream().map(name -> all.get(name).asInt())).containsExactly(5, 7, 1, 2);
        assertThat(totals.stream().map(name -> own.get(name).asInt())).containsExactly(2, 3, 0, 1);
        assertThat(own.get("caller")).hasToString("{\"name\":\"a-worker\",\"sees\":\"own\"}");
        assertThat(own.toString()).doesNotContain("payroll");
        JsonNode heap = own.at("/space/0");
        assertThat(heap.findValuesAsString("queue")).containsExactly(OWN, OWN + ".dead");
        assertThat(heap.get("usedBytes").asLong())
                .isEqualTo(heap.findValues("bytes").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum());
        assertThat(team.page("/metrics").orElseThrow())
                .contains("\nftqueue_failing_schedules 0", "\nftqueue_unfinished_batches 1", "\nftqueue_ready 1")
                .doesNotContain("payroll", "ftqueue_items", "ftqueue_queues", "ftqueue_pushed", "ftqueue_space");
        await().untilAsserted(() ->
                assertThat(team.page("/history.json").orElseThrow()).contains("3],\"leased\""));
        assertThat(team.ftq("cluster status").orElseThrow())
                .containsPattern("\"items\": ?3\\b")
                .doesNotContainPattern("\"items\": ?7\\b");
    }

    private List<String> wrongCells(TestCluster cluster, InProcessFtq admin) throws IOException {
        PortsTable table = new PortsTable(admin, Files.createDirectory(directory.resolve("backups")));
        Map<String, Integer> ports = ports(cluster, N1);
        List<String> wrong = new ArrayList<>();
        PortCaller seesAll = invited(cluster, N1, "admin");
        for (String role : ROLES) {
            wrong.addAll(wrongCellsBesideWorkers(
                    cluster, seesAll, () -> table.wrongCells(role, invited(cluster, N1, role))));
        }
        wrong.addAll(table.wrongCells("stranger", withKey(cluster, N1, Optional.empty())));
        wrong.addAll(table.wrongCells("stranger", withKey(cluster, N1, Optional.of(PortCaller.UNKNOWN_KEY.text()))));
        wrong.addAll(table.wrongCells(
                "removed node", PortCaller.of(user(), ports, Optional.of(certificate("n2")), true, Optional.empty())));
        assertThat(PortCaller.of(user(), ports, Optional.of(certificate("n1")), true, Optional.empty())
                        .staysAtRaftPort(300))
                .as("a member")
                .isTrue();
        return wrong;
    }
}
