package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.it.check.work.Stall;
import org.junit.jupiter.api.Test;

class StallsTest {
    private long now;
    private long failedReads;
    private boolean missing;
    private final Stalls stalls = new Stalls(() -> now, () -> failedReads, () -> missing);

    private void periodWithPass(String line) {
        now += 5;
        stalls.passed(line);
        now += 5;
        stalls.review();
    }

    @Test
    void aMissingChunkWithoutAFailedReadExcusesNothing() {
        missing = true;
        periodWithPass("unfair");

        assertThat(stalls.violation()).contains("unfair");
    }

    @Test
    void aFailedReadExcusesPassesUntilTheRepair() {
        failedReads = 1;
        missing = true;
        periodWithPass("at the failure");
        periodWithPass("still missing");
        missing = false;
        periodWithPass("before the repair");
        periodWithPass("unfair");

        assertThat(stalls.found()).containsExactly(new Stall(0, 10), new Stall(10, 20), new Stall(20, 30));
        assertThat(stalls.violation()).contains("unfair");
    }
}
