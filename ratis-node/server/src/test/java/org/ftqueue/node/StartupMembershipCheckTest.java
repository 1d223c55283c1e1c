package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.offline.Recovery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nobody guesses who an empty directory belongs to: the other nodes are asked. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class StartupMembershipCheckTest {

    @TempDir
    Path data;

    private static ConditionFactory patiently() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions();
    }

    private static Membership membership(ThreeNodes cluster, NodeId node) {
        return NodeProbe.membership(cluster.address(node), Duration.ofSeconds(5))
                .join();
    }

    /** Waits until the node's directory says that it has met all founders. */
    private static void awaitAllMet(ThreeNodes cluster, NodeId node) {
        patiently()
                .until(() -> NodeIdentity.read(cluster.config().dataOf(node))
                        .awaited()
                        .isEmpty());
    }

    private static String refusal(ThreeNodes cluster, NodeId node, StartMode startMode) {
        NodeStartException refused =
                catchThrowableOfType(NodeStartException.class, () -> cluster.start(node, startMode));
        assertThat(refused).isNotNull();
        assertThat(refused.getMessage().lines()).as("one line for the operator").hasSize(1);
        return refused.getMessage();
    }

    private static CompletableFuture<FtqNode> bootstrap(ThreeNodes cluster, NodeId node, Consumer<String> lines) {
        return CompletableFuture.supplyAsync(
                () -> cluster.start(node, StartMode.BOOTSTRAP, lines), task -> new Thread(task).start());
    }

    /** Leaves what a founder has written when it dies just before it starts Raft. */
    private static void claimDirectory(ThreeNodes cluster, NodeId node) throws IOException {
        ClusterConfig config = cluster.config();
        NodeIdentity.founder(config.name(), node, config.nodes()).write(Files.createDirectories(config.dataOf(node)));
    }

    private static String readyz(ThreeNodes cluster, NodeId node) throws IOException, InterruptedException {
        int port = cluster.config().node(node).orElseThrow().httpPort().orElseThrow();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/readyz"))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    @Test
    void twoEmptyNodesWaitForTheThirdWhichKeepsItsJobs() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            FtqClient client = cluster.client();
            client.push(QueueRef.of(client.create(Label.of("jobs")).get()), List.of(Item.of("kept")))
                    .get();
            patiently().until(() -> cluster.status(N3).items() == 1);
            awaitAllMet(cluster, N3);
            cluster.stopAll();
            FileTree.delete(cluster.config().dataOf(N1));
            FileTree.delete(cluster.config().dataOf(N2));

            List<String> lines = new CopyOnWriteArrayList<>();
            List<CompletableFuture<FtqNode>> empty =
                    List.of(bootstrap(cluster, N1, lines::add), bootstrap(cluster, N2, line -> {}));
            String line = "n1 waits for n3 (cannot connect to " + binary(cluster, N3)
                    + "): cluster test starts when all 3 of its nodes are running with empty data directories";
            patiently().until(() -> lines.contains(line) || empty.get(0).isDone());
            assertThat(empty).noneMatch(CompletableFuture::isDone);
            patiently()
                    .untilAsserted(() ->
                            assertThat(readyz(cluster, N1)).startsWith("503").contains(line));

            cluster.start(N3);
            for (CompletableFuture<FtqNode> start : empty) {
                assertThatThrownBy(start::join).hasMessageContainingAll("n3 has the cluster's data", "'ftq recover'");
            }
            assertThat(NodeIdentity.find(cluster.config().dataOf(N1), "test", N1))
                    .isEmpty();
            assertThat(cluster.status(N3).state()).isNotEqualTo("closed");
            cluster.stop(N3);
            try (Recovery recovery = Recovery.of(List.of(cluster.config().dataOf(N3)))) {
                recovery.apply(UUID.randomUUID());
            }
            cluster.start(N3);
            patiently().until(() -> cluster.status(N3).items() == 1);
        }
    }

    @Test
    void aFoundingGoesOnWhenItsFirstNodeReturns() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            claimDirectory(cluster, N1);
            List<String> lines = new CopyOnWriteArrayList<>();
            List<CompletableFuture<FtqNode>> others =
                    List.of(bootstrap(cluster, N2, lines::add), bootstrap(cluster, N3, line -> {}));
            patiently().until(() -> lines.stream().anyMatch(line -> line.matches("n2 waits for n1 \\([^)]*\\): .*")));

            cluster.start(N1);

            others.forEach(CompletableFuture::join);
            for (NodeId node : List.of(N1, N2, N3)) {
                patiently().until(() -> readyz(cluster, node).startsWith("200"));
            }
        }
    }

    @Test
    void aFounderMayComeLateButNotTwice() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            claimDirectory(cluster, N1);
            claimDirectory(cluster, N2);
            cluster.startAll(List.of(N1, N2));
            patiently().until(() -> membership(cluster, N1).awaited().equals(Set.of(N3)));
            cluster.start(N3);
            awaitAllMet(cluster, N1);
            awaitAllMet(cluster, N2);

            cluster.stop(N3);
            FileTree.delete(cluster.config().dataOf(N3));
            assertThat(refusal(cluster, N3, StartMode.BOOTSTRAP))
                    .startsWith("n3 belongs to cluster test already, and " + data.resolve("n3")
                            + " is empty: its disk was lost or is not mounted; if it is lost, start n3 with --join, then"
                            + " 'ftq cluster replace n3 " + binary(cluster, N3) + "'");

            // Also when those who met it were stopped in between.
            cluster.stop(N1);
            cluster.start(N1);
            assertThat(refusal(cluster, N3, StartMode.BOOTSTRAP)).contains("belongs to cluster test already");

            cluster.start(N3, StartMode.JOIN);
            assertThat(cluster.status(N3).state()).isEqualTo("waiting");
            Member newcomer = membership(cluster, N3).member(N3).orElseThrow();
            assertThat(newcomer.incarnation()).isGreaterThan(1);
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), Duration.ofSeconds(30));
            Membership now = admin.members();
            admin.change(now, now.member(N3), Optional.of(newcomer), false);
            patiently().until(() -> cluster.status(N3).state().equals("running"));
            assertThat(membership(cluster, N1).member(N3)).contains(newcomer);

            cluster.stop(N3);
            cluster.start(N3, StartMode.REFUSE);
            patiently().until(() -> cluster.status(N3).state().equals("running"));
        }
    }

    @Test
    void aFounderIsKnownAsSoonAsItHasAcknowledgedAnEntry() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            claimDirectory(cluster, N1);
            claimDirectory(cluster, N2);
            cluster.startAll(List.of(N1, N2));
            FtqClient client = cluster.client();
            client.create(Label.of("before")).get();
            NodeId leader = cluster.status(N1).leader().orElseThrow();
            cluster.start(N3);
            cluster.stop(leader.equals(N1) ? N2 : N1);

            client.create(Label.of("only-with-n3")).get();

            assertThat(membership(cluster, leader).awaited()).isEmpty();
            cluster.stop(N3);
            FileTree.delete(cluster.config().dataOf(N3));
            assertThat(refusal(cluster, N3, StartMode.BOOTSTRAP)).contains("belongs to cluster test already");
        }
    }

    private static String binary(ThreeNodes cluster, NodeId node) {
        return cluster.config().node(node).orElseThrow().binaryAddress();
    }

    @Test
    void whoWasRemovedEndsAndDoesNotComeBack() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            claimDirectory(cluster, N1);
            claimDirectory(cluster, N2);
            cluster.startAll(List.of(N1, N2));
            patiently().until(() -> cluster.status(N1).leader().isPresent());
            // Comes late and follows, which is the harder case: Raft does not tell it that it was removed.
            FtqNode leaving = cluster.start(N3);
            patiently().until(() -> cluster.status(N3).state().equals("running"));
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), Duration.ofSeconds(30));
            Membership now = admin.members();
            admin.change(now, now.member(N3), Optional.empty(), false);

            String farewell = "n3 was removed from cluster test; to add it again, start it on an empty directory with"
                    + " --join";
            assertThatThrownBy(leaving::awaitStopped)
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage(farewell);
            FtqNode again = cluster.start(N3);
            assertThatThrownBy(again::awaitStopped)
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage(farewell);
        }
    }

    @Test
    void strangersAreNamed() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            ClusterConfig ours = cluster.config();
            NodeConfig stranger = new NodeConfig(N1, "127.0.0.1", FreePorts.take(), FreePorts.take());
            ClusterConfig other = new ClusterConfig(
                    "other",
                    data.resolve("other"),
                    List.of(stranger, ours.nodes().get(1), ours.nodes().get(2)),
                    ours.raft(),
                    ours.limits());
            for (StartMode startMode : List.of(StartMode.BOOTSTRAP, StartMode.JOIN)) {
                assertThatThrownBy(() -> FtqNode.start(other, N1, startMode, line -> {}))
                        .isInstanceOf(NodeStartException.class)
                        .hasMessageMatching(
                                "at .*, where the configuration has (n2|n3) of cluster other, \\1 of cluster"
                                        + " test answers; correct the configuration, or stop what runs there");
            }
        }
    }

    /** Each has the other in its configuration, and a name of its own for the cluster that is to begin. */
    @Test
    void twoClustersThatWouldBeginTogetherBothHearOfIt() {
        List<Integer> ports = FreePorts.take(4);
        List<NodeConfig> nodes = List.of(
                new NodeConfig(N1, "127.0.0.1", ports.get(0), ports.get(1)),
                new NodeConfig(N2, "127.0.0.1", ports.get(2), ports.get(3)));
        CompletableFuture<String> one = refusedBeginning("of-n1", N1, nodes);
        CompletableFuture<String> two = refusedBeginning("of-n2", N2, nodes);

        assertThat(one.join()).contains("has n2 of cluster of-n1, n2 of cluster of-n2 answers");
        assertThat(two.join()).contains("has n1 of cluster of-n2, n1 of cluster of-n1 answers");
    }

    /** Who belongs to the cluster would otherwise be what the file of its first leader says. */
    @Test
    void nodesThatWouldBeginWithDifferentListsBothHearOfIt() {
        List<Integer> ports = FreePorts.take(6);
        List<NodeConfig> three = List.of(
                new NodeConfig(N1, "127.0.0.1", ports.get(0), ports.get(1)),
                new NodeConfig(N2, "127.0.0.1", ports.get(2), ports.get(3)),
                new NodeConfig(N3, "127.0.0.1", ports.get(4), ports.get(5)));
        CompletableFuture<String> longer = refusedBeginning("test", N1, three);
        CompletableFuture<String> shorter = refusedBeginning("test", N2, three.subList(0, 2));

        assertThat(longer.join())
                .isEqualTo("n2 has nodes [n1, n2] in cluster test, and the configuration of n1 has [n1, n2, n3];"
                        + " start a new cluster with the same file on every node");
        assertThat(shorter.join())
                .isEqualTo("n1 has nodes [n1, n2, n3] in cluster test, and the configuration of n2 has [n1, n2];"
                        + " start a new cluster with the same file on every node");
    }

    private CompletableFuture<String> refusedBeginning(String cluster, NodeId id, List<NodeConfig> nodes) {
        ClusterConfig config = new ClusterConfig(cluster, data, nodes, RaftConfig.DEFAULT, QueueLimits.DEFAULT);
        return CompletableFuture.supplyAsync(() -> catchThrowableOfType(
                        NodeStartException.class, () -> FtqNode.start(config, id, StartMode.BOOTSTRAP, line -> {}))
                .getMessage());
    }
}
