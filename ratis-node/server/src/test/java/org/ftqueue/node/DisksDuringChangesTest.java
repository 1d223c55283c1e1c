package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.node.ChangingCluster.await;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.offline.Recovery;
import org.ftqueue.ordering.raft.HangingDisk;
import org.ftqueue.ordering.raft.StoppedLog;
import org.ftqueue.ordering.raft.disk.ForgottenMark;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes of members that meet a disk which was full, hangs or is lost. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class DisksDuringChangesTest {
    @TempDir
    Path data;

    /** A start that finds its vote empty skips terms, so the new node is ahead of the leader. */
    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aNodeThatCouldNotStoreItsTermIsAdded(boolean grpc) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, grpc)) {
            Membership before = cluster.found(2);
            Member third = cluster.join(N3);
            cluster.stop(N3);
            Files.write(current(N3, before).resolve("raft-meta"), new byte[0]);
            cluster.restart(N3);
            assertThat(cluster.status(N3).term())
                    .isGreaterThan(cluster.status(N1).term());

            cluster.change(before, Optional.empty(), Optional.of(third)).get();

            cluster.pushThrough(N3);
            cluster.assertNothingIsLost();
        }
    }

    /** A stalled node still answers heartbeats. */
    @Test
    void noMemberIsRemovedIfTheQuorumWouldNeedAStalledOne() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false);
                HangingDisk disk = new HangingDisk()) {
            Membership before = cluster.found(3);
            disk.writes(cluster.engine(N3));
            await("the stall", () -> cluster.status(N3).state().equals(NodeStatus.STALLED));

            assertThatThrownBy(cluster.change(before, before.member(N2), Optional.empty())::get)
                    .hasMessageContaining("n3")
                    .hasMessageContaining("would lose its quorum");

            cluster.pushThrough(N1);
        }
    }

    @Test
    void aSingleNodeIsRecoveredIfItsSecondIsLostDuringTheAddition() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(1);
            Member second = cluster.join(N2);
            long term = cluster.status(N1).term();
            fromTheChangeOnReachOnly(N1, cluster);
            Future<Membership> command = cluster.change(before, Optional.empty(), Optional.of(second));
            await("the loss of the quorum", () -> cluster.status(N1).term() > term);
            command.cancel(true);
            cluster.running().forEach(cluster::stop);

            try (Recovery recovery = Recovery.of(List.of(directory(N1)))) {
                assertThat(recovery.majority()).isFalse();
                assertThat(recovery.lost()).containsExactly(N2);
                recovery.apply(new UUID(1, 2));
            }

            cluster.restart(N1);
            cluster.assertNothingIsLost();
        }
    }

    @Test
    void aMajorityOfOnlyTheOldMembersNeedsARecovery() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(3);
            fromTheChangeOnReachOnly(N3, cluster);
            Future<Membership> unused = cluster.change(before, before.member(N3), Optional.empty());
            await("the leaving node's timeout", () -> {
                NodeStatus status = cluster.status(N3);
                return status.state().equals(NodeStatus.LEAVING)
                        && status.role().equals("candidate");
            });
        }

        assertThat(areMajority(N1, N3)).isFalse();
        assertThat(areMajority(N2, N3)).isFalse();
        assertThat(areMajority(N1, N2)).isTrue();
    }

    @Test
    void aRecoveryFindsMembersThatOnlyTheLogHas() throws Exception {
        Membership members;
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            members = cluster.found(1);
        }
        Files.write(current(N1, members).resolve("raft-meta.conf"), new byte[0]);

        try (Recovery recovery = Recovery.of(List.of(directory(N1)))) {
            assertThat(recovery.apply(new UUID(1, 2)).lostChunks()).isEmpty();
        }
    }

    @Test
    void aNodeWithForgottenEntriesDoesNotStartAndIsRecoveredBeforeNewerLogs() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership members = cluster.found(3);
            cluster.stop(N3);
            cluster.offerTo(N1);
            cluster.running().forEach(cluster::stop);
            StoppedLog log = StoppedLog.of(directory(N3).resolve("raft"), members.group());
            ForgottenMark.write(log.directory(), log.term(), log.index());

            assertThatThrownBy(() -> cluster.restart(N3))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining("'ftq recover " + directory(N3) + " --apply'");
            try (Recovery recovery = Recovery.of(List.of(directory(N1), directory(N2), directory(N3)))) {
                assertThat(recovery.majority()).isFalse();
                assertThat(recovery.newest().id()).isEqualTo(N3);
                recovery.apply(new UUID(1, 2));
            }

            cluster.restart(N3);
            await("the item", () -> cluster.status(N3).items() == 1);
        }
    }

    @Test
    void theMarkEndsWhenAnOlderReleaseHasContinuedTheLog() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership members = cluster.found(1);
            cluster.stop(N1);
            StoppedLog log = StoppedLog.of(directory(N1).resolve("raft"), members.group());
            ForgottenMark.write(log.directory(), log.term(), log.index() - 1);

            cluster.restart(N1);

            assertThat(ForgottenMark.isIn(log.directory())).isFalse();
        }
    }

    private static void fromTheChangeOnReachOnly(NodeId reached, ChangingCluster cluster) {
        CompletableFuture<Void> proposed = new CompletableFuture<>();
        cluster.traffic.drop(request -> {
            if (request.configurations().stream()
                    .anyMatch(members -> !members.previous().isEmpty())) {
                proposed.complete(null);
            }
            return proposed.isDone() && (request.vote() || !request.to().equals(reached));
        });
    }

    private boolean areMajority(NodeId one, NodeId other) throws Exception {
        try (Recovery recovery = Recovery.of(List.of(directory(one), directory(other)))) {
            return recovery.majority();
        }
    }

    private Path directory(NodeId id) {
        return data.resolve(id.value());
    }

    private Path current(NodeId id, Membership members) {
        return RaftDirectory.of(directory(id).resolve("raft"), members.group())
                .root()
                .resolve("current");
    }
}
