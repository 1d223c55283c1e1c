package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.member;

import java.time.Duration;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.junit.jupiter.api.Test;

class SettledViewTest {

    private static boolean decides(long n3HeardMillis, ClusterView.Member n3) {
        ClusterView view = Views.of(member(Node.of(1).leads().hears(0, 12, n3HeardMillis)), member(Node.of(2)), n3);
        return SettledView.decides(view, Duration.ofMillis(50));
    }

    @Test
    void aClusterIsHealthyOnlyIfTheLeaderHasHeardEveryMemberSinceTheCommandBegan() {
        assertThat(decides(40, member(Node.of(3)))).isTrue();
        assertThat(decides(200, member(Node.of(3)))).isFalse();
    }

    @Test
    void aLossThatOnlyOneSideReportsCanStillPass() {
        assertThat(decides(40, member(Node.of(3).candidate()))).isFalse();
        assertThat(decides(9_000, member(Node.of(3)))).isFalse();
        assertThat(decides(9_000, member(Node.of(3).candidate()))).isTrue();
    }

    @Test
    void aDeadMemberIsNotWaitedFor() {
        assertThat(decides(200, dead(3))).isTrue();
    }

    @Test
    void anElectionAmongAllMembersIsWaitedFor() {
        ClusterView view = Views.of(member(Node.of(1).candidate()), member(Node.of(2)), member(Node.of(3)));
        assertThat(SettledView.decides(view, Duration.ofSeconds(1))).isFalse();
    }
}
