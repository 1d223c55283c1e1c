package org.ftqueue.statemachine.queue.state;

import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;

/**
 * Hears of ends that a client of this node may wait for. No part of the state, and must not touch it. It is called by the thread that
 * applies entries, in the middle of a command, and also for a transaction that is then undone.
 */
public interface EndWatcher {
    /** Of a node at which nobody waits. */
    EndWatcher NONE = new EndWatcher() {};

    /** Returns whether {@link #itemLeft} is to be called at all. It is asked for each item, and must be fast. */
    default boolean watchesItems() {
        return false;
    }

    /** Says that an item has left a queue, for whichever cause. */
    default void itemLeft(int queueId, ItemId id) {}

    /** Says that items whose ids are not known have left a queue, or that it was destroyed. */
    default void itemsLeft(int queueId) {}

    /** Says that a batch has become blocked or finished, or was removed. */
    default void batchEnded(Label name) {}
}
