package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A backlog on disk reaches a node that was away or is new. Then the others lose their chunks, and every item still comes. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class BacklogBetweenNodesTest {
    private static final Label LABEL = Label.of("jobs");
    private static final QueueRef JOBS = QueueRef.of(LABEL);
    private static final int ITEM_MEMORY_KIBIBYTES = 16;
    private static final int BATCH = 5;

    @TempDir
    Path data;

    private int pushed;
    private int popped;

    @Test
    void aFollowerCatchesUpUnderLoad() throws Exception {
        catchUpUnderLoad(false);
    }

    @Test
    @Tag("hunt")
    void aFollowerCatchesUpUnderLoadThroughGrpc() throws Exception {
        catchUpUnderLoad(true);
    }

    private void catchUpUnderLoad(boolean throughGrpc) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(config(throughGrpc)).startAll()) {
            FtqClient client = cluster.patientClient();
            leaveBehind(cluster, client);
            long goal = cluster.status(N1).committedIndex();

            cluster.start(N3);
            await().until(() -> {
                push(client, 2);
                pop(client, 1);
                return cluster.status(N3).appliedIndex() > goal;
            });

            cluster.stopAll();
            loseChunks(cluster.config().dataOf(N1), cluster.config().dataOf(N2));
            cluster.startAll();
            pop(client, (pushed - popped) / BATCH);
        }
    }

    @Test
    void aFollowerRestoresTheQuorumAlthoughOnlyTheDeadNodeHasTheChunks() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(config(false)).startAll()) {
            FtqClient client = cluster.patientClient();
            leaveBehind(cluster, client);
            cluster.stopAll();
            loseChunks(cluster.config().dataOf(N1));

            cluster.startAll(List.of(N1, N3));

            Label other = Label.of("other");
            client.create(other).join();
            client.push(QueueRef.of(other), List.of(item(0))).join();
            assertThat(client.pop(QueueRef.of(other), 1, Duration.ofSeconds(30)).join())
                    .containsExactly(item(0));

            cluster.start(N2);
            List<byte[]> first = await().until(
                            () -> client.pop(JOBS, 1, Duration.ofSeconds(1)).join(), items -> !items.isEmpty());
            assertThat(first).containsExactly(item(0));
        }
    }

    /** Ratis moves the old snapshots aside, and then the received one into their place. */
    @Test
    void aFollowerThatIsKilledBetweenTheTwoRenamesKeepsItsChunks() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(config(false)).startAll()) {
            FtqClient client = cluster.patientClient();
            leaveBehind(cluster, client);
            Path root = raft(cluster.config().dataOf(N3)).root();
            Path killed = data.resolve("killed");
            copy(root, killed);
            long goal = cluster.status(N1).committedIndex();
            cluster.start(N3);
            await().until(() -> cluster.status(N3).appliedIndex() >= goal);
            cluster.stopAll();
            List<ChunkName> needed = raft(cluster.config().dataOf(N3))
                    .newestSnapshot()
                    .orElseThrow()
                    .chunks()
                    .names();

            Files.move(killed.resolve("sm"), killed.resolve("sm.tmp20261226"));
            copy(root.resolve("sm"), killed.resolve("tmp/snapshot-1"));
            copy(root.resolve("chunks"), killed.resolve("chunks"));
            copy(root.resolve("current/raft-meta"), killed.resolve("current/raft-meta"));
            Files.delete(killed.resolve("seal"));
            FileUtils.deleteFully(root);
            Files.move(killed, root);
            cluster.start(N3);
            assertThat(cluster.status(N3).appliedIndex()).isLessThan(goal);
            cluster.stop(N3);
            try (ChunkStore kept = ChunkStore.readOnly(root.resolve("chunks"))) {
                assertThat(needed).isNotEmpty().allMatch(kept::has);
            }

            loseChunks(cluster.config().dataOf(N1), cluster.config().dataOf(N2));
            cluster.startAll();
            await().until(() -> cluster.status(N3).appliedIndex() >= goal);
            pop(client, pushed / BATCH);
        }
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    @SuppressWarnings("try") // The socket only has to be there.
    void overTlsANewNodeGetsTheBacklogBeforeItJoinsBesideASilentMember(boolean throughGrpc) throws Exception {
        try (SecuredNodes cluster = new SecuredNodes(data, 3, throughGrpc)) {
            cluster.spillBeyond(ITEM_MEMORY_KIBIBYTES);
            for (NodeId id : cluster.ids()) {
                cluster.certify(id);
            }
            cluster.startAll();
            Tls ann = cluster.admin();
            FtqClient client = cluster.client(ann);
            client.create(LABEL).join();
            await().until(() -> {
                push(client, 10);
                return hasChunks(data.resolve("data/n1")) && hasChunks(data.resolve("data/n2"));
            });
            NodeId n4 = cluster.configureAnother();
            cluster.certify(n4);
            cluster.start(n4, StartMode.JOIN);
            cluster.stop(N3);
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(ann).subList(0, 2), SecuredNodes.DEADLINE);
            Membership before = admin.members();
            Member newcomer = admin.waitingAt(cluster.address(n4, ann), before);
            List<CopyProgress> progress = new ArrayList<>();

            try (ServerSocket silent =
                    new ServerSocket(cluster.node(N3).raftPort(), 50, InetAddress.getLoopbackAddress())) {
                // A replacement would remove n3 first, and the copy would be too quick to report progress.
                Membership four = admin.change(before, Optional.empty(), Optional.of(newcomer), true, reported -> {
                    assertThat(cluster.status(N1, ann).peers())
                            .noneMatch(peer -> peer.id().equals(n4));
                    progress.add(reported);
                });
                admin.change(four, before.member(N3), Optional.empty(), true);
            }

            assertThat(progress).anyMatch(reported -> reported.totalBytes() > 0);
            cluster.stop(N1);
            cluster.stop(N2);
            loseChunks(data.resolve("data/n1"), data.resolve("data/n2"));
            cluster.start(N1, StartMode.REFUSE);
            cluster.start(N2, StartMode.REFUSE);
            pop(client, pushed / BATCH);
        }
    }

    private ClusterConfig config(boolean throughGrpc) {
        List<NodeConfig> nodes = Stream.of(N1, N2, N3)
                .map(id -> new NodeConfig(id, "127.0.0.1", FreePorts.take(), FreePorts.take()))
                .toList();
        RaftConfig raft = new RaftConfig(600, 1_200, 1, 10, 64, 3_600, 64, throughGrpc);
        return new ClusterConfig("test", data, nodes, raft.withItemMemory(ITEM_MEMORY_KIBIBYTES), QueueLimits.DEFAULT);
    }

    /** Stops n3 when it has a snapshot with chunks, and pushes until only a snapshot can bring it up to date. */
    private void leaveBehind(ThreeNodes cluster, FtqClient client) throws IOException {
        ClusterConfig config = cluster.config();
        client.create(LABEL).join();
        await().until(() -> {
            push(client, 2);
            return hasChunks(config.dataOf(N3));
        });
        cluster.stop(N3);
        push(client, 20);
        long missed = cluster.status(N1).committedIndex() - 10;
        // Only closed segments are purged, and a restart closes them.
        cluster.stopAll();
        cluster.startAll(List.of(N1, N2));
        await().until(() -> {
            push(client, 2);
            return firstInLog(config.dataOf(N1)) > missed && firstInLog(config.dataOf(N2)) > missed;
        });
    }

    private static byte[] item(int number) {
        return Item.of(number + " " + "x".repeat(500));
    }

    private void push(FtqClient client, int batches) {
        for (int i = 0; i < batches; i++, pushed += BATCH) {
            client.push(
                            JOBS,
                            IntStream.range(pushed, pushed + BATCH)
                                    .mapToObj(BacklogBetweenNodesTest::item)
                                    .toList())
                    .join();
        }
    }

    /** Pops the next items, and checks each. */
    private void pop(FtqClient client, int batches) {
        for (int end = popped + batches * BATCH; popped < end; ) {
            List<byte[]> items = client.pop(JOBS, Math.min(100, end - popped), Duration.ofSeconds(30))
                    .join();
            assertThat(items).as("the items from %d on", popped).isNotEmpty();
            items.forEach(item -> assertThat(item).isEqualTo(item(popped++)));
        }
    }

    private static RaftDirectory raft(Path node) throws IOException {
        return RaftDirectory.in(node.resolve("raft")).get(0);
    }

    private static long firstInLog(Path node) throws IOException {
        return raft(node).segments().get(0).first();
    }

    private static boolean hasChunks(Path node) throws IOException {
        Optional<SnapshotFile> snapshot = raft(node).newestSnapshot();
        return snapshot.isPresent() && !snapshot.get().chunks().names().isEmpty();
    }

    private static void loseChunks(Path... nodes) throws IOException {
        for (Path node : nodes) {
            FileUtils.deleteFully(raft(node).chunks());
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(10));
    }
}
