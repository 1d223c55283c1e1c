package org.ftqueue.shell.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.member;

import java.time.Duration;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.junit.jupiter.api.Test;

class HealthTest {

    private static ClusterView leaderHearsN3(long millis, Node n3) {
        return Views.of(member(Node.of(1).leads().hears(0, 12, millis)), member(Node.of(2)), member(n3));
    }

    @Test
    void aBusyFollowerIsNotCutOff() {
        assertThat(Health.of(leaderHearsN3(2_900, Node.of(3).applied(1))).describeCutOff())
                .isEmpty();
    }

    @Test
    void aMemberThatTheLeaderDoesNotHearIsCutOffAlthoughItAnswers() {
        assertThat(Health.of(leaderHearsN3(45_300, Node.of(3).candidate())).describeCutOff())
                .hasValue("cut off from the leader: n3 (not heard for 45 s)");
        assertThat(Health.of(leaderHearsN3(3_100, Node.of(3))).cutOff()).containsExactly("n3");
    }

    @Test
    void aFormerLeaderIsCutOffBeforeTheNewLeaderHasMissedIt() {
        assertThat(Health.of(leaderHearsN3(600, Node.of(3).leads().inTerm(6))).describeCutOff())
                .hasValue("cut off from the leader: n3 (does not follow it)");
    }

    @Test
    void aSilenceInEitherDirectionCutsAMemberOff() {
        assertThat(Health.of(leaderHearsN3(8, Node.of(3).hears(3_100, -1, 0))).describeCutOff())
                .hasValue("cut off from the leader: n3 (does not hear it)");
        assertThat(Health.of(leaderHearsN3(-1, Node.of(3))).describeCutOff())
                .hasValue("cut off from the leader: n3 (not heard yet)");
    }

    @Test
    void aMemberThatDoesNotAnswerIsNotNamedTwice() {
        ClusterView view = Views.of(member(Node.of(1).leads().hears(0, 12, 45_000)), member(Node.of(2)), dead(3));
        assertThat(Health.of(view).cutOff()).isEmpty();
    }

    @Test
    void longElectionTimeoutsAllowALongerSilence() {
        ClusterView view = new ClusterView(leaderHearsN3(5_000, Node.of(3)).members(), Duration.ofSeconds(10));
        assertThat(Health.of(view).cutOff()).isEmpty();
    }

    private static boolean decides(long n3HeardMillis, ClusterView.Member n3) {
        ClusterView view = Views.of(member(Node.of(1).leads().hears(0, 12, n3HeardMillis)), member(Node.of(2)), n3);
        return Health.of(view).isSettled(Duration.ofMillis(50));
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
        assertThat(decides(40, member(Node.of(3).hears(9_000, -1, 0)))).isFalse();
        assertThat(decides(-1, member(Node.of(3).candidate()))).isFalse();
        assertThat(decides(9_000, member(Node.of(3).candidate()))).isTrue();
    }

    @Test
    void aDeadMemberIsNotWaitedFor() {
        assertThat(decides(200, dead(3))).isTrue();
    }

    @Test
    void anElectionAmongAllMembersIsWaitedFor() {
        ClusterView view = Views.of(member(Node.of(1).candidate()), member(Node.of(2)), member(Node.of(3)));
        assertThat(Health.of(view).isSettled(Duration.ofSeconds(1))).isFalse();
    }
}
