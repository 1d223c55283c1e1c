package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.process.TestCluster;

/**
 * Injects a fault into candidates just before they must store a term and a vote. All links between nodes are cut until the followers
 * are candidates. Then the fault comes, and a bare majority of followers can talk again. The first follower has an entry that the
 * others of that majority lack, so only it can win the pre-vote. With an even number of nodes, one other has that entry too.
 *
 * @param leaderReturns whether all links are good again after that attempt. Otherwise the followers must elect a leader among
 *                      themselves when the fault is healed: the old leader would rescue a candidate that is stuck
 */
record DuringElection(TestCluster cluster, NodeId leader, List<NodeId> followers, Fault fault, boolean leaderReturns)
        implements Fault {
    /** How long the bare majority stays alone after the attempt has begun. */
    private static final int ATTEMPT_TIMEOUTS = 3;

    @Override
    public void inject() {
        NodeId first = followers.get(0);
        int half = cluster.nodes().size() / 2;
        List<NodeId> voters = with(first, followers.subList(followers.size() - half, followers.size()));
        try {
            commitAmong(with(leader, followers.subList(0, half)));
            connectOnly(List.of());
            followers.stream().skip(1).forEach(this::awaitCandidate);
            long term = awaitCandidate(first);
            if (fault instanceof AtFirstWrite atVote) {
                atVote.arm();
                connectOnly(voters);
                atVote.inject();
            } else {
                fault.inject();
                connectOnly(voters);
                awaitAttempt(first, term);
            }
            TimeUnit.MILLISECONDS.sleep(
                    (long) ATTEMPT_TIMEOUTS * cluster.spec().raft().electionTimeoutMaxMillis());
            connectOnly(leaderReturns ? cluster.nodes() : followers);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during an election", e);
        } catch (RuntimeException e) {
            // With cut links, the run would blame the cluster for not coming back.
            connectOnly(cluster.nodes());
            throw e;
        }
    }

    private static List<NodeId> with(NodeId one, List<NodeId> others) {
        return Stream.concat(Stream.of(one), others.stream()).toList();
    }

    /** Returns when each node of this bare majority has an entry that no other node has. */
    private void commitAmong(List<NodeId> majority) {
        connectOnly(majority);
        try (LogFiller filler = new LogFiller(cluster, 1)) {
            filler.awaitLogged(1);
        }
    }

    /** Returns the term in which the node asks for pre-votes. */
    private long awaitCandidate(NodeId node) {
        return Awaitility.await(node + " to be a candidate")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> cluster.status(node)
                                .filter(status -> status.role().equals("candidate")),
                        Optional::isPresent)
                .orElseThrow()
                .term();
    }

    /** A candidate raises its term in memory, and then stores it. */
    private void awaitAttempt(NodeId node, long term) {
        Awaitility.await(node + " to begin the election after term " + term)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> cluster.hasExited(node)
                        || cluster.status(node)
                                .filter(status -> status.term() > term)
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
