package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader has as many entries in flight as its CPUs and disks can work on during a round trip. */
class EntryPaceTest extends BatcherRig {
    private final EntryPace pace = new EntryPace(1, () -> roundTripNanos, () -> nanos);
    private long number;

    private void pass(long moreNanos) {
        long later = nanos + moreNanos;
        nanos = later;
    }

    private void push(int bytes) {
        batcher.add(request(1, ++number, bytes), outcome -> {});
    }

    private void applyEntries(int count, long workMicros) {
        for (int i = 0; i < count; i++) {
            long sent = pace.sent();
            pass(roundTripNanos + 1_000 * workMicros);
            pace.applied(sent);
        }
    }

    @ParameterizedTest(name = "round trip {0} µs, work {1} µs: {2} in flight")
    @CsvSource({
        "0, 500, 1",
        "400, 50, 1",
        "1000, 5000, 1",
        "1000, 450, 3",
        "10000, 4500, 3",
        "10000, 15000, 1",
        "70000, 500, 9"
    })
    void entriesInFlight(long roundTripMicros, long workMicros, int entries) {
        roundTripNanos = 1_000 * roundTripMicros;
        applyEntries(100, workMicros);
        assertThat(pace.paced()).isEqualTo(entries);
    }

    @Test
    void entriesAreSpreadEvenly() {
        roundTripNanos = 8_500_000;
        applyEntries(200, 500);
        pace.sent();
        assertThat(pace.waitNanos()).isBetween(999_000L, 1_000_000L);
        pass(1_000_000);
        assertThat(pace.waitNanos()).isNotPositive();
    }

    @Test
    void onePauseDoesNotStopThePipeline() {
        roundTripNanos = 10_000_000;
        applyEntries(100, 500);
        applyEntries(1, 5_000_000);
        assertThat(pace.paced()).isGreaterThan(1);
    }

    @Test
    void withDistantFollowersRequestsDoNotWaitForTheEntryInFlight() {
        learnDistance();
        for (int i = 0; i < 20; i++) {
            push(10);
        }
        assertThat(submitted).hasSize(1 + EntryPace.MOST_PER_ROUND_TRIP);
        assertThat(batcher.pending()).isEqualTo(11);

        apply(take(), 2);
        assertThat(batcher.pending()).isZero();
    }

    @Test
    void largeEntriesTakeNoMoreMemoryWithDistantFollowers() {
        learnDistance();
        for (int i = 0; i < 20; i++) {
            push(LogEntryCodec.SOFT_LIMIT_BYTES);
        }
        assertThat(submitted).hasSize(3);
    }

    private void learnDistance() {
        roundTripNanos = 1_000_000;
        push(10);
        pass(roundTripNanos);
        apply(take(), 1);
    }
}
