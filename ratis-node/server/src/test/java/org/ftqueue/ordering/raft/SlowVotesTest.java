package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.ordering.raft.guard.CandidateTimeouts;
import org.ftqueue.ordering.raft.guard.ElectionPace;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real engines with the default timeouts, whose votes take longer than those. */
@Timeout(120)
@Slow
class SlowVotesTest {
    private static final String HOOK = "RaftServerImpl.requestVote";
    private static final long VOTE_MILLIS = 1_200;

    @TempDir
    Path data;

    /** The candidate has just started, and knows that its disk is slow. The voter never stands, and starts late. */
    @Test
    void theFirstElectionAfterAStartWaitsForSlowVotes() throws Exception {
        List<NodeConfig> nodes = List.of(TestServer.node("n1"), TestServer.node("n2"));
        ElectionPace pace = new ElectionPace(() -> 5_000);
        Parameters paced = TestServer.parameters(nodes.get(0).id());
        pace.addTo(paced);
        PeerServices.none().addTo(paced);
        CodeInjectionForTesting.put(HOOK, (voter, candidate, arguments) -> {
            if ((Long) arguments[0] == 1) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(VOTE_MILLIS));
            }
            return true;
        });
        int firstMillis = RaftConfig.DEFAULT.electionTimeoutMinMillis();
        CompletableFuture<Long> wonTerm = new CompletableFuture<>();
        StateMachine machine = new BaseStateMachine() {
            @Override
            public void notifyTermIndexUpdated(long term, long index) {
                wonTerm.complete(term);
            }
        };
        try (TestServer candidate = TestServer.start(
                RaftConfig.DEFAULT, nodes.get(0), nodes, data.resolve("n1"), machine, firstMillis, paced)) {
            CandidateTimeouts.install(candidate.division(), pace);
            try (TestServer voter = TestServer.start(
                    TestServer.patient(1, false),
                    nodes.get(1),
                    nodes,
                    data.resolve("n2"),
                    new BaseStateMachine(),
                    TestServer.NEVER_MILLIS)) {
                assertThat(wonTerm.get(30, TimeUnit.SECONDS))
                        .as("the term of the first entry")
                        .isOne();
                assertThat(voter.division().getInfo().isFollower()).isTrue();
            }
        } finally {
            CodeInjectionForTesting.remove(HOOK);
        }
    }

    /** No node measures a slow fsync here, so only the lost rounds can lengthen the election. */
    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aCandidateWaitsLongerAfterAnElectionWithoutAnswers(boolean throughGrpc) throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data, throughGrpc)) {
            cluster.awaitServing(cluster.all());
            NodeId leader = cluster.leader();
            List<NodeId> others = cluster.others(leader);
            CodeInjectionForTesting.put(HOOK, (voter, candidate, arguments) -> {
                long term =
                        cluster.division(new NodeId(voter.toString())).getInfo().getCurrentTerm();
                if ((Long) arguments[0] > term) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(VOTE_MILLIS));
                }
                return true;
            });
            try {
                cluster.stop(leader);
                cluster.awaitServing(others);
            } finally {
                CodeInjectionForTesting.remove(HOOK);
            }
            assertThat(cluster.halted).isEmpty();
        }
    }
}
