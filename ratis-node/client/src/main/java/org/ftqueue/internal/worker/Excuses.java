package org.ftqueue.internal.worker;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.WorkItem;

/**
 * Decides whether a failure that may be the worker's uses up a delivery. It does once the worker has finished a job that it took
 * after the item's first excused failure: then the worker works, and the item is the cause. An earlier job proves nothing, since the
 * worker may have broken after it. A worker that has never finished a job excuses everything, so a broken deployment makes no dead letters.
 *
 * <p>An excuse by another worker, or before a restart, is known from the times in the item's record. Confined to the client's thread.
 */
final class Excuses {
    /** After so many uncounted deliveries, any job that the worker has finished is proof enough. */
    static final int MOST_FOR_AN_ITEM = 10;

    private static final int MOST_REMEMBERED = 1_000;

    private static final long NO_TAKE = -1;

    /** For each item, the number of the newest take when it first failed so; 0 if that was elsewhere. The longest ago is first. */
    private final Map<ItemId, Long> firstExcused = new LinkedHashMap<>();

    /** The newest take of which a job was finished, as its number and by the cluster's clock. */
    private long lastSuccess = NO_TAKE;

    private Instant lastSuccessAt = Instant.MIN;

    /**
     * Notes that the cluster has accepted the acknowledgement of this item.
     *
     * @param take the number of the worker's take that delivered it, from 1
     */
    void succeeded(WorkItem item, long take) {
        lastSuccess = Math.max(lastSuccess, take);
        lastSuccessAt = item.takenAt().filter(lastSuccessAt::isBefore).orElse(lastSuccessAt);
        firstExcused.remove(item.id());
    }

    /**
     * Notes a failure; returns false if it must use up a delivery.
     *
     * @param newestTake the number of the worker's last take so far
     */
    boolean excuse(WorkItem item, RemoteWork.Blame blame, long newestTake) {
        return switch (blame) {
            case JOB -> false;
            case UNCLEAR -> excuse(item, newestTake);
            case APPLICATION -> hasExcusesLeft(item);
            case NOBODY -> true;
        };
    }

    private boolean excuse(WorkItem item, long newestTake) {
        Optional<Long> earlier = Optional.ofNullable(firstExcused.remove(item.id()));
        if (inRecord(item).filter(failed -> !lastSuccessAt.isBefore(failed)).isPresent()) {
            earlier = Optional.of(0L);
        }
        firstExcused.put(item.id(), earlier.orElse(newestTake));
        if (firstExcused.size() > MOST_REMEMBERED) {
            firstExcused.remove(firstExcused.keySet().iterator().next());
        }
        return earlier.map(first -> lastSuccess <= first).orElse(true) && hasExcusesLeft(item);
    }

    /** Returns whether a failure that is known to be the worker's still uses up no delivery. */
    private boolean hasExcusesLeft(WorkItem item) {
        return lastSuccess == NO_TAKE || item.uncountedDeliveries() < MOST_FOR_AN_ITEM;
    }

    /** Returns when the item last failed, if any of its deliveries was uncounted. */
    private static Optional<Instant> inRecord(WorkItem item) {
        return item.failure().filter(failure -> item.uncountedDeliveries() > 0).flatMap(QueuedItem.Failure::at);
    }
}
