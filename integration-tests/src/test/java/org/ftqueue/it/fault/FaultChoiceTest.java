package org.ftqueue.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultChoiceTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "hang-disk",
                "full-disk",
                "kill-on-full-disk",
                "fail-disk",
                "cut-power",
                "lose-disk",
                "torn-write",
                "stop-on-stalled-disk"
            })
    void aDiskFaultCanHitTheLeaderACandidateAndAJoiningNode(String kind) {
        assertThat(FaultChoice.parse(kind).against(List.of(Victim.LEADER, Victim.CANDIDATE, Victim.JOINING)))
                .allMatch(choice -> FaultChoice.parse(choice.toString()).equals(choice))
                .map(FaultChoice::toString)
                .containsExactly(kind + ":leader", kind + ":candidate", kind + ":joining");
    }

    @ParameterizedTest
    @CsvSource({
        "hang,is no kind of fault",
        "hang-disk:,is no victim",
        "split:leader,cannot have the victim",
        "lose-disk:candidates,cannot have the victim"
    })
    void aWrongChoiceIsRefused(String text, String reason) {
        assertThatThrownBy(() -> FaultChoice.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "stop-on-stalled-disk:candidate,true",
        "stop-on-stalled-disk:joining,true",
        "stop-on-stalled-disk:leader,false",
        "hang-disk:candidate,false",
        "torn-write,true"
    })
    void nodesGetADebugPortOnlyIfAThreadIsHeld(String text, boolean needed) {
        assertThat(FaultChoice.parse(text).needsDebugger()).isEqualTo(needed);
    }

    @Test
    void aPowerCutOfOneNodeIsNoOutage() {
        assertThat(FaultChoice.parse("cut-power").stopsEveryNode()).isTrue();
        assertThat(FaultChoice.parse("cut-power:leader").stopsEveryNode()).isFalse();
    }
}
