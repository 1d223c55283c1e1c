package org.ftqueue.shell.command.work;

import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;

/**
 * Names the queue of an item, also for a cluster below level 3, which tells only its id.
 *
 * @param byId the worker's queues when it started
 */
record QueueLabels(Map<Integer, Label> byId) {

    /** Returns the label; empty below level 3 for one of several queues that was destroyed and created again. */
    Optional<Label> of(WorkItem item) {
        return item.queue() instanceof QueueRef.ByLabel named
                ? Optional.of(named.label())
                : Optional.ofNullable(byId.get(item.lease().queueId()));
    }
}
