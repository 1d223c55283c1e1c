package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * The times that this node puts into its entries: replicated time, and its time of day once every replica can read that. Replicas take
 * a step of the time of day for an outage. So if the clock is set while this node leads, one entry has no time of day, which ends
 * their measurement. For the thread that builds entries.
 */
final class EntryTimes implements EntryBatcher.Times {
    /** A smaller step is an error of measuring. */
    private static final long SMALLEST_STEP_MILLIS = 50;

    private final EntryClock stamps;
    private final ReplicatedStateMachine state;
    private final Clock clock;

    /** The term of the last entry, if that had a time of day; otherwise -1. */
    private long measuredTerm = -1;

    // The bounds of the time of day less the monotonic clock, at the last reading.
    private long lowestBaseMillis;
    private long highestBaseMillis;

    private boolean clockWasSet;

    EntryTimes(EntryClock stamps, ReplicatedStateMachine state, Clock clock) {
        this.stamps = stamps;
        this.state = state;
        this.clock = clock;
    }

    @Override
    public long stampNanos() {
        return stamps.next();
    }

    @Override
    public long dayMillis() {
        if (!state.takesTimeOfDay()) {
            return 0;
        }
        // The process can pause between two readings.
        long beforeMillis = monotonicMillis();
        long dayMillis = Math.max(0, clock.timeOfDayMillis());
        long lowest = dayMillis - monotonicMillis();
        long highest = dayMillis - beforeMillis;
        boolean stepped = lowest - highestBaseMillis >= SMALLEST_STEP_MILLIS
                || lowestBaseMillis - highest >= SMALLEST_STEP_MILLIS;
        lowestBaseMillis = lowest;
        highestBaseMillis = highest;
        clockWasSet = (clockWasSet || stepped) && measuredTerm == stamps.term() && state.countsOutages();
        return clockWasSet ? 0 : dayMillis;
    }

    @Override
    public boolean clockWasSet() {
        return clockWasSet;
    }

    @Override
    public void submitted(long dayMillis) {
        measuredTerm = dayMillis == 0 ? -1 : stamps.term();
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }
}
