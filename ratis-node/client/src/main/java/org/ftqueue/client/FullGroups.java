package org.ftqueue.client;

import java.time.Duration;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionHints;

/**
 * Limits how long results wait for space in a group. A full queue may stop a worker, since no job could finish; a full group must not,
 * since the jobs of other tenants could. Thread-safe.
 */
final class FullGroups {

    private static final long SHORTEST_WAIT_MILLIS = 1_500;

    /** A long job is expensive to repeat, so its results wait for its run time divided by this. */
    private static final int RUN_TIME_DIVISOR = 10;

    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(10);

    private FullGroups() {}

    /** Returns whether the item must go back, after its results have waited and its handler has run for so long. */
    static boolean endsTheWait(Outcome.Rejected refusal, long waitedMillis, long runMillis) {
        return (refusal.detail().orElse(null) instanceof RejectionDetail.GroupFull
                        || RejectionHints.blamesAGroup(refusal))
                && waitedMillis >= Math.max(SHORTEST_WAIT_MILLIS, runMillis / RUN_TIME_DIVISOR);
    }

    /** Returns its least delay. That doubles whatever the backoff is, or a few such items would keep all later ones from their turn. */
    static Duration delayOf(WorkItem item) {
        Duration doubled = FIRST_DELAY.multipliedBy(1L << Math.min(item.uncountedDeliveries(), Integer.SIZE));
        return doubled.compareTo(LONGEST_DELAY) < 0 ? doubled : LONGEST_DELAY;
    }
}
