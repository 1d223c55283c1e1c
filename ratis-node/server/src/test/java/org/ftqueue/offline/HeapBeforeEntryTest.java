package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code HaltIT} fills real heaps. */
class HeapBeforeEntryTest {
    @ParameterizedTest
    @CsvSource({"10,128,true", "10,48,false", "500,1024,true", "900,1024,false"})
    void anEntryIsBlamedOnlyIfMostOfALargeHeapWasFree(long usedMebibytes, long maxMebibytes, boolean blamed) {
        assertThat(new HeapBeforeEntry(usedMebibytes << 20, maxMebibytes << 20).isAmple())
                .isEqualTo(blamed);
    }
}
