package org.ftqueue.statemachine.queue.state;

/** Why an item leaves its queue. */
public enum Departure {
    /** Its worker has finished it. */
    ACKNOWLEDGED(true),
    /** It was delivered without a lease: by a pop, or by a take whose lease is 0. */
    POPPED(true),
    /** A move or an SQS move task brought it to another queue. */
    MOVED(true),
    /** It went to the dead-letter queue: it was rejected, was delivered too often, or expired. */
    DEAD_LETTERED(true),
    /** It was a dead letter, and a retry returned it to the queue that it came from. */
    RETRIED(true),
    /** It was deleted by its id. */
    DELETED(false),
    /** It was cancelled by its id. */
    CANCELLED(false),
    /** It was dropped at the end of its time to live, or of its queue's SQS retention period. */
    EXPIRED(false),
    /** No node had its chunk, and {@code skip-lost} deleted it. */
    LOST(false),
    /** Its queue was purged. */
    PURGED(false),
    /** Its queue was destroyed. */
    DESTROYED(false);

    private final boolean countsAsPopped;

    Departure(boolean countsAsPopped) {
        this.countsAsPopped = countsAsPopped;
    }

    /** Returns whether the figure {@code popped} includes the item: it went to a consumer or to another queue. */
    boolean countsAsPopped() {
        return countsAsPopped;
    }

    /** Returns whether the figure {@code dropped} includes the item: it is gone unprocessed, and nobody chose to delete it. */
    public boolean countsAsDropped() {
        return this == EXPIRED || this == LOST;
    }
}
