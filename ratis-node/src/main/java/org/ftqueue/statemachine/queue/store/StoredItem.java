package org.ftqueue.statemachine.queue.store;

import java.util.Comparator;

/**
 * The record of an item that was delayed or delivered, and is still in its queue. Other items are in a {@link BodyList}, and their
 * records follow from their places in it.
 *
 * @param number       its place among the items of the queue
 * @param body         a {@linkplain Body#retained retained} one
 * @param deliveries   how many times it was delivered
 * @param leaseHolds   whether the worker that got it last may still settle it
 * @param readyAtNanos replicated time at which it is or was ready
 */
public record StoredItem(long number, Body body, int deliveries, boolean leaseHolds, long readyAtNanos) {
    /** The order in which items become ready. */
    public static final Comparator<StoredItem> BY_TIME =
            Comparator.comparingLong(StoredItem::readyAtNanos).thenComparingLong(StoredItem::number);

    /** Returns it as delivered once more, with a lease until this replicated time. */
    public StoredItem leasedUntil(long nanos) {
        return new StoredItem(number, body, deliveries + 1, true, nanos);
    }

    /** Returns it with the same lease until this replicated time. */
    public StoredItem extendedUntil(long nanos) {
        return new StoredItem(number, body, deliveries, true, nanos);
    }

    /** Returns it without a lease, and ready at this replicated time. */
    public StoredItem releasedUntil(long nanos) {
        return new StoredItem(number, body, deliveries, false, nanos);
    }
}
