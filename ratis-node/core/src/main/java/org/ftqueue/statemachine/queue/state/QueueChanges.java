package org.ftqueue.statemachine.queue.state;

/** Hears of changes that a client of this node may wait for. Not part of the state; must not touch it. */
public interface QueueChanges {
    /** The queue has changed and has ready items, so it may deliver more than before. */
    void itemsArrived(int queueId);

    void queueDestroyed(int queueId);
}
