package org.ftqueue.shell.interactive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.command.labs.sequencer.GroupView;
import org.ftqueue.shell.command.labs.sequencer.Groups;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.junit.jupiter.api.Test;

class ClusterSnapshotTest {
    private static final ClusterView.Member CANDIDATE =
            Views.member(Views.Node.of(1).candidate());

    @Test
    void thePromptNamesTheClusterItsLeaderAndTheTerm() {
        ClusterSnapshot led = glance(Views.healthy());
        assertThat(led.prompt()).isEqualTo("ftq:demo n1* t7> ");
        assertThat(led.warning()).isEmpty();
    }

    @Test
    void thePromptSaysWhatIsMissing() {
        assertThat(glance(Views.of(CANDIDATE, Views.member(Views.Node.of(2).candidate())))
                        .prompt())
                .isEqualTo("ftq:demo (no leader)> ");
        assertThat(glance(Views.of(CANDIDATE, Views.dead(2), Views.dead(3))).prompt())
                .isEqualTo("ftq:demo (no quorum)> ");
        ClusterSnapshot unreachable = glance(Views.healthy().silent());
        assertThat(unreachable.prompt()).isEqualTo("ftq:127.0.0.1:7201 (unreachable)> ");
        assertThat(unreachable.warning()).contains("(unreachable)");
        assertThat(ClusterSnapshot.NO_CLUSTER.prompt()).isEqualTo("ftq:(no cluster)> ");
    }

    @Test
    void aLeaderThatAMajorityDoesNotAnswerIsNone() {
        ClusterView alone = Views.of(Views.member(Views.Node.of(1).leads()), Views.dead(2), Views.dead(3));
        assertThat(glance(alone).prompt()).isEqualTo("ftq:demo (no quorum)> ");
    }

    @Test
    void thePromptOfAGroupCountsItsMembersOrSaysHowItIs() {
        ClusterSnapshot running = group(true, true);
        assertThat(running.prompt()).isEqualTo("ftq:demo 2 of 2> ");
        assertThat(running.warning()).isEmpty();

        ClusterSnapshot stalled = group(true, false);
        assertThat(stalled.prompt()).isEqualTo("ftq:demo (stalled)> ");
        assertThat(stalled.warning()).contains("(stalled)");
        assertThat(group(false, false).prompt()).isEqualTo("ftq:udp://127.0.0.1:9000 (unreachable)> ");
        assertThat(stalled.addresses()).containsExactly("udp://127.0.0.1:9000", "udp://127.0.0.1:9001");
    }

    @Test
    void aMemberThatTheLeaderDoesNotHearIsAWarningAndOneThatAnswersLateIsNot() {
        assertThat(leaderHearsN3(45_000).prompt()).endsWith(" n1* t7 (degraded)> ");
        assertThat(leaderHearsN3(45_000).warning()).isPresent();
        assertThat(leaderHearsN3(50).warning()).isEmpty();
    }

    private static ClusterSnapshot leaderHearsN3(long millis) {
        return glance(Views.of(
                Views.member(Views.Node.of(1).leads().hears(0, 12, millis)),
                Views.member(Views.Node.of(2)),
                Views.dead(3)));
    }

    private static ClusterSnapshot glance(ClusterView view) {
        ClusterChoice choice = new ClusterChoice(
                ClusterChoice.Source.CONNECT_OPTION,
                List.of(view.members().get(0).address()),
                Optional.empty());
        return ClusterSnapshot.of(choice, view, List.of(), List.of());
    }

    private static ClusterSnapshot group(boolean... answering) {
        GroupView view = Groups.view(answering);
        ClusterChoice choice = new ClusterChoice(
                ClusterChoice.Source.CONNECT_OPTION,
                view.members().stream().map(GroupView.Member::address).toList(),
                Optional.empty());
        return ClusterSnapshot.of(choice, view);
    }
}
