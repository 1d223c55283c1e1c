package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.member;

import java.time.Duration;
import org.ftqueue.shell.environment.Views.Node;
import org.junit.jupiter.api.Test;

class UnheardTest {

    private static ClusterView leaderHearsN3(long millis, Node n3) {
        return Views.of(member(Node.of(1).leads().hears(0, 12, millis)), member(Node.of(2)), member(n3));
    }

    @Test
    void aBusyFollowerIsNotCutOff() {
        assertThat(Unheard.of(leaderHearsN3(2_900, Node.of(3).applied(1))).describe())
                .isEmpty();
    }

    @Test
    void aMemberThatTheLeaderDoesNotHearIsCutOffAlthoughItAnswers() {
        assertThat(Unheard.of(leaderHearsN3(45_300, Node.of(3).candidate())).describe())
                .hasValue("cut off from the leader: n3 (not heard for 45 s)");
        assertThat(Unheard.of(leaderHearsN3(3_100, Node.of(3))).names()).containsExactly("n3");
    }

    @Test
    void aFormerLeaderIsCutOffBeforeTheNewLeaderHasMissedIt() {
        assertThat(Unheard.of(leaderHearsN3(600, Node.of(3).leads().inTerm(6))).describe())
                .hasValue("cut off from the leader: n3 (does not follow it)");
    }

    @Test
    void aMemberThatDoesNotAnswerIsNotNamedTwice() {
        ClusterView view = Views.of(member(Node.of(1).leads().hears(0, 12, 45_000)), member(Node.of(2)), dead(3));
        assertThat(Unheard.of(view).names()).isEmpty();
    }

    @Test
    void longElectionTimeoutsAllowALongerSilence() {
        ClusterView view = new ClusterView(leaderHearsN3(5_000, Node.of(3)).members(), Duration.ofSeconds(20));
        assertThat(Unheard.of(view).names()).isEmpty();
    }
}
