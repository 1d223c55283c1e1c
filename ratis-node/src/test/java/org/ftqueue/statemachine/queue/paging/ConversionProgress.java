package org.ftqueue.statemachine.queue.paging;

import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Tells the model how far a machine has converted a queue, which depends on the leader's loads. */
public final class ConversionProgress {

    private ConversionProgress() {}

    public static Unconverted of(Backlog backlog, int queueId) {
        QueueView queue = ((BacklogView) backlog.view()).queues().get(queueId);
        return queue == null ? Unconverted.NONE : queue.tracked().unconverted();
    }
}
