package org.ftqueue.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.NodeSpace;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSpace;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeProbe;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.wire.queue.QueueOps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failing jobs make a full node of 0.3.0 reject all requests. The steps in {@code full-cluster.md} get it out. */
@NeedsRoot
@Tag("full")
class FullDiskUpgradeIT {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueCommand PUSH = new QueueCommand.Push(JOBS, Collections.nCopies(1_000, new byte[200]));

    @Test
    void theUpgradeAndOnePurgeFreeTheDisk() throws InterruptedException {
        ClusterSpec spec = new ClusterSpec(1, ClusterSpec.ofThree().raft(), Set.of(), 0, 0)
                .withSmallDisks(64)
                .withItemMemory(1_024);
        Distribution release = Release.V0_3_0.distribution(System.out::println);
        try (TestCluster cluster = TestCluster.start(release, spec)) {
            NodeId node = cluster.awaitLeader();
            ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(Waits.TIMEOUT);
            try (FtqClient client = FtqClient.connect(options)) {
                wedge(client);
            }

            cluster.terminate(node);
            cluster.install(node, Distribution.ofSystemProperty());
            cluster.restart(node);
            cluster.awaitCaughtUp(node);

            try (FtqClient client = FtqClient.connect(options)) {
                long jobs = client.size(JOBS).join();
                assertThat(space(cluster, node).disk().isFull()).isTrue();
                // A node keeps a ranking for a second or more, also the one from before it loaded its state.
                Label largest = Label.of("jobs.dead");
                Awaitility.await("a ranking of the loaded state")
                        .untilAsserted(
                                () -> assertThat(space(cluster, node).largest().byHeap())
                                        .extracting(QueueSpace::label)
                                        .startsWith(largest));
                client.purge(QueueRef.of(largest)).join();
                Awaitility.await("space for a push").until(() -> send(client, PUSH) instanceof Outcome.Applied);
                assertThat(new Operator(cluster).admin().upgrade()).isEqualTo(Level.NEWEST);
                for (long left = jobs + 1_000; left > 0; ) {
                    left -= client.pop(JOBS, 2_000).join().size();
                }
            }
            cluster.assertNoneDied();
        }
    }

    private static NodeSpace space(TestCluster cluster, NodeId node) {
        return NodeProbe.space(cluster.address(node), Waits.TIMEOUT).join();
    }

    private static void wedge(FtqClient client) {
        client.create(Label.of("jobs")).join();
        while (send(client, PUSH) instanceof Outcome.Applied) {
            // until the disk is full
        }
        // Longer than the pause between two attempts at a snapshot.
        Awaitility.await("the node to reject all requests for good")
                .during(Duration.ofSeconds(12))
                .atMost(Waits.TIMEOUT.multipliedBy(3))
                .until(() -> !failJobs(client));
        assertThat(send(client, new QueueCommand.Purge(JOBS))).asString().contains("it rejects all requests");
    }

    /** Rejects jobs until a take is refused, and returns whether there were any. */
    private static boolean failJobs(FtqClient client) {
        boolean any = false;
        while (send(client, new QueueCommand.Take(List.of(JOBS), 100, 3_600_000)) instanceof Outcome.Applied taken) {
            any = true;
            send(
                    client,
                    new QueueCommand.Transaction(QueueOps.TAKE.decodeReply(taken.reply()).stream()
                            .<QueueCommand>map(item ->
                                    new GiveBack(item.lease(), GiveBack.How.REJECT, 0, item.lease() + "x".repeat(900)))
                            .toList()));
        }
        return any;
    }

    private static Outcome send(FtqClient client, QueueCommand command) {
        return client.submit(command).join().outcome();
    }
}
