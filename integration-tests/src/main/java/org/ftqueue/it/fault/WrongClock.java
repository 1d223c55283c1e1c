package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.NodeClock;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.report.NodeClocks;

/** Gives n1 a wrong clock while it leads: by jumps and from its start, with all nodes and with one down. */
public final class WrongClock implements SecondCluster.Experiment {
    private static final NodeId WRONG = new NodeId("n1");
    private static final NodeId DOWN = new NodeId("n2");

    @Override
    public ClusterSpec adapt(ClusterSpec defaults) {
        return defaults.with(
                Stream.concat(defaults.own().stream(), Stream.of(Own.CLOCK)).toArray(Own[]::new));
    }

    @Override
    public void run(TestCluster cluster) {
        Duration ahead = Duration.ofDays(3 * 365);
        try (DatedJobs jobs = new DatedJobs(cluster)) {
            jumpAndRestart(cluster, jobs, ahead, "");
            cluster.kill(DOWN);
            jumpAndRestart(cluster, jobs, ahead.negated(), " and " + DOWN + " down");
        } finally {
            NodeClock.set(cluster, WRONG, Duration.ZERO);
        }
        cluster.restart(DOWN);
    }

    private static void jumpAndRestart(TestCluster cluster, DatedJobs jobs, Duration error, String others) {
        for (Duration jump : List.of(error, error.negated())) {
            NodeClock.set(cluster, WRONG, Duration.ZERO);
            elect(cluster, WRONG);
            NodeClock.set(cluster, WRONG, jump);
            checkWhileItLeads(
                    cluster, jobs, "with a leader that jumped " + NodeClocks.describe(jump.toMillis()) + others);
        }
        cluster.kill(WRONG);
        // A node must start within the validity of the certificates, which is a day in each direction.
        Duration atStart = cluster.spec().own().contains(Own.CERTIFICATE)
                ? Duration.ofHours(error.isNegative() ? -12 : 12)
                : error;
        NodeClock.set(cluster, WRONG, atStart);
        cluster.restart(WRONG);
        cluster.awaitCaughtUp(WRONG);
        String situation = "with a node that started " + NodeClocks.describe(atStart.toMillis()) + others;
        checkWhileItLeads(cluster, jobs, situation);
    }

    /** Repeats the check if an election has come between. */
    private static void checkWhileItLeads(TestCluster cluster, DatedJobs jobs, String situation) {
        Awaitility.await("a check " + situation)
                .atMost(Fault.PATIENCE)
                .pollInSameThread()
                .until(() -> {
                    elect(cluster, WRONG);
                    jobs.requireOnTime(situation);
                    return cluster.awaitLeader().equals(WRONG);
                });
    }

    private static void elect(TestCluster cluster, NodeId node) {
        Awaitility.await(node + " leads")
                .atMost(Fault.PATIENCE)
                .ignoreExceptionsMatching(
                        notNow -> notNow instanceof RejectedException || notNow instanceof UnavailableException)
                .untilAsserted(() -> new Operator(cluster).admin().handOver(Optional.of(node)));
    }

    @Override
    public String toString() {
        return "the leader's clock is ahead or behind, by a jump and from its start, also with one node down";
    }
}
