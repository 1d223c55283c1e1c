package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ReuseCheckTest {
    private final Queue<Runnable> probes = new ArrayDeque<>();
    private Duration now = Duration.ZERO;
    private boolean passes;
    private final ReuseCheck check =
            new ReuseCheck(() -> passes, probes::add, Duration.ofMillis(100), () -> now.toNanos());

    private boolean twoJobsInARow() {
        check.answered();
        return check.allowsReuse();
    }

    @Test
    void jobsThatAreFarApartCauseNoProbe() {
        assertThat(check.allowsReuse()).isFalse();
        check.answered();
        now = now.plusMillis(100);

        assertThat(check.allowsReuse()).isFalse();
        assertThat(probes).isEmpty();
    }

    @Test
    void oneProbeAllowsReuseUntilADoubtAndTheNextFollowsAfterASecond() {
        passes = true;
        assertThat(twoJobsInARow()).isFalse();
        assertThat(twoJobsInARow()).isFalse();
        probes.remove().run();
        assertThat(twoJobsInARow()).isTrue();

        check.doubt();
        assertThat(twoJobsInARow()).isFalse();
        assertThat(probes).isEmpty();
        now = now.plusSeconds(1);
        assertThat(twoJobsInARow()).isFalse();
        probes.remove().run();
        assertThat(twoJobsInARow()).isTrue();
    }

    @Test
    void thePauseAfterAFailedProbeDoublesUpToTenMinutes() {
        List<Long> seconds = new ArrayList<>();
        for (; now.toMinutes() < 40; now = now.plusSeconds(1)) {
            assertThat(twoJobsInARow()).isFalse();
            if (!probes.isEmpty()) {
                probes.remove().run();
                seconds.add(now.toSeconds());
            }
        }

        assertThat(seconds).containsExactly(0L, 2L, 6L, 14L, 30L, 62L, 126L, 254L, 510L, 1_022L, 1_622L, 2_222L);
    }
}
