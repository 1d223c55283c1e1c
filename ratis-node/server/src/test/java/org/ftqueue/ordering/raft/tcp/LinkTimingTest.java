package org.ftqueue.ordering.raft.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkTimingTest {
    private static final long MILLI = 1_000_000;

    private final LinkTiming timing = new LinkTiming();

    @ParameterizedTest(name = "network {0} µs, follower {1} µs: {2} appends")
    @CsvSource({"100, 200, 1", "100, 50000, 1", "1000, 5000, 2", "10000, 2100, 6", "100000, 200, 16"})
    void aSlowDiskIsNotTakenForDistance(long networkMicros, long followerMicros, int appends) {
        for (int i = 0; i < 100; i++) {
            timing.add(i * MILLI, 1_000 * (networkMicros + followerMicros), 1_000 * followerMicros, true);
        }
        assertThat(timing.roundTripNanos()).isEqualTo(1_000 * networkMicros);
        assertThat(timing.mostAppends()).isEqualTo(appends);
    }

    @Test
    void aLongerRouteCountsAfterTwoPeriodsAndAShorterOneAtOnce() {
        timing.add(0, MILLI, 0, true);
        timing.add(LinkTiming.PERIOD_NANOS, 9 * MILLI, 0, true);
        assertThat(timing.roundTripNanos()).isEqualTo(MILLI);
        timing.add(2 * LinkTiming.PERIOD_NANOS, 10 * MILLI, 0, true);
        assertThat(timing.roundTripNanos()).isEqualTo(9 * MILLI);
        timing.add(2 * LinkTiming.PERIOD_NANOS + 1, 2 * MILLI, 0, true);
        assertThat(timing.roundTripNanos()).isEqualTo(2 * MILLI);
    }

    @Test
    void withoutSamplesOneAppendIsInFlight() {
        assertThat(timing.mostAppends()).isOne();
        timing.add(0, 2 * MILLI, 0, true);
        timing.forget();
        assertThat(timing.mostAppends()).isOne();
        timing.add(1, 10 * MILLI, 0, true);
        assertThat(timing.roundTripNanos()).isEqualTo(10 * MILLI);
    }

    @ParameterizedTest(name = "followers at {0} ms: {1} ms")
    @CsvSource({"'', 0", "7, 7", "30 2, 2", "30 2 9, 9", "30 2 9 1, 2", "? 4, 4", "? ? ? 4, 0"})
    void theNearestMajorityDecides(String followers, long millis) {
        RoundTrips roundTrips = new RoundTrips();
        for (String follower : followers.isEmpty() ? new String[0] : followers.split(" ")) {
            LinkTiming link = new LinkTiming();
            if (!follower.equals("?")) {
                link.add(0, Long.parseLong(follower) * MILLI, 0, true);
            }
            roundTrips.add(link);
        }
        assertThat(roundTrips.toMajorityNanos()).isEqualTo(millis * MILLI);
    }
}
