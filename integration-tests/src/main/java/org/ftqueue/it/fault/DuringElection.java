package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.process.TestCluster;

/**
 * Injects a fault into candidates just before they must store a term and a vote. All links between nodes are cut until the followers
 * are candidates. Then the fault comes, and a bare majority of followers can talk again. The first follower hears the leader longest,
 * so it has the longest log and wins the pre-vote.
 *
 * @param leaderReturns whether all links are good again after that attempt. Otherwise the followers must elect a leader among
 *                      themselves when the fault is healed: the old leader would rescue a candidate that is stuck
 */
record DuringElection(TestCluster cluster, NodeId leader, List<NodeId> followers, Fault fault, boolean leaderReturns)
        implements Fault {
    /** Long enough for a busy leader to send its next entry. */
    private static final int HEAD_START_MILLIS = 100;

    private static final int ATTEMPT_TIMEOUTS = 3;

    @Override
    public void inject() {
        try {
            connectOnly(List.of(leader, followers.get(0)));
            TimeUnit.MILLISECONDS.sleep(HEAD_START_MILLIS);
            connectOnly(List.of());
            followers.forEach(this::awaitCandidate);
            fault.inject();
            connectOnly(followers.subList(0, cluster.nodes().size() / 2 + 1));
            TimeUnit.MILLISECONDS.sleep(
                    (long) ATTEMPT_TIMEOUTS * cluster.spec().raft().electionTimeoutMaxMillis());
            connectOnly(leaderReturns ? cluster.nodes() : followers);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during an election", e);
        }
    }

    private void awaitCandidate(NodeId node) {
        Awaitility.await(node + " to be a candidate")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> cluster.status(node)
                        .filter(status -> status.role().equals("candidate"))
                        .isPresent());
    }

    private void connectOnly(List<NodeId> nodes) {
        List<Integer> numbers = nodes.stream().map(NodeId::number).toList();
        Set<Link> cut = FaultKind.between(cluster.nodes(), cluster);
        List<Link> good = cut.stream()
                .filter(link -> numbers.contains(link.from()) && numbers.contains(link.to()))
                .toList();
        good.forEach(cut::remove);
        cluster.links().set(cut, Condition.CUT);
        cluster.links().set(good, Condition.GOOD);
    }

    @Override
    public void heal() {
        try {
            fault.heal();
        } finally {
            connectOnly(cluster.nodes());
        }
    }

    @Override
    public String toString() {
        return fault + " in an election";
    }
}
