package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;

/**
 * Asks for the removal of a healthy follower while the other one is full, lags, or has just died. Each time the removal must be refused,
 * and pushes go on. When all nodes are healthy again, it must succeed.
 */
record ChangeBesideFailure() implements SecondCluster.Experiment {
    private static final Label JOBS = Label.of("jobs");
    private static final int DISK_MEBIBYTES = 256;
    private static final Duration COMMAND = Duration.ofSeconds(25);

    /** Several MiB: more than a full disk takes, and a minute of a narrow link. */
    private static final int LARGE_ITEMS = 16;

    private static final int LARGE_BYTES = 500_000;

    @Override
    public ClusterSpec adapt(ClusterSpec defaults) {
        Own[] own = Stream.concat(defaults.own().stream(), Stream.of(Own.LINKS)).toArray(Own[]::new);
        return new ClusterSpec(3, defaults.raft(), Set.of(own), DISK_MEBIBYTES, 0);
    }

    @Override
    public void run(TestCluster cluster) throws InterruptedException {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Fault.PATIENCE))) {
            client.create(JOBS).join();

            NodeId full = cluster.followers().get(0);
            cluster.smallDisk(full).leaveFree(4 << 10);
            pushLargeItems(client);
            requireRefusal(cluster, client, full, "is full");
            cluster.smallDisk(full).giveBack();
            cluster.awaitCaughtUp(full);

            NodeId lagging = cluster.followers().get(1);
            Set<Link> links = FaultKind.between(List.of(lagging), cluster);
            cluster.links().set(links, Condition.narrow(128 << 10));
            pushLargeItems(client);
            requireRefusal(cluster, client, lagging, "lags");
            cluster.links().set(links, Condition.GOOD);
            cluster.awaitCaughtUp(lagging);

            NodeId dead = cluster.followers().get(0);
            cluster.kill(dead);
            requireRefusal(cluster, client, dead, "has just died");
            cluster.restart(dead);
            cluster.awaitCaughtUp(dead);
        }
        try {
            new Operator(cluster).remove(cluster.awaitLeader());
        } catch (RejectedException e) {
            throw new ViolationException("a healthy cluster refused to remove its leader: " + e.getMessage());
        }
    }

    private static void pushLargeItems(FtqClient client) {
        for (int i = 0; i < LARGE_ITEMS; i++) {
            client.push(QueueRef.of(JOBS), List.of(new byte[LARGE_BYTES])).join();
        }
    }

    private static void requireRefusal(TestCluster cluster, FtqClient client, NodeId failing, String failure)
            throws InterruptedException {
        NodeId healthy = cluster.followers().stream()
                .filter(node -> !node.equals(failing))
                .findFirst()
                .orElseThrow();
        String removal = "the removal of " + healthy + ", while " + failing + " " + failure + ", ";
        ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), COMMAND);
        Membership before = admin.members();
        try {
            admin.change(before, before.member(healthy), Optional.empty(), false);
            throw new ViolationException(removal + "was accepted");
        } catch (OutcomeUnknownException | UnavailableException stopped) {
            throw new ViolationException(removal + "stopped the cluster: " + stopped.getMessage(), stopped);
        } catch (RejectedException refused) {
            if (refused.reason() != Reason.QUORUM_AT_RISK) {
                throw refused;
            }
        }
        client.push(QueueRef.of(JOBS), List.of(new byte[1])).join();
    }

    @Override
    public String toString() {
        return "a removal beside a full, a lagging and a dead member";
    }
}
