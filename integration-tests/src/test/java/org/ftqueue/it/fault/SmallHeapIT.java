package org.ftqueue.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.Alone;
import org.ftqueue.it.bench.NodeMeter;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.RecordedNode;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.LogBudget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes with the smallest documented heaps take long logs of the smallest and the largest entries. */
@Tag("hunt")
@Alone
@Timeout(900)
class SmallHeapIT {
    private static final Label JOBS = Label.of("jobs");
    private static final QueueRef QUEUE = QueueRef.of(JOBS);
    private static final int LARGE_BYTES = 1_000_000;

    @Test
    void in128MiBWithG1() throws IOException {
        fillAndCatchUp(spec(3, 128).with(ClusterSpec.Own.G1));
    }

    @Test
    void in128MiBWithTheSerialCollectorAndGrpc() throws IOException {
        fillAndCatchUp(spec(3, 128).throughGrpc());
    }

    @Test
    void in256MiBWithG1() throws IOException {
        fillAndCatchUp(spec(3, 256).with(ClusterSpec.Own.G1));
    }

    @Test
    void in256MiBWithTheSerialCollector() throws IOException {
        fillAndCatchUp(spec(3, 256));
    }

    private static void fillAndCatchUp(ClusterSpec spec) throws IOException {
        long heapBytes = (long) spec.heapMebibytes() << 20;
        int interval = new LogBudget(heapBytes).snapshotEntries();
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient client = FtqClient.connect(options(cluster));
                HeapFiller filler = new HeapFiller(cluster, options(cluster), QUEUE)) {
            client.create(JOBS).join();
            filler.fill(HeapFiller.Content.KEYS);
            assertThat(stateBytes(cluster, cluster.awaitLeader()))
                    .isGreaterThan(new HeapBudget(heapBytes).firstLimitBytes() * 3 / 4);

            catchUpAfter(cluster, "small entries, from a snapshot", () -> {
                long missed =
                        cluster.status(cluster.awaitLeader()).orElseThrow().appliedIndex() + 1;
                for (int count = 0; cluster.firstLogIndex(cluster.awaitLeader()) <= missed; count += 1_000) {
                    assertThat(count).as("entries before a purge").isLessThan(3 * interval);
                    logSmallEntries(client, 1_000);
                }
            });
            catchUpAfter(cluster, "small entries, from the log", () -> logSmallEntries(client, interval / 2));
            catchUpAfter(cluster, "large entries", () -> {
                try (LogFiller large = new LogFiller(cluster, LARGE_BYTES)) {
                    large.awaitLogged(2 * heapBytes);
                }
            });
        }
    }

    /**
     * 0.7.0 is the last release whose log can be longer than a small heap allows. Its node got one item and 100,000 small entries, and was
     * killed.
     */
    @Test
    void aNodeStartsOnALongLogOfAnEarlierRelease() throws Exception {
        try (TestCluster cluster = RecordedNode.start("0.7.0/long-log.zip", spec(1, 128));
                FtqClient client = FtqClient.connect(options(cluster))) {
            assertThat(cluster.log(cluster.awaitLeader())).containsPattern("the log has 1\\d{5} entries");
            logSmallEntries(client, 40_000);
            assertBounded(cluster, "an upgrade");
            assertThat(client.pop(QUEUE, 1).join()).containsExactly(new byte[] {7});
        }
    }

    private static ClusterSpec spec(int nodes, int heapMebibytes) {
        return new ClusterSpec(nodes, RaftConfig.DEFAULT, Set.of(), 0, heapMebibytes).withElectionTimeout(2_000);
    }

    private static ClientOptions options(TestCluster cluster) {
        return ClientOptions.of(cluster.addresses()).withDeadline(Duration.ofMinutes(1));
    }

    private static void catchUpAfter(TestCluster cluster, String name, Runnable load) throws IOException {
        NodeId away = cluster.followers().get(0);
        cluster.kill(away);
        load.run();
        cluster.restart(away);
        cluster.awaitCaughtUp(away);
        assertBounded(cluster, name);
    }

    /** Beside its state, a node may take 24 MiB and a sixth of its heap. */
    private static void assertBounded(TestCluster cluster, String after) throws IOException {
        assertThat(cluster.incidents()).isEmpty();
        List<Long> beside = new ArrayList<>();
        for (NodeId node : cluster.nodes()) {
            beside.add((NodeMeter.liveHeapBytes(cluster.pid(node)) - stateBytes(cluster, node)) >> 20);
        }
        System.out.println("live MiB beside the state after " + after + ": " + beside);
        assertThat(beside).allMatch(live -> live <= 24 + cluster.spec().heapMebibytes() / 6);
    }

    private static long stateBytes(TestCluster cluster, NodeId node) {
        return (long) new NodeMeter(cluster).metric(node, "ftqueue_state_bytes");
    }

    /** A pop of a queue that does not exist is one of the shortest requests, and a full cluster logs it too. */
    private static void logSmallEntries(FtqClient client, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(client.submit(new QueueCommand.Pop(QueueRef.of(Label.of("x")), 1, false))
                            .join()
                            .outcome())
                    .isInstanceOf(Outcome.Rejected.class);
        }
    }
}
