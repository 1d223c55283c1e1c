package org.ftqueue.ordering.leader.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.space.Reserve;
import org.junit.jupiter.api.Test;

class LeaseWindowsTest {
    private static final long RESERVE_BYTES = 160 << 10;

    private long seconds;
    private long usedBytes;
    private final LeaseWindows windows = new LeaseWindows(() -> TimeUnit.SECONDS.toNanos(seconds));

    private long free(long unacknowledged) {
        return windows.freeLeases(
                new Claim(Claim.Purpose.FIRST_LEASES, 1, 0, 0, unacknowledged, 1),
                new Reserve(Reserve.Resource.DISK, usedBytes, RESERVE_BYTES, ""));
    }

    @Test
    void acknowledgementsReturnLeasesAndTimeAddsOneASecond() {
        assertThat(free(500)).isEqualTo(10);
        assertThat(free(510)).isZero();
        assertThat(free(506)).isEqualTo(4);
        seconds = 3;
        assertThat(free(510)).isEqualTo(3);
        seconds = 1_000;
        assertThat(free(510)).isEqualTo(10);
    }

    @Test
    void aLargeTakeClosesTheWindowForAMinute() {
        free(0);
        seconds = 60;
        assertThat(free(10_000)).isZero();
        seconds = 61;
        assertThat(free(10_000)).isOne();
    }

    @Test
    void timeAddsNothingOnceTheReserveIsUsedUp() {
        free(0);
        usedBytes = RESERVE_BYTES;
        seconds = 1_000;
        assertThat(free(10)).isZero();
    }
}
