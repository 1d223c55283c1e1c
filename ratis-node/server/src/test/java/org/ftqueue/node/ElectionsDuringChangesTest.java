package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ChangingCluster.await;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.impl.RaftTraffic.Request;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules in which Ratis' own handling of members gives two leaders, or none. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class ElectionsDuringChangesTest {
    private static final NodeId N4 = new NodeId("n4");

    @TempDir
    Path data;

    /** In one step, the leader and n4 would be a majority of the new members, and the other two a majority of the old. */
    @Test
    void aLeaderThatIsElectedAgainDuringAReplacementDoesNotSplitTheCluster() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(3);
            Member successor = cluster.join(N4);
            CompletableFuture<NodeId> proposer = new CompletableFuture<>();
            CompletableFuture<Void> electedAgain = new CompletableFuture<>();
            cluster.traffic.drop(request -> {
                if (isJoint(request)) {
                    proposer.complete(request.from());
                }
                if (!proposer.isDone()) {
                    return false;
                }
                if (request.configurations().stream()
                        .anyMatch(members -> members.previous().isEmpty()
                                && members.current().contains(successor.name()))) {
                    electedAgain.complete(null);
                }
                Set<NodeId> side = Set.of(proposer.join(), N4);
                return (request.vote() && !electedAgain.isDone())
                        ? !request.from().equals(proposer.join())
                        : side.contains(request.from()) != side.contains(request.to());
            });

            Future<Membership> command = cluster.change(before, before.member(N3), Optional.of(successor));
            await("the second election", electedAgain::isDone);
            cluster.offerTo(proposer.join());
            cluster.pushThrough(proposer.join().equals(N1) ? N2 : N1);
            cluster.offerTo(proposer.join());
            cluster.traffic.heal();

            assertThat(command.get().members()).extracting(Member::id).containsExactly(N1, N2, N4);
            cluster.assertNothingIsLost();
        }
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @ValueSource(booleans = {false, true})
    void aMemberThatMissedAReplacementVotesForTheNewNode(boolean grpc) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, grpc)) {
            Membership before = cluster.found(3);
            cluster.stop(N2);
            cluster.change(before, before.member(N3), Optional.of(cluster.join(N4)))
                    .get();
            cluster.push();
            cluster.awaitRemoved(N3);

            cluster.stop(N1);
            cluster.restart(N2);

            cluster.pushThrough(N2);
            cluster.assertNothingIsLost();
        }
    }

    /** With n2 down, three of four need the new node, which has not heard that it is a member. */
    @Test
    void aJoiningNodeVotes() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(3);
            cluster.stop(N2);
            Member fourth = cluster.join(N4);
            cluster.traffic.drop(request -> isJoint(request) && request.to().equals(N4));
            Future<Membership> command = cluster.change(before, Optional.empty(), Optional.of(fourth));
            await(
                    "the joint entry",
                    () -> cluster.status(N1).peers().size() == 4
                            && cluster.status(N3).peers().size() == 4);

            restartAll(cluster);

            assertThat(command.get().members()).hasSize(4);
            cluster.assertNothingIsLost();
        }
    }

    /** With one follower down, three of four need the node that leaves. */
    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {false, true})
    void aLeavingNodeVotesUntilItsRemovalIsCommitted(boolean restarted) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(4);
            cluster.stop(N2);
            CompletableFuture<Void> proposed = new CompletableFuture<>();
            cluster.traffic.drop(request -> {
                if (isJoint(request)) {
                    proposed.complete(null);
                }
                return proposed.isDone() && (request.vote() || !request.to().equals(N4));
            });
            Future<Membership> command = cluster.change(before, before.member(N4), Optional.empty());
            await("the leaving node's timeout", () -> {
                NodeStatus status = cluster.status(N4);
                return status.state().equals(NodeStatus.LEAVING)
                        && status.role().equals("candidate");
            });

            if (restarted) {
                restartAll(cluster);
            }
            cluster.traffic.heal();

            assertThat(command.get().members()).hasSize(3);
            cluster.awaitRemoved(N4);
            cluster.assertNothingIsLost();
        }
    }

    /** The new leader's first entry lacks n3, but is never committed: the others elect a leader of their own. */
    @Test
    void aNodeOutlivesARemovalThatIsDiscarded() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(3);
            CompletableFuture<NodeId> proposer = new CompletableFuture<>();
            cluster.traffic.drop(request -> {
                if (isJoint(request)) {
                    proposer.complete(request.from());
                }
                return proposer.isDone() && !(request.vote() && request.from().equals(proposer.join()));
            });
            Future<Membership> command = cluster.change(before, before.member(N3), Optional.empty());
            NodeId leader = proposer.get();
            command.cancel(true);
            await("the second election", () -> cluster.status(leader).peers().size() == 2);
            long term = cluster.status(leader).term();
            // Meanwhile n3 asks for the members several times.
            await("the third election", () -> cluster.status(leader).term() > term);

            cluster.stop(leader);
            cluster.traffic.heal();

            cluster.pushThrough(N3);
            assertThat(cluster.admin().members().members()).isEqualTo(before.members());
            cluster.assertNothingIsLost();
        }
    }

    /** The check of the rules halts the JVM if the old leader has the new configuration in its log, but not in force. */
    @Test
    void aTruncationThatFailsOnceLeavesTheMembersOfTheLog() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            cluster.found(3);
            cluster.traffic.drop(request -> true);
            cluster.offerTo(N1);
            AtomicBoolean failed = new AtomicBoolean();

            cluster.traffic.drop(request -> request.from().equals(N1)
                    || (request.to().equals(N1) && !request.configurations().isEmpty() && !failed.getAndSet(true)));
            cluster.pushThrough(N2);

            await("the old leader has caught up", () -> cluster.status(N1).items() == 2);
            assertThat(failed).isTrue();
            cluster.assertNothingIsLost();
        }
    }

    private static void restartAll(ChangingCluster cluster) {
        List<NodeId> nodes = new ArrayList<>(cluster.running());
        cluster.traffic.drop(request -> true);
        nodes.forEach(cluster::stop);
        nodes.forEach(cluster::restart);
        cluster.traffic.heal();
    }

    private static boolean isJoint(Request request) {
        return request.configurations().stream()
                .anyMatch(members -> !members.previous().isEmpty());
    }
}
