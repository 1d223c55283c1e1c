package org.ftqueue.statemachine.queue.state;

/** Keeps the next item of each queue known, within limits on the work of one command. {@link Bookkeeping} makes all these calls. */
public interface NextItemSearch {
    /** Begins a command, or the passing of time with which an entry begins. */
    void renewSteps();

    /** Searches in a queue that was written. */
    void update(Queue queue);

    /** Begins the entry of this replicated time, and marks the queues as written whose search can go on. */
    void resumeSearches(long stampNanos);

    /** Returns whether an entry would carry a search on. */
    boolean needsEntry();

    /** Remembers the queue if its search is not finished. */
    void note(QueueView queue);

    /** Forgets all queues. */
    void clear();
}
