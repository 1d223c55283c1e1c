package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpareLengthsTest {
    @Test
    void manyShortArraysDoNotKeepALongOneFromBeingReused() {
        byte[] array = SpareArrays.take(1 << 21);
        for (int i = 0; i < 64; i++) {
            SpareArrays.giveBack(new byte[SpareArrays.LENGTH]);
        }
        SpareArrays.giveBack(array);

        byte[] kept = SpareArrays.take(1 << 21);
        SpareArrays.giveBack(kept);

        assertThat(SpareArrays.take(1 << 21) == kept).isTrue();
    }
}
