package org.ftqueue.statemachine.queue.state;

import java.util.Arrays;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.Groups;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;

/** What all queues hold together, kept while they change. */
public final class Totals {
    /** Each queue may have so many waiting items beyond the limit for all queues together. */
    public static final int OWN_WAITING = 64;

    private long items;

    /** No item is longer. No part of the state: it falls only when all queues are empty. */
    private int longestBytes;

    /** These five count what happened since {@link #countAnew}, and are no part of the state. */
    private long pushed;

    private long failedAttempts;
    private long uncountedReturns;
    private long evicted;
    private final long[] departed = new long[Departure.values().length];

    /** No part of the state either; only differences matter. */
    private long unsentBytes;

    // Of the groups of all queues. The state decides by them, so they must follow from it.
    private long waitingItems;
    private long referenceBytes;

    private long ownWaitingItems;

    /** Notes that one queue has another number of waiting items, and so many more bytes of references. */
    void addOfGroups(int waitingBefore, int waiting, long bytes) {
        waitingItems += (long) waiting - waitingBefore;
        ownWaitingItems += (long) Math.min(waiting, OWN_WAITING) - Math.min(waitingBefore, OWN_WAITING);
        referenceBytes += bytes;
    }

    /** As {@link #waitingItems}, but no queue counts with more than {@link #OWN_WAITING}. */
    public long ownWaitingItems() {
        return ownWaitingItems;
    }

    /** Returns the sum of {@link TrackedItems#waitingCount}. */
    public long waitingItems() {
        return waitingItems;
    }

    /** Returns the sum of {@link Groups#referenceBytes}. */
    public long referenceBytes() {
        return referenceBytes;
    }

    /** Counts the attributes of a delivered item whose reply has none. */
    public void countUnsent(long attributeBytes) {
        unsentBytes += attributeBytes;
    }

    public long unsentBytes() {
        return unsentBytes;
    }

    /** Adds the items of a queue from a snapshot. */
    void restore(long count, FreshList fresh, TrackedItemsView tracked) {
        items += count;
        fresh.forEachLength(this::noteLength);
        tracked.groups().parts().values().forEach(part -> noteLength(part.longestBytes()));
        for (Standing standing : Standing.values()) {
            tracked.from(standing, 0)
                    .forEachRemaining(item -> noteLength(item.body().length()));
        }
    }

    public void pushed(int count) {
        items += count;
        pushed += count;
    }

    /** To be called for each item that is added. */
    void noteLength(int bytes) {
        longestBytes = Math.max(longestBytes, bytes);
    }

    public int longestBytes() {
        return longestBytes;
    }

    void depart(Departure cause, long count) {
        items -= count;
        longestBytes = items == 0 ? 0 : longestBytes;
        departed[cause.ordinal()] += count;
    }

    /** Returns how many items have left their queues for this cause. */
    public long departed(Departure cause) {
        return departed[cause.ordinal()];
    }

    void attemptFailed() {
        failedAttempts++;
    }

    /** Counts an item that was given back without using up a delivery. */
    public void returnedUncounted() {
        uncountedReturns++;
    }

    public long uncountedReturns() {
        return uncountedReturns;
    }

    void evicted(long count) {
        evicted += count;
    }

    /** Returns the outcomes in all queues since {@link #countAnew}, at any level, with this number of done items. */
    public QueueOutcomes outcomes(long done) {
        long dropped = Arrays.stream(Departure.values())
                .filter(Departure::countsAsDropped)
                .mapToLong(this::departed)
                .sum();
        return new QueueOutcomes(
                departed(Departure.ACKNOWLEDGED),
                failedAttempts,
                departed(Departure.DEAD_LETTERED),
                dropped,
                done,
                evicted,
                departed(Departure.CANCELLED));
    }

    public void countAnew() {
        failedAttempts = 0;
        uncountedReturns = 0;
        evicted = 0;
        pushed = 0;
        Arrays.fill(departed, 0);
    }

    /** Items pushed to any queue, also to one that is gone. */
    public long pushed() {
        return pushed;
    }

    /** Items popped, acknowledged or moved away. */
    public long popped() {
        return Arrays.stream(Departure.values())
                .filter(Departure::countsAsPopped)
                .mapToLong(this::departed)
                .sum();
    }

    public long items() {
        return items;
    }

    void set(Totals other) {
        items = other.items;
        waitingItems = other.waitingItems;
        ownWaitingItems = other.ownWaitingItems;
        referenceBytes = other.referenceBytes;
        longestBytes = other.longestBytes;
        pushed = other.pushed;
        failedAttempts = other.failedAttempts;
        uncountedReturns = other.uncountedReturns;
        evicted = other.evicted;
        System.arraycopy(other.departed, 0, departed, 0, departed.length);
    }

    /** Nothing is held any more; what happened has happened. */
    void clear() {
        items = 0;
        longestBytes = 0;
        waitingItems = 0;
        ownWaitingItems = 0;
        referenceBytes = 0;
    }
}
