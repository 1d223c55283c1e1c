package org.ftqueue.statemachine.queue.items;

/** Says whether a tracked item can be delivered. */
public enum Standing {
    /** It is ready. If it has a group, it is the first of that, and none of that is leased. */
    DELIVERABLE,
    /** It is ready, and waits for its group. In a fair queue all ready items stand so, and {@link Turns} chooses among them. */
    HELD_BACK,
    /** It is leased or delayed. */
    UNREADY
}
