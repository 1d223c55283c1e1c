package org.ftqueue.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.Tier.sized;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.Alone;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.upgrade.DrainingApplication;
import org.ftqueue.it.upgrade.Release;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with small heaps, whose queues are on disk. Every item that is consumed is checked, and so is the order. */
@Alone
@Tag("release")
class BacklogIT {
    private static final int HEAP_MEBIBYTES = 96;
    private static final int ITEM_MEMORY_KIBIBYTES = 4_096;
    private static final int ITEM_BYTES = 1_024;
    private static final int SNAPSHOT_EVERY = 100;
    private static final int DISK_MEBIBYTES = 96;
    private static final int SMALLER_DISK_MEBIBYTES = 80;

    /** Twice the memory for items. */
    private static final long PORTION_BYTES = 8 << 20;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final ClusterSpec SPEC =
            ClusterSpec.ofThree().withSmallHeaps(HEAP_MEBIBYTES).withItemMemory(ITEM_MEMORY_KIBIBYTES);

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SPEC.withSnapshotEvery(SNAPSHOT_EVERY));

    @AfterEach
    void nodesAreAliveAndEqual() {
        assertThat(SCENARIO.cluster().incidents()).isEmpty();
        assertThat(Replicas.verdict(SCENARIO.cluster(), SCENARIO.client())).isEqualTo(new Verdict.Passed());
    }

    @Test
    void severalHeapsOfItemsSurviveAKillOfAllNodesAndTheirSpaceComesBack() {
        TestCluster cluster = SCENARIO.cluster();
        long bytes = (sized(2L, 10L) * HEAP_MEBIBYTES) << 20;
        SCENARIO.client()
                .submit(new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER))
                .join();
        NumberedItems items = filled("long", bytes);

        cluster.killAll();
        cluster.heal();
        assertThat(chunks()).allSatisfy(node -> assertThat(node.bytes()).isGreaterThan(bytes * 9 / 10));

        items.drain();
        Awaitility.await("the space of the chunks to be free")
                .atMost(PATIENCE)
                .until(() -> chunks().stream().allMatch(node -> node.bytes() < bytes / 4));
    }

    @Test
    @Tag("hunt")
    void aClientOfTheLastReleaseNoticesNothing() throws InterruptedException {
        NumberedItems items = filled("old", PORTION_BYTES);
        awaitSnapshots();
        assertThat(chunks())
                .allSatisfy(node -> assertThat(node.fileWith(middleOf(items))).isPresent());

        Distribution release = Release.PREVIOUS.distribution(System.out::println);
        assertThat(DrainingApplication.run(release, SCENARIO.cluster().addresses(), items))
                .isEqualTo(items.end() + 1_024 + " items drained in order");
    }

    /** Of each queue, one node loses a file and the next has a flipped byte, so one chunk has a single good copy. */
    @Test
    @Tag("hunt")
    void differentDamageOnAllNodesLosesNothing() {
        List<StoredChunks> nodes = chunks();
        List<NumberedItems> queues = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            queues.add(filled("damaged-" + i, PORTION_BYTES));
            awaitSnapshots();
        }
        for (int i = 0; i < nodes.size(); i++) {
            String middle = middleOf(queues.get(i));
            Path lost = nodes.get(i).fileWith(middle).orElseThrow();
            assertThat(i == 0 ? StoredChunks.cut(lost, 0.01) : StoredChunks.delete(lost))
                    .isTrue();
            Path flipped = nodes.get((i + 1) % nodes.size()).fileWith(middle).orElseThrow();
            assertThat(StoredChunks.flipAfter(flipped, List.of(middle))).isOne();
        }
        TestCluster cluster = SCENARIO.cluster();
        List<Integer> logged =
                cluster.nodes().stream().map(node -> cluster.log(node).length()).toList();

        queues.forEach(NumberedItems::drain);

        StringBuilder said = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            said.append(cluster.log(cluster.nodes().get(i)).substring(logged.get(i)));
        }
        assertThat(said).containsPattern("chunk \\S+ is damaged, in ").containsPattern("chunk \\S+ is repaired");
    }

    @Test
    @Tag("hunt")
    void aChunkThatNoNodeHasStallsOnlyItsQueueUntilItsFileIsBack(@TempDir Path away) throws IOException {
        TestCluster cluster = SCENARIO.cluster();
        NumberedItems stalled = filled("stalled", PORTION_BYTES);
        awaitSnapshots();
        NumberedItems other = filled("other", PORTION_BYTES);
        awaitSnapshots();
        NodeId follower = cluster.followers().get(0);
        Path file =
                new StoredChunks(cluster, follower).fileWith(middleOf(stalled)).orElseThrow();
        Path copy = Files.copy(file, away.resolve("copy"));
        for (StoredChunks node : chunks()) {
            Files.delete(node.fileWith(middleOf(stalled)).orElseThrow());
        }

        Outcome.Rejected refusal = stalled.tryDrainTo(stalled.end()).orElseThrow();

        assertThat(refusal.reason()).isEqualTo(Reason.QUEUE_EMPTY);
        assertThat(refusal.hint()).containsPattern("queue 'stalled' is stalled: .* chunk \\S+");
        assertThat(stalled.first()).isLessThanOrEqualTo(stalled.end() / 2);
        other.drain();
        stalled.pushBytes(PORTION_BYTES / 8);

        Files.copy(copy, file);
        Awaitility.await("the queue to go on")
                .atMost(PATIENCE)
                .pollInSameThread()
                .until(() -> stalled.tryDrainTo(stalled.end()).isEmpty());
        stalled.drain();
    }

    @Test
    @NeedsRoot
    @Tag("hunt")
    void fullDisksRefusePushesLetConsumersTakeAndRecover() {
        try (TestCluster cluster =
                        TestCluster.start(Distribution.ofSystemProperty(), SPEC.withSmallDisks(DISK_MEBIBYTES));
                FtqClient client =
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(PATIENCE))) {
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            client.create(Label.of("full")).join();
            NumberedItems items = new NumberedItems(client, "full", ITEM_BYTES);
            long diskBytes = (long) DISK_MEBIBYTES << 20;

            Outcome.Rejected refusal = items.pushUntilRefused(diskBytes);

            assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
            assertThat(refusal.hint()).contains("disk");
            assertThat(items.end() * ITEM_BYTES).isGreaterThan(diskBytes / 2);
            items.drain();
            Awaitility.await("room again")
                    .atMost(PATIENCE)
                    .pollInSameThread()
                    .until(() -> items.tryPush(1).isEmpty());
            items.pushBytes(PORTION_BYTES);
            items.drain();
            assertThat(cluster.incidents()).isEmpty();
            assertThat(Replicas.verdict(cluster, client)).isEqualTo(new Verdict.Passed());
        }
    }

    /** The election timeout is long, so that the node with the large disk stays the leader. */
    @Test
    @NeedsRoot
    @Tag("hunt")
    void twoSmallerDisksRefusePushesAndCanBeDrained() {
        ClusterSpec spec = SPEC.withSmallDisks(2 * DISK_MEBIBYTES).withElectionTimeout(1_500);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient client =
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(PATIENCE))) {
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            client.create(Label.of("full")).join();
            NumberedItems items = new NumberedItems(client, "full", ITEM_BYTES);
            List<NodeId> smaller = cluster.followers();
            smaller.forEach(node -> cluster.smallDisk(node).leaveFree(SMALLER_DISK_MEBIBYTES << 10));
            long smallerBytes = (long) SMALLER_DISK_MEBIBYTES << 20;

            assertThat(items.pushUntilRefused(smallerBytes).hint())
                    .contains("no majority of the nodes has free disk space");
            items.drain();
            Awaitility.await("room again")
                    .atMost(PATIENCE)
                    .pollInSameThread()
                    .until(() -> items.tryPush(1).isEmpty());
            assertThat(cluster.incidents()).isEmpty();
            assertThat(Replicas.verdict(cluster, client)).isEqualTo(new Verdict.Passed());
        }
    }

    private static NumberedItems filled(String label, long bytes) {
        FtqClient client = SCENARIO.client(SCENARIO.options().withDeadline(PATIENCE));
        client.create(Label.of(label)).join();
        NumberedItems items = new NumberedItems(client, label, ITEM_BYTES);
        items.pushBytes(bytes);
        return items;
    }

    private static String middleOf(NumberedItems items) {
        return NumberedItems.mark(items.label(), items.end() / 2);
    }

    private static List<StoredChunks> chunks() {
        TestCluster cluster = SCENARIO.cluster();
        return cluster.nodes().stream()
                .map(node -> new StoredChunks(cluster, node))
                .toList();
    }

    /** A snapshot closes the open chunk file, so what is spilled later is in other files. */
    private static void awaitSnapshots() {
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        QueueCommand entry = new QueueCommand.Create(Label.of("entries"));
        long now = ((Outcome.Applied) client.submit(entry).join().outcome())
                .position()
                .index();
        Awaitility.await("a snapshot on every node")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    for (int i = 0; i < SNAPSHOT_EVERY / 4; i++) {
                        client.submit(entry).join();
                    }
                    return cluster.nodes().stream()
                            .allMatch(node -> cluster.status(node)
                                    .filter(status -> status.snapshotIndex() >= now)
                                    .isPresent());
                });
    }
}
