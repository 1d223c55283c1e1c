package org.ftqueue.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionHints;

/**
 * Limits how long results wait for space in a group. A full queue may stop a worker, since no job could finish; a full group must not,
 * since the jobs of other tenants could.
 *
 * <p>A tenant that is known to be full does not wait at all while jobs of others succeed. Alone it does, or the worker would run its whole
 * backlog in vain at full speed. Confined to the client's thread.
 */
final class FullGroups {

    private static final long SHORTEST_WAIT_MILLIS = 1_500;

    /** A long job is expensive to repeat, so its results wait for its run time divided by this. */
    private static final int RUN_TIME_DIVISOR = 10;

    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(10);

    private static final int MOST_REMEMBERED = 1_000;

    /** By the group of a job that went back, the {@link #successes} at that time. */
    private final Map<Optional<Label>, Long> known = new LinkedHashMap<>();

    private long successes;

    /** Notes that a job of this group was acknowledged. */
    void succeeded(Optional<Label> group) {
        successes++;
        known.remove(group);
    }

    /** Returns whether a job of this group must go back, after its results have waited and its handler has run for so long. */
    boolean endsTheWait(Optional<Label> group, Outcome.Rejected refusal, long waitedMillis, long runMillis) {
        if (!(refusal.detail().orElse(null) instanceof RejectionDetail.GroupFull)
                && !RejectionHints.blamesAGroup(refusal)) {
            return false;
        }
        long waitMillis = Math.max(SHORTEST_WAIT_MILLIS, runMillis / RUN_TIME_DIVISOR);
        boolean yields = waitMillis == SHORTEST_WAIT_MILLIS && known.getOrDefault(group, successes) < successes;
        if (!yields && waitedMillis < waitMillis) {
            return false;
        }
        known.put(group, successes);
        if (known.size() > MOST_REMEMBERED) {
            known.remove(known.keySet().iterator().next());
        }
        return true;
    }

    /** Returns its least delay. That doubles whatever the backoff is, or a few such items would keep all later ones from their turn. */
    static Duration delayOf(WorkItem item) {
        Duration doubled = FIRST_DELAY.multipliedBy(1L << Math.min(item.uncountedDeliveries(), Integer.SIZE));
        return doubled.compareTo(LONGEST_DELAY) < 0 ? doubled : LONGEST_DELAY;
    }
}
