package org.ftqueue.statemachine.queue;

/** What all queues hold together, kept while they change. */
final class Totals {
    private long items;

    /** These two count what happened since {@link #countAnew}, and are no part of the state. */
    private long pushed;

    private long popped;

    void add(long addedItems) {
        items += addedItems;
    }

    void pushed(int count) {
        items += count;
        pushed += count;
    }

    void poppedOne() {
        items--;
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

    Totals copy() {
        Totals copy = new Totals();
        copy.set(this);
        return copy;
    }

    void set(Totals other) {
        items = other.items;
        pushed = other.pushed;
        popped = other.popped;
    }

    /** Nothing is held any more; what happened has happened. */
    void clear() {
        items = 0;
    }
}
