package org.ftqueue.ordering.leader;

import org.ftqueue.env.Clock;
import org.ftqueue.ordering.ReplicatedStateMachine;

/** The times that this node puts into its entries: replicated time, and its time of day once every replica can read that. */
record EntryTimes(EntryClock stamps, ReplicatedStateMachine state, Clock clock) implements EntryBatcher.Times {

    @Override
    public long stampNanos() {
        return stamps.next();
    }

    @Override
    public long dayMillis() {
        return state.takesTimeOfDay() ? Math.max(0, clock.timeOfDayMillis()) : 0;
    }
}
