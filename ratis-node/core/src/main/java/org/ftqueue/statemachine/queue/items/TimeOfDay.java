package org.ftqueue.statemachine.queue.items;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.machine.LevelRule;

/**
 * The cluster's time of day, which the leader puts into each entry from level 3 on. It does not go back when the next leader's clock is
 * a little behind, but stands still. It does follow a clock that is far behind: otherwise one leader with a clock that is years ahead
 * would stop it for years.
 */
public final class TimeOfDay {
    /** Stands for a time that is not known. */
    public static final long UNKNOWN = 0;

    /** The longest that it stands still. Meanwhile, what is pushed for a time of day is due that much too early. */
    private static final long CORRECTION_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private static final long LEVEL_3_CORRECTION_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** The year 2200, so that times of day fit a long in nanoseconds. */
    static final long LAST_MILLIS = 7_258_118_400_000L;

    private long millis = UNKNOWN;

    /** Takes the time of an entry, in milliseconds since 1970; does nothing if that is {@link #UNKNOWN}. */
    public void follow(long entryMillis, Level level) {
        long correction =
                LevelRule.TIME_OF_DAY_CORRECTED_SOONER.appliesAt(level) ? CORRECTION_MILLIS : LEVEL_3_CORRECTION_MILLIS;
        if (entryMillis > UNKNOWN && (entryMillis > millis || entryMillis < millis - correction)) {
            millis = Math.min(entryMillis, LAST_MILLIS);
        }
    }

    /** Returns milliseconds since 1970, or {@link #UNKNOWN}. */
    public long millis() {
        return millis;
    }

    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    public void restore(long storedMillis) {
        millis = storedMillis;
    }
}
