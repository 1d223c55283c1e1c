package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import org.ftqueue.api.LargestQueues;
import org.ftqueue.api.QueueSpace;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Finds the queues that hold most space. Passes over all queues, and over no items. */
public final class SpaceRanking {
    private static final int MOST = 5;

    private SpaceRanking() {}

    /** Ranks frozen queues with their done items, on any thread. */
    public static LargestQueues of(NavigableMap<Integer, QueueView> queues) {
        Largest byHeap = new Largest(QueueSpace::heapBytes);
        Largest byDisk = new Largest(QueueSpace::diskBytes);
        for (QueueView queue : queues.tailMap(0).values()) {
            QueueView done = queues.get(-queue.id());
            QueueSpace space = new QueueSpace(
                    queue.label(),
                    queue.heldBytes() + (done == null ? 0 : done.heldBytes()),
                    queue.diskBytes() + (done == null ? 0 : done.diskBytes()));
            byHeap.offer(space);
            byDisk.offer(space);
        }
        return new LargestQueues(byHeap.toList(), byDisk.toList());
    }

    private static final class Largest {
        private final Comparator<QueueSpace> order;
        private final PriorityQueue<QueueSpace> kept;

        Largest(ToLongFunction<QueueSpace> bytes) {
            order = Comparator.comparingLong(bytes).thenComparing(QueueSpace::label, Comparator.reverseOrder());
            kept = new PriorityQueue<>(order);
        }

        void offer(QueueSpace queue) {
            kept.add(queue);
            if (kept.size() > MOST) {
                kept.remove();
            }
        }

        List<QueueSpace> toList() {
            return kept.stream().sorted(order.reversed()).toList();
        }
    }
}
