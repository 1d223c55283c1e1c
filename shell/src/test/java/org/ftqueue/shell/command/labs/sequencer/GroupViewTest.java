package org.ftqueue.shell.command.labs.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.shell.command.labs.sequencer.GroupView.Availability;
import org.junit.jupiter.api.Test;

class GroupViewTest {

    @Test
    void aGroupRunsIfAllOfItsMembersDo() {
        assertThat(Groups.view(true, true, true).availability()).isEqualTo(Availability.RUNNING);
        assertThat(Groups.view(true, false, true).availability()).isEqualTo(Availability.STALLED);
        assertThat(Groups.view(false, false).availability()).isEqualTo(Availability.UNREACHABLE);
    }

    @Test
    void oneMemberThatIsNotReadyTellsOfAll() {
        assertThat(with(Phase.JOINING).availability()).isEqualTo(Availability.JOINING);
        assertThat(with(Phase.HALTED).availability()).isEqualTo(Availability.HALTED);
        assertThat(with(Phase.STOPPING).availability()).isEqualTo(Availability.STALLED);
    }

    @Test
    void whoDoesNotAnswerIsNamed() {
        GroupView view = Groups.view(true, false, true);

        assertThat(view.notAnswering()).containsExactly("1 (127.0.0.1:9001)");
        assertThat(view.countOfAnswering()).isEqualTo("2 of 3 members answer");
    }

    private static GroupView with(Phase second) {
        return new GroupView(List.of(
                Groups.member(0, Optional.of(Groups.report(Phase.RUNNING))),
                Groups.member(1, Optional.of(Groups.report(second)))));
    }
}
