package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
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
