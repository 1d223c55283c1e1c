package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.FollowingModel.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.QueueOutcomes;

/**
 * The done items of a {@link ModelQueue}, the oldest first. The machine removes them by whole chunks, of which the model knows nothing.
 * So after an expiry or an eviction, the model only knows which items may be gone, until the machine says how many it has.
 */
final class ModelDone {
    /** So long after the time of the newest item is over, none may be stored. */
    private static final long GRACE_MILLIS = 2_000;

    private final List<Done> items = new ArrayList<>();

    /** The items before this index have been kept for their time. A longer time may show them again. */
    private int expired;

    /** The items before this index may have been evicted. */
    private int evictable;

    private long leastEvicted;
    private long mostEvicted;

    /** An item that no longer changes, with the replicated time and the time of day of its acknowledgement. */
    record Done(ModelItem item, long stampMillis, long dayMillis, Optional<byte[]> result) {
        long bytes() {
            return item.bytes() + resultBytes();
        }

        int resultBytes() {
            return result.map(bytes -> bytes.length).orElse(0);
        }
    }

    void add(Done done) {
        items.add(done);
    }

    /** Counts an item for whose result there was no space. */
    void countUnkept() {
        leastEvicted++;
        mostEvicted++;
    }

    /** Must be called when time has passed, or the queue's setting has changed. */
    void expire(long keepMillis, long nowMillis) {
        while (expired < items.size()
                && (keepMillis == 0 || items.get(expired).stampMillis() + keepMillis < nowMillis)) {
            expired++;
        }
        if (keepMillis == 0) {
            removeOldest(items.size());
        }
    }

    void timePasses(long keepMillis, long nowMillis) {
        expire(keepMillis, nowMillis);
        if (!items.isEmpty() && items.get(items.size() - 1).stampMillis() + keepMillis + GRACE_MILLIS < nowMillis) {
            removeOldest(items.size());
        }
    }

    void evict(long keptBytes) {
        evictable = items.size();
        mostEvicted += items.size();
        int gone = 0;
        for (long bytes = bytes(); bytes > keptBytes; gone++) {
            bytes -= items.get(gone).bytes();
        }
        removeOldest(gone);
    }

    private void removeOldest(int count) {
        items.subList(0, count).clear();
        leastEvicted += Math.max(0, count - expired);
        expired = Math.max(0, expired - count);
        evictable = Math.max(0, evictable - count);
    }

    /** Checks the machine's counts, and takes them over. */
    void machineShowed(QueueOutcomes shown) {
        int gone = items.size() - (int) shown.done();
        require(
                gone >= 0 && gone <= Math.max(expired, evictable),
                shown,
                "should have " + items.size() + " done items");
        removeOldest(gone);
        require(
                shown.doneEvicted() >= leastEvicted && shown.doneEvicted() <= mostEvicted,
                shown,
                "should have " + leastEvicted + " to " + mostEvicted + " evicted items");
        evictable = 0;
        leastEvicted = shown.doneEvicted();
        mostEvicted = shown.doneEvicted();
    }

    /** Returns the items that were acknowledged at this replicated time or later. */
    Stream<Done> since(long millis) {
        return items.stream().filter(done -> done.stampMillis() >= millis);
    }

    boolean mayBeGone(Done done) {
        return items.indexOf(done) < Math.max(expired, evictable);
    }

    private long bytes() {
        return items.stream().mapToLong(Done::bytes).sum();
    }

    /** Is exact after {@link #machineShowed}. */
    boolean isEmpty() {
        return items.isEmpty();
    }

    ModelDone copy() {
        ModelDone copy = new ModelDone();
        copy.items.addAll(items);
        copy.expired = expired;
        copy.evictable = evictable;
        copy.leastEvicted = leastEvicted;
        copy.mostEvicted = mostEvicted;
        return copy;
    }
}
