package org.ftqueue.lab.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.internal.env.Randomness;
import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private static final long SECOND = RunSettings.SECOND;

    /** 1/7 of a second is no whole number of nanoseconds: after a year no tick is missing. */
    @Test
    void ticksDoNotDrift() {
        TickSchedule schedule = new TickSchedule(7, 5);
        long year = 365L * 24 * 3600;
        assertThat(schedule.nanosOf(7 * year)).isEqualTo(year * SECOND + 5);
        assertThat(schedule.nanosOf(1)).isEqualTo(SECOND / 7 + 5);
    }

    @Test
    void theLatestTickIsTheOneWhoseTimeHasCome() {
        for (int rate : new int[] {1, 3, 7, 120, 999_999}) {
            TickSchedule schedule = TickSchedule.draw(rate, Randomness.seeded(rate));
            assertThat(schedule.latestAt(schedule.phaseNanos() - 1)).isEqualTo(-1);
            for (long tick : new long[] {0, 1, 2, 6, 7, 8, 1_000, 3_000_000_000L}) {
                long nanos = schedule.nanosOf(tick);
                assertThat(schedule.latestAt(nanos))
                        .as("rate %d, tick %d", rate, tick)
                        .isEqualTo(tick);
                assertThat(schedule.latestAt(nanos - 1)).isEqualTo(tick - 1);
            }
        }
    }

    @Test
    void phasesAreOfTheFirstPeriod() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(TickSchedule.draw(6, Randomness.seeded(seed)).phaseNanos())
                    .isBetween(0L, SECOND / 6);
        }
    }
}
