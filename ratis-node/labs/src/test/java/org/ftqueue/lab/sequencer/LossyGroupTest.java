package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How far the waits of members and of clients let a lone client come, where three of four exchanges between members fail. */
class LossyGroupTest {
    private static final int OPERATIONS = 1_000;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aLoneClientGetsThirtyOperationsASecondAtThirtyPercentLossInBothDirections(long seed) {
        assertThat(new LossyGroup(5, 30, seed).operationsPerSecond(OPERATIONS)).isGreaterThan(30);
    }
}
