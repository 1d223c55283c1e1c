package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.process.TestCluster;

/**
 * Checks that time counts while no session is open. A lease, a delay and a push key expire under one leader, which is then killed. A
 * new leader continues from the time in the last entry, so the old one must have logged that time has passed.
 *
 * @param dueMillis length of the lease and of the delay
 */
public record QuietTime(int dueMillis) implements SecondCluster.Experiment {
    /** In the end the key is the only thing that expires, so that no lease or delay keeps the time going for it. */
    private static final int KEY_OUTLIVES_MILLIS = 3_000;

    /** The 2 s that an item may be late, and the second between two entries of an idle leader. */
    private static final int SLACK_MILLIS = 3_000;

    private static final List<byte[]> ITEM = List.of(Item.of(1));
    private static final Label DELAYED = Label.of("delayed");
    private static final Label LEASED = Label.of("leased");
    private static final Label KEYED = Label.of("keyed");

    @Override
    public void run(TestCluster cluster) throws InterruptedException {
        ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(Fault.PATIENCE);
        try (FtqClient client = FtqClient.connect(options)) {
            begin(client);
        }
        NodeId leader = awaitOneTermOf(cluster, quietMillis());
        cluster.kill(leader);
        try (FtqClient client = FtqClient.connect(options)) {
            SecondCluster.require(verdict(client));
        }
        cluster.restart(leader);
    }

    /** Starts the lease, the delay and the key, and closes the client's session. Blocks. */
    public void begin(FtqClient client) {
        List.of(DELAYED, LEASED, KEYED).forEach(label -> client.create(label).join());
        client.push(QueueRef.of(LEASED), ITEM).join();
        client.take(List.of(QueueRef.of(LEASED)), 1, Duration.ofMillis(dueMillis), Duration.ZERO)
                .join();
        client.push(QueueRef.of(DELAYED), ITEM, PushOptions.NONE.delayedBy(dueMillis))
                .join();
        client.push(QueueRef.of(KEYED), ITEM, key()).join();
        client.closeSession().join();
    }

    /** Returns how long one leader must stay after {@link #begin}. */
    public long quietMillis() {
        return key().keyMillis() + SLACK_MILLIS;
    }

    /** Asks the next leader whether all three have expired. Blocks. */
    public Verdict verdict(FtqClient client) {
        List<String> violations = new ArrayList<>();
        for (Label label : List.of(DELAYED, LEASED)) {
            if (client.size(QueueRef.of(label)).join() != 1) {
                violations.add("a " + label + " item that was due before the leader change is not ready after it");
            }
        }
        if (client.push(QueueRef.of(KEYED), ITEM, key()).join() == QueueCommand.STORED_BEFORE) {
            violations.add("a key that had expired before the leader change drops a push after it");
        }
        return Verdict.of(violations);
    }

    private PushOptions key() {
        return new PushOptions(0, Optional.of(Label.of("key")), dueMillis + KEY_OUTLIVES_MILLIS);
    }

    /** Returns a node that has led for this long. Time without a leader does not count, so an election restarts the wait. */
    private static NodeId awaitOneTermOf(TestCluster cluster, long millis) {
        return Awaitility.await("one leader for " + millis + " ms")
                .atMost(Fault.PATIENCE)
                .until(
                        () -> {
                            NodeId leader = cluster.awaitLeader();
                            Optional<Long> term = leadingTerm(cluster, leader);
                            TimeUnit.MILLISECONDS.sleep(millis);
                            return leadingTerm(cluster, leader)
                                    .filter(now -> term.equals(Optional.of(now)))
                                    .map(same -> leader);
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<Long> leadingTerm(TestCluster cluster, NodeId node) {
        return cluster.status(node)
                .filter(status -> status.role().equals("leader"))
                .map(NodeStatus::term);
    }

    @Override
    public String toString() {
        return "a lease and a delay of " + dueMillis + " ms and a key expire without sessions, then the leader dies";
    }
}
