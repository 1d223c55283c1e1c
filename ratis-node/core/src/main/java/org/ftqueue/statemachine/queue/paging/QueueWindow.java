package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.QueueView;

/**
 * The frozen queues that one plan passes over; see {@link Backlog.View#window}.
 *
 * @param nextId where the next window begins; {@link Backlog#FIRST_WINDOW} after the last
 * @param count  of the windows in one pass over all queues
 */
record QueueWindow(Collection<QueueView> queues, int nextId, int count) {
    /** A busy queue that takes so much heap does not wait for its window. */
    private static final long LARGE_BYTES = 64 << 10;

    /** Returns one window with all these queues, however many they are. */
    static QueueWindow all(NavigableMap<Integer, QueueView> all) {
        return new QueueWindow(all.values(), Backlog.FIRST_WINDOW, 1);
    }

    /** Returns the window from this id on, with the large ones of the recently written queues. */
    static QueueWindow of(NavigableMap<Integer, QueueView> all, int fromId, int[] recentIds) {
        if (all.size() <= Backlog.WINDOW_QUEUES && fromId == Backlog.FIRST_WINDOW) {
            return all(all);
        }
        List<QueueView> queues = new ArrayList<>();
        int nextId = Backlog.FIRST_WINDOW;
        for (QueueView queue : all.tailMap(fromId, true).values()) {
            if (queues.size() == Backlog.WINDOW_QUEUES) {
                nextId = queue.id();
                break;
            }
            queues.add(queue);
        }
        for (int id : recentIds) {
            boolean outside = id < fromId || (nextId != Backlog.FIRST_WINDOW && id >= nextId);
            QueueView queue = outside ? all.get(id) : null;
            if (queue != null && queue.heldBytes() >= LARGE_BYTES) {
                queues.add(queue);
            }
        }
        return new QueueWindow(queues, nextId, 1 + Math.max(0, all.size() - 1) / Backlog.WINDOW_QUEUES);
    }
}
