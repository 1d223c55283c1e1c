package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The queues that hold items of other queues, so that a search for a moved item need not pass over all queues. No part of the state: it
 * may list further queues, in which a search finds nothing. For the thread that applies entries.
 */
final class MoveTargets {
    /** An entry and its key. Counted for every queue, since replicas with equal states may list different ones. */
    static final long BYTES_OF_A_QUEUE = 56;

    private final TreeSet<Integer> ids = new TreeSet<>();

    /** Must be called when an item is moved to this queue. */
    void add(int queueId) {
        if (queueId > 0) {
            ids.add(queueId);
        }
    }

    /** Must be called for a queue that was read from a snapshot. */
    void restore(QueueView queue) {
        if (holdsMoved(queue)) {
            add(queue.id());
        }
    }

    /** Must be called when a queue is destroyed. */
    void remove(int queueId) {
        ids.remove(queueId);
    }

    /** Returns them in the order of their ids, and forgets those without moved items. Must not be called in a transaction. */
    List<QueueView> in(IntFunction<@Nullable QueueView> queues) {
        List<QueueView> targets = new ArrayList<>();
        for (Iterator<Integer> each = ids.iterator(); each.hasNext(); ) {
            QueueView queue = queues.apply(each.next());
            if (queue != null && holdsMoved(queue)) {
                targets.add(queue);
            } else {
                each.remove();
            }
        }
        return targets;
    }

    private static boolean holdsMoved(QueueView queue) {
        return queue.tracked().hasMoved()
                || queue.fresh().hasMoved()
                || queue.parts().anyMatch(part -> !part.moved().isEmpty());
    }
}
