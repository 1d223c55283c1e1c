package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessorShareTest {
    private static final ProcessorShare START = new ProcessorShare(1_000, 500, 100);

    @Test
    void stolenTimeIsOtherWorkAndWaitingForADiskIsIdle() {
        assertThat(ProcessorShare.parse(
                        "cpu  1 2 4 8 16 32 64 128 256 512", "7 (a) b) S 1 7 7 0 -1 0 9 9 9 9 1 20 300 4000 20 0 1"))
                .isEqualTo(new ProcessorShare(255, 24, 4_321));
    }

    @Test
    void onlyABusyMachineGetsTheRemark() {
        assertThat(new ProcessorShare(2_000, 700, 850).since(START))
                .isEqualTo("the run had 75 % of the processors, and other work 5 %");
        assertThat(new ProcessorShare(2_000, 500, 400).since(START))
                .startsWith("the run had 30 % of the processors, and other work 70 %; the bounds");
    }
}
