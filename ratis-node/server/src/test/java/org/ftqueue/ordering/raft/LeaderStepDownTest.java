package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.apache.ratis.server.impl.LeaderFaults;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis may let a leader lead on that cannot do its work. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class LeaderStepDownTest {
    @TempDir
    Path data;

    @Test
    void aLeaderThatMayWriteNothingIsReplaced() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            NodeId before = cluster.leader();
            long term = cluster.engine(before).leadership().term();
            assertThat(cluster.open(before)).isInstanceOf(Outcome.Applied.class);

            LeaderFaults.refuseEverything(cluster.engine(before).division().orElseThrow());

            assertThat(cluster.open(before))
                    .as("it never reached the log")
                    .isInstanceOfSatisfying(Outcome.Rejected.class, refused -> {
                        assertThat(refused.reason()).isEqualTo(Reason.NO_LEADER);
                        assertThat(refused.position()).isEmpty();
                    });
            assertThat(cluster.engine(before).accepting()).isFalse();
            NodeId after = cluster.leader();
            assertThat(cluster.open(after)).isInstanceOf(Outcome.Applied.class);
            assertThat(cluster.engine(after).leadership().term()).isGreaterThan(term);
        }
    }

    @Test
    void aLeaderThatSendsNothingToAMemberIsReplaced() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            NodeId before = cluster.leader();
            long term = cluster.engine(before).leadership().term();
            NodeId cutOff = cluster.others(before).get(0);

            LeaderFaults.cutOff(cluster.engine(before).division().orElseThrow(), RaftPeers.id(cutOff, 1));

            cluster.awaitTermAfter(term);
            Outcome.Applied last = (Outcome.Applied) cluster.open(cluster.leader());
            cluster.awaitApplied(cutOff, last.position().index());
        }
    }
}
