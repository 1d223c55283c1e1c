package org.ftqueue.shell.command.labs.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.shell.command.doctor.Verdict;
import org.junit.jupiter.api.Test;

class GroupCheckTest {
    @Test
    void aSequencerGroupFailsWithoutOneMemberAndAStoppedOneIsAWarning() {
        assertThat(ofGroup(true, true)).isEqualTo(Verdict.OK);
        assertThat(ofGroup(true, false)).isEqualTo(Verdict.FAILED);
        assertThat(ofGroup(false, false)).isEqualTo(Verdict.WARNING);
    }

    private static Verdict ofGroup(boolean... answering) {
        return new GroupCheck(() -> Groups.view(answering)).examine().get(0).verdict();
    }
}
