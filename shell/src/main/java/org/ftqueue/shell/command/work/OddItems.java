package org.ftqueue.shell.command.work;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.api.ItemId;

/**
 * Finds the items that are themselves the cause of what looks like a fault of the worker, such as the only one that needs a missing
 * converter. The evidence: it happened twice for the item, and the program succeeded for another one
 * in between. Thread-safe.
 */
final class OddItems {
    private static final int MOST_REMEMBERED = 1_000;

    /** For each item, how many runs had begun when it last failed so. The longest ago is first. */
    private final Map<ItemId, Long> failedAfter = new LinkedHashMap<>();

    private long runs;
    private long lastSuccess;

    /** Returns the number of a run that begins. */
    synchronized long begin() {
        return ++runs;
    }

    /** Notes that the run with this number exited with code 0. */
    synchronized void succeeded(long run) {
        lastSuccess = Math.max(lastSuccess, run);
    }

    /** Notes that a run for this item failed as if the worker were at fault; returns whether the item is the cause. */
    synchronized boolean blames(ItemId item) {
        Long before = failedAfter.remove(item);
        failedAfter.put(item, runs);
        if (failedAfter.size() > MOST_REMEMBERED) {
            failedAfter.remove(failedAfter.keySet().iterator().next());
        }
        return before != null && lastSuccess > before;
    }
}
