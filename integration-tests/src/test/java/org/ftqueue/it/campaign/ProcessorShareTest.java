package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorShareTest {
    private static final ProcessorShare START = new ProcessorShare(1_000, 500, 100);

    @Test
    void stolenTimeIsOtherWorkAndWaitingForADiskIsIdle() {
        assertThat(ProcessorShare.parse(
                        "cpu  1 2 4 8 16 32 64 128 256 512",
                        List.of(
                                "8 (node) S 7 7 7 0 -1 0 9 9 9 9 50000 0 0 0 20 0 1",
                                "7 (a) b) S 1 7 7 0 -1 0 9 9 9 9 1 20 300 4000 20 0 1")))
                .isEqualTo(new ProcessorShare(255, 24, 54_321));
    }

    @Test
    void theLastLineHasBothShares() {
        assertThat(new ProcessorShare(2_000, 700, 850).since(START))
                .isEqualTo("the run had 75 % of the processors, and other work 5 %");
    }

    @ParameterizedTest
    @CsvSource({"0, 300, true", "0, 900, false", "400, 100, false", "950, 50, false"})
    void cpuTimeIsShortOnlyIfOtherWorkFillsTheMachine(int idle, int own, boolean isShort) {
        assertThat(new ProcessorShare(2_000, 500 + idle, 100 + own).isShortSince(START))
                .isEqualTo(isShort);
    }
}
