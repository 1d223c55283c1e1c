package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.ThreeEngines.await;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.ratis.server.impl.LeaderFaults;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.ftqueue.report.Leadership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real engines, of which one or all wait for their disks. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class StalledLeaderTest {
    @TempDir
    Path data;

    enum Hang {
        LOG,
        IDLE,
        APPLY,
        /** Also Ratis' monitor and the engine's timer. */
        EVERYTHING
    }

    @ParameterizedTest
    @CsvSource({"IDLE,false", "APPLY,true", "LOG,false", "EVERYTHING,false", "EVERYTHING,true"})
    void aStalledLeaderIsReplacedNamesItsSuccessorAndRecovers(Hang hang, boolean throughGrpc) throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data, throughGrpc)) {
            cluster.awaitServing(cluster.all());
            NodeId leader = cluster.leader();
            RaftEngine engine = cluster.engine(leader);
            try (HangingDisk disk = new HangingDisk()) {
                switch (hang) {
                    case LOG -> disk.log(cluster.division(leader));
                    case IDLE -> disk.mark(engine);
                    case APPLY -> disk.apply(cluster.division(leader));
                    case EVERYTHING -> {
                        disk.log(cluster.division(leader));
                        disk.timer(engine);
                        disk.monitor(cluster.division(leader));
                    }
                }
                if (hang != Hang.IDLE) {
                    engine.submit(Envelope.open(), outcome -> {});
                }

                awaitServingWithout(cluster, leader);
            }
            awaitRecovery(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aLeaderThatCannotStoreItsFirstEntryIsReplaced(boolean throughGrpc) throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data, throughGrpc, 1_000)) {
            NodeId next = followerWithWholeLog(cluster);
            try (HangingDisk disk = new HangingDisk()) {
                disk.log(cluster.division(next));
                elect(cluster, next);

                awaitServingWithout(cluster, next);
            }
            awaitRecovery(cluster);
        }
    }

    @Test
    void aCandidateThatHangsAtItsVoteStopsNobody() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            NodeId next = followerWithWholeLog(cluster);
            try (HangingDisk disk = new HangingDisk()) {
                disk.vote(cluster.directory(next));
                DaemonThreads.start(
                        "candidate",
                        new FutureTask<>(() -> LeaderFaults.standForElection(cluster.division(next)), null));

                awaitServingWithout(cluster, next);
                assertThatThrownBy(() ->
                                new PlayedPeers(cluster.division(next), true).vote("n1", 99, TermIndex.valueOf(1, 0)))
                        .hasMessageContaining("waits for its disk");
            }
            awaitRecovery(cluster);
        }
    }

    /** Like a node that replays its log, this follower has every entry and the commit index. */
    @Test
    void aFollowerThatHasNotAppliedItsLogGetsNoLeadership() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data, false, 1_000);
                HangingDisk disk = new HangingDisk()) {
            cluster.awaitServing(cluster.all());
            NodeId leader = cluster.leader();
            NodeId behind = cluster.others(leader).get(0);
            disk.apply(cluster.division(behind));
            cluster.awaitServing(cluster.others(behind));
            GroupChanges changes = cluster.engine(leader).changes();

            assertThat(changes.handOver(new ClusterChange.HandOver(Optional.of(behind)))
                            .join())
                    .isInstanceOfSatisfying(
                            Outcome.Rejected.class,
                            refusal -> assertThat(refusal.hint()).startsWith(behind + " has applied only "));
            assertThat(changes.handOverBeforeStop().join()).isInstanceOf(Outcome.Applied.class);

            assertThat(cluster.leader()).isNotIn(leader, behind);
        }
    }

    /** The first entry of a new leader is the harder case, since a leader that cannot commit it otherwise steps down. */
    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void disksThatAreSlowOnAllNodesCauseNoElection(boolean throughGrpc) throws Exception {
        // A busy machine must not cause one either.
        try (ThreeEngines cluster = new ThreeEngines(data, throughGrpc, 2_000)) {
            NodeId next = followerWithWholeLog(cluster);
            long term;
            try (HangingDisk disk = new HangingDisk()) {
                for (NodeId id : cluster.all()) {
                    disk.log(cluster.division(id));
                }
                elect(cluster, next);
                term = cluster.engine(next).status().term();

                await().until(() -> cluster.engine(next).progress().diskWaitMillis() > 5_000);
            }
            awaitRecovery(cluster);

            assertThat(cluster.engine(next).leadership()).isEqualTo(new Leadership(term, Optional.of(next)));
        }
    }

    /** Without a session the leader adds no entry after its first. */
    private static NodeId followerWithWholeLog(ThreeEngines cluster) {
        NodeId leader = cluster.leader();
        long last = cluster.engine(leader).lastLogIndex().orElseThrow();
        await().until(() -> cluster.all().stream()
                .allMatch(id -> cluster.division(id).getInfo().getLastAppliedIndex() >= last));
        return cluster.others(leader).get(0);
    }

    private static void elect(ThreeEngines cluster, NodeId id) {
        await().until(() -> {
            LeaderFaults.standForElection(cluster.division(id));
            return cluster.division(id).getInfo().isLeader();
        });
    }

    private static void awaitServingWithout(ThreeEngines cluster, NodeId stalled) {
        RaftEngine engine = cluster.engine(stalled);
        await().until(() -> engine.progress().stalled());
        assertThat(engine.progress().failure().orElseThrow())
                .contains(stalled + " makes no progress", "check its disk");
        cluster.awaitServing(cluster.others(stalled));
        await().untilAsserted(() -> {
            assertThat(engine.accepting()).isFalse();
            assertThat(engine.leadership().leader())
                    .as("where it forwards requests")
                    .contains(cluster.leader());
        });
    }

    private static void awaitRecovery(ThreeEngines cluster) {
        cluster.awaitServing(cluster.all());
        await().until(() -> cluster.all().stream()
                .allMatch(id -> cluster.engine(id).progress().failure().isEmpty()));
        assertThat(cluster.halted).isEmpty();
    }
}
