package org.ftqueue.statemachine.queue;

/** What all queues hold together, kept while they change. */
final class Totals {
    /** What an item costs beside its bytes while it is leased or delayed: two places in trees, and the record itself. */
    private static final long TRACKED_BYTES = 200;

    private long items;
    private long bytes;
    private long tracked;

    /** These two count what happened since {@link #countAnew}, and are no part of the state. */
    private long pushed;

    private long popped;

    void add(long addedItems, long addedBytes, long addedTracked) {
        items += addedItems;
        bytes += addedBytes;
        tracked += addedTracked;
    }

    void pushed(int count, long itemBytes) {
        add(count, itemBytes, 0);
        pushed += count;
    }

    void popped(long itemBytes, int wasTracked) {
        add(-1, -itemBytes, -wasTracked);
        popped++;
    }

    void countAnew() {
        pushed = 0;
        popped = 0;
    }

    /** Items pushed to any queue, also to one that is gone. */
    long pushed() {
        return pushed;
    }

    /** Items popped, acknowledged or moved away. */
    long popped() {
        return popped;
    }

    long items() {
        return items;
    }

    /** About the memory that they take. */
    long heldBytes() {
        return bytes + tracked * TRACKED_BYTES;
    }

    Totals copy() {
        Totals copy = new Totals();
        copy.set(this);
        return copy;
    }

    void set(Totals other) {
        items = other.items;
        bytes = other.bytes;
        tracked = other.tracked;
        pushed = other.pushed;
        popped = other.popped;
    }

    /** Nothing is held any more; what happened has happened. */
    void clear() {
        items = 0;
        bytes = 0;
        tracked = 0;
    }
}
