package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProbeTimesTest {
    private long nowNanos;
    private final ProbeTimes times = new ProbeTimes(() -> nowNanos);

    /** Lets a probe fail, and returns the milliseconds until the next one. */
    private long failProbe(boolean with429, Optional<Duration> retryAfter) {
        times.probeBegins(true);
        if (with429) {
            times.rateLimited();
        }
        times.probeFailed(retryAfter);
        long pauseNanos = times.nanosUntilDue(true);
        nowNanos += pauseNanos;
        return TimeUnit.NANOSECONDS.toMillis(pauseNanos);
    }

    private LongStream pauses(boolean with429) {
        return LongStream.generate(() -> failProbe(with429, Optional.empty())).limit(8);
    }

    /** Returns the seconds at which probes are sent, while a job is refused every 10 ms. */
    private List<Long> probesWithin(int seconds, boolean othersAreAnswered) {
        List<Long> probes = new ArrayList<>();
        for (int refusal = 0; refusal < 100 * seconds; refusal++) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(10);
            times.rateLimited();
            if (othersAreAnswered) {
                times.jobAnswered();
            }
            if (times.nanosUntilDue(false) <= 0) {
                times.probeBegins(false);
                probes.add(TimeUnit.NANOSECONDS.toSeconds(nowNanos));
            }
        }
        return probes;
    }

    @Test
    void refusedJobsCauseOneProbeASecondAndEverFewerWhileNoJobIsAnswered() {
        assertThat(probesWithin(20, false)).containsExactly(1L, 3L, 7L, 15L);
        assertThat(probesWithin(3, true)).containsExactly(20L, 21L, 22L);
        times.probeBegins(false);
        assertThat(times.nanosUntilDue(false)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void pausesDoubleUntilAJobIsAnsweredAndLastASecondAfterA429() {
        assertThat(pauses(false)).containsExactly(100L, 200L, 400L, 800L, 1_600L, 3_200L, 5_000L, 5_000L);
        times.jobAnswered();
        assertThat(pauses(true)).containsExactly(1_000L, 1_000L, 1_000L, 1_000L, 1_600L, 3_200L, 5_000L, 5_000L);
    }

    @Test
    void theRetryAfterOfAProbeExtendsThePauseUpToAMinute() {
        assertThat(failProbe(true, Optional.of(Duration.ofSeconds(20)))).isEqualTo(20_000);
        assertThat(failProbe(true, Optional.of(Duration.ofHours(1)))).isEqualTo(60_000);
    }
}
