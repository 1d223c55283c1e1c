package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Tier;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Translation;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Snapshots under load, and restarts from them: queues and remembered answers are all there. */
@Tag("full")
@Alone
class SnapshotIT {
    private static final int ENTRIES = 50;
    private static final QueueRef LARGE = QueueRef.of(Label.of("large"));
    /** 40 MiB, so that a snapshot takes a while on its way. */
    private static final int LARGE_ITEMS = 80;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().withSnapshotEvery(ENTRIES));

    @Test
    void allNodesRestartFromSnapshots() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        FtqClient owner = SCENARIO.client();
        FtqClient asker = SCENARIO.client();
        RequestId request = new RequestId(owner.session().join(), 1);
        // A destroy that finds no queue leaves no trace except in the session table.
        Operation destroy = new Operation.Destroy(1_000_000);
        Position first = position(asker, request, destroy);

        for (int round = 0; round < Tier.sized(1, 2); round++) {
            cluster.nodes().forEach(node -> awaitSnapshotBeyond(cluster, node, first.index() + ENTRIES));
            SCENARIO.recorder().awaitFurtherAnswers(500);
            Fault fault = new Fault.KillNodes(cluster, cluster.nodes());
            SCENARIO.faults().inject(fault);
            SCENARIO.faults().heal(fault);
            assertThat(position(asker, request, destroy)).isEqualTo(first);
        }

        load.finish();
        SCENARIO.conclude();
    }

    /**
     * Closed segments of the log are purged behind a snapshot; a restart closes them. The node dies while it receives the
     * first pieces of the leader's snapshot, and gets it all the same.
     */
    @Test
    void aNodeThatMissedMoreThanTheLogHoldsGetsASnapshot() {
        TestCluster cluster = SCENARIO.cluster();
        SCENARIO.recordingClient().perform(new Operation.Create("large")).join();
        FtqClient client = SCENARIO.client();
        for (int i = 0; i < LARGE_ITEMS; i++) {
            client.submit(new QueueCommand.Push(LARGE, List.of(new byte[1 << 19])))
                    .join();
        }
        Load load = SCENARIO.load();
        List<NodeId> followers = cluster.followers();
        NodeId late = followers.get(0);
        List<NodeId> others =
                cluster.nodes().stream().filter(node -> !node.equals(late)).toList();
        Fault fault = new Fault.KillNode(cluster, late);

        SCENARIO.faults().inject(fault);
        long missed = snapshotIndex(cluster, others.get(0)) + 2 * ENTRIES;
        others.forEach(node -> awaitSnapshotBeyond(cluster, node, missed));
        others.forEach(cluster::kill);
        others.forEach(cluster::restart);
        others.forEach(node -> awaitSnapshotBeyond(cluster, node, missed + 4 * ENTRIES));
        others.forEach(node -> assertThat(cluster.firstLogIndex(node)).isGreaterThan(missed - 2 * ENTRIES));
        killWhileReceiving(cluster, late);
        SCENARIO.faults().heal(fault);
        client.submit(new QueueCommand.Pop(LARGE, 2, false)).join();
        client.submit(new QueueCommand.Purge(LARGE)).join();

        load.finish();
        SCENARIO.conclude();
        assertThat(cluster.firstLogIndex(late)).isGreaterThan(missed - 2 * ENTRIES);
    }

    private static void killWhileReceiving(TestCluster cluster, NodeId late) {
        cluster.restart(late);
        Awaitility.await("a piece of the leader's snapshot")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> receives(cluster.dataOf(late)));
        cluster.kill(late);
    }

    /** Pieces are put together in a directory of their own. */
    private static boolean receives(Path data) {
        try (Stream<Path> files = Files.walk(data)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("snapshot-"));
        } catch (IOException | UncheckedIOException moving) {
            return false;
        }
    }

    private static Position position(FtqClient client, RequestId request, Operation operation) {
        Outcome outcome = client.ask(request, new Translation(0).command(operation))
                .join()
                .outcome();
        assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
        return ((Outcome.Rejected) outcome).position().orElseThrow();
    }

    private static void awaitSnapshotBeyond(TestCluster cluster, NodeId node, long index) {
        Awaitility.await("a snapshot of " + node + " beyond entry " + index)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> snapshotIndex(cluster, node) > index);
    }

    private static long snapshotIndex(TestCluster cluster, NodeId node) {
        return cluster.status(node).map(NodeStatus::snapshotIndex).orElse(-1L);
    }
}
