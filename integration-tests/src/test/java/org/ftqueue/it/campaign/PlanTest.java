package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;
import org.junit.jupiter.api.Test;

class PlanTest {
    private static final List<FaultKind> ALL = Arrays.asList(FaultKind.values());

    private static List<String> steps(long seed, int faults) {
        return new Plan(seed, 3, faults, FaultChoice.of(ALL), 1, 0, 0, false, false, false, 0, false, Transport.FRAMES)
                .steps().stream()
                        .map(step -> step.kind() + " " + step.millis() + " " + step.restMillis())
                        .toList();
    }

    @Test
    void theSameSeedIsTheSamePlan() {
        assertThat(steps(5, 50)).isEqualTo(steps(5, 50)).isNotEqualTo(steps(6, 50));
    }

    @Test
    void everyKindComesBeforeAnyComesAgain() {
        List<Plan.Step> steps = new Plan(
                        1,
                        3,
                        2 * ALL.size(),
                        FaultChoice.of(ALL),
                        1,
                        0,
                        0,
                        false,
                        false,
                        false,
                        0,
                        false,
                        Transport.FRAMES)
                .steps();
        assertThat(steps.subList(0, ALL.size())).extracting(Plan.Step::kind).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(steps.subList(ALL.size(), steps.size()))
                .extracting(Plan.Step::kind)
                .containsExactlyInAnyOrderElementsOf(ALL);
    }
}
