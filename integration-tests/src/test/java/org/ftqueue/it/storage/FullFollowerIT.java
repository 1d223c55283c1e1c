package org.ftqueue.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.Watcher;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.upgrade.Release;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of three disks fills while the others have space. Its node stays up and catches up by itself. */
@NeedsRoot
@Tag("release")
class FullFollowerIT {
    /** A node keeps 12 MiB of it from entries that the others commit without it, and 3 MiB from all entries. */
    private static final int DISK_MEBIBYTES = 192;

    /** Copying leaves 18 MiB and twice the snapshot free, and the open segment of the log can keep 6 MiB. */
    private static final int SMALLER_KIBIBYTES = 40 << 10;

    private static final int IN_RESERVE_KIBIBYTES = 11 << 10;
    private static final long PORTION_BYTES = 8 << 20;

    /** More than fits the smaller disk. */
    private static final long BACKLOG_BYTES = 6 * PORTION_BYTES;

    private static final String REFUSES = "has too little free disk space, and accepts no entries";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The election timeout is long, so that a busy machine changes no roles. */
    private static final ClusterSpec SPEC =
            ClusterSpec.ofThree().withSmallDisks(DISK_MEBIBYTES).withElectionTimeout(1_500);

    private static final ClusterSpec SPILLING = SPEC.withItemMemory(1_024);

    private TestCluster cluster;
    private FtqClient client;
    private NumberedItems items;

    private void start(Distribution distribution, ClusterSpec spec) {
        cluster = TestCluster.start(distribution, spec);
        client = FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(PATIENCE));
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        client.create(Label.of("full")).join();
        items = new NumberedItems(client, "full", 1_024);
    }

    @AfterEach
    void nodesAreAliveAndEqual() {
        try (TestCluster nodes = cluster;
                FtqClient connected = client) {
            assertThat(nodes.incidents()).isEmpty();
            assertThat(Replicas.verdict(nodes, connected)).isEqualTo(new Verdict.Passed());
        }
    }

    @Test
    @Tag("hunt")
    void itCatchesUpWhenItsItemsAreConsumedAndWhenSpaceIsFreed() {
        catchesUpTwice(SPILLING);
    }

    @Test
    @Tag("hunt")
    void theSameThroughGrpc() {
        catchesUpTwice(SPILLING.throughGrpc());
    }

    private void catchesUpTwice(ClusterSpec spec) {
        start(Distribution.ofSystemProperty(), spec);
        NodeId full = cluster.followers().get(0);
        cluster.smallDisk(full).leaveFree(SMALLER_KIBIBYTES);
        items.pushBytes(BACKLOG_BYTES);
        awaitShortage(full);

        // The rest fits its disk only without its old chunks.
        items.drainTo(items.end() - PORTION_BYTES / 2 / items.meanBytes());
        awaitCaughtUp(full);

        items.pushBytes(BACKLOG_BYTES);
        awaitShortage(full);
        assertThat(cluster.incidents()).isEmpty();
        cluster.kill(full);
        cluster.restart(full);
        awaitShortage(full);
        cluster.smallDisk(full).giveBack();
        awaitCaughtUp(full);
        assertThat(cluster.log(full)).contains(REFUSES);

        items.drain();
    }

    @Test
    @Tag("hunt")
    void consumersGoOnWhenTheLeaderDiesAndTheQuorumNeedsIt() {
        start(Distribution.ofSystemProperty(), SPILLING);
        items.pushBytes(PORTION_BYTES);
        NodeId leader = cluster.awaitLeader();
        NodeId full = cluster.followers().get(0);
        makeRefuse(full);

        cluster.kill(leader);

        items.drain();
        cluster.smallDisk(full).giveBack();
        cluster.restart(leader);
        cluster.nodes().forEach(this::awaitCaughtUp);
    }

    @Test
    void aFullLeaderLetsAnotherNodeLead() {
        start(Distribution.ofSystemProperty(), SPILLING);
        items.pushBytes(PORTION_BYTES / 8);
        NodeId full = cluster.awaitLeader();

        Awaitility.await("another leader").atMost(PATIENCE).until(() -> {
            cluster.smallDisk(full).leaveFree(IN_RESERVE_KIBIBYTES);
            return !cluster.awaitLeader().equals(full);
        });

        items.pushBytes(PORTION_BYTES / 8);
        items.drain();
        cluster.smallDisk(full).giveBack();
        awaitCaughtUp(full);
    }

    @Test
    @Tag("hunt")
    void theLeaderMayBeOfTheLastRelease() {
        start(Release.PREVIOUS.distribution(System.out::println), SPEC);
        NodeId full = cluster.followers().get(0);
        cluster.terminate(full);
        cluster.install(full, Distribution.ofSystemProperty());
        cluster.restart(full);
        awaitCaughtUp(full);
        makeRefuse(full);
        items.pushBytes(2 * PORTION_BYTES);

        cluster.smallDisk(full).giveBack();

        awaitCaughtUp(full);
        items.drain();
    }

    /** The node is paused for two pushes, so that the others commit without it. It frees space where it can, which is taken again. */
    private void makeRefuse(NodeId full) {
        Awaitility.await(full + " to refuse")
                .atMost(PATIENCE)
                .pollInSameThread()
                .until(() -> {
                    cluster.smallDisk(full).leaveFree(IN_RESERVE_KIBIBYTES);
                    cluster.pause(full);
                    assertThat(items.tryPush(1)).isEmpty();
                    assertThat(items.tryPush(1)).isEmpty();
                    cluster.resume(full);
                    return cluster.log(full).contains(REFUSES);
                });
    }

    /** It refuses entries, or the chunks of a snapshot if the leader has purged those entries. */
    private void awaitShortage(NodeId node) {
        Watcher watcher = Watcher.of(cluster);
        Awaitility.await(node + " to report its disk")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(watcher.ask(node, "/readyz?verbose").body())
                                .contains("node " + node + " has too little free disk space"));
    }

    private void awaitCaughtUp(NodeId node) {
        long committed = cluster.status(cluster.awaitLeader()).orElseThrow().committedIndex();
        Awaitility.await(node + " to catch up")
                .atMost(PATIENCE)
                .until(() -> cluster.status(node)
                        .filter(status -> status.appliedIndex() >= committed)
                        .isPresent());
    }
}
