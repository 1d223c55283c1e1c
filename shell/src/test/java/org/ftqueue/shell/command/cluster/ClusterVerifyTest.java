package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.shell.command.cluster.ReplicaDigests.Replica;
import org.ftqueue.shell.environment.ExitCode;
import org.junit.jupiter.api.Test;

class ClusterVerifyTest {
    private static final Replica BEHIND = new Replica(Optional.of("1"), true, Optional.empty());
    private static final Replica UNREACHABLE = new Replica(Optional.of("2"), false, Optional.empty());

    private static Replica with(int chain, int content) {
        Digest digest = new Digest(new Position(9, 0), new byte[] {(byte) chain}, new byte[] {(byte) content});
        return new Replica(Optional.of("0"), true, Optional.of(digest));
    }

    private static ExitCode ofGroup(Replica... members) {
        return ClusterVerify.exitCode(List.of(members), true);
    }

    @Test
    void membersAreEqualOnlyIfEachHasBothDigestsOfTheOthers() {
        assertThat(ofGroup(with(1, 1), with(1, 1))).isEqualTo(ExitCode.APPLIED);
        assertThat(ofGroup(with(1, 1), with(2, 1), UNREACHABLE)).isEqualTo(ExitCode.REJECTED);
        assertThat(ofGroup(with(1, 1), with(1, 2))).isEqualTo(ExitCode.REJECTED);
        assertThat(ofGroup(with(1, 1), BEHIND)).isEqualTo(ExitCode.EMPTY);
        assertThat(ofGroup(with(1, 1), with(1, 1), UNREACHABLE)).isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void aRaftClusterIsComparedWithoutItsUnreachableNodes() {
        assertThat(ClusterVerify.exitCode(List.of(with(1, 1), with(1, 1), UNREACHABLE), false))
                .isEqualTo(ExitCode.APPLIED);
        assertThat(ClusterVerify.exitCode(List.of(UNREACHABLE), false)).isEqualTo(ExitCode.UNAVAILABLE);
    }
}
