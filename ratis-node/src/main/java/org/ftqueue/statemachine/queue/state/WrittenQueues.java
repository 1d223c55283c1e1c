package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The ids of the queues that were written since the last bookkeeping, and after them the ids of those that were created. An id can
 * occur several times. Replicas depend on this order, because the queues share the limits of {@code Heads}.
 */
final class WrittenQueues {
    private final List<Integer> ids = new ArrayList<>();

    /** The index of the first created queue. */
    private int end;

    void add(Integer id) {
        if (end == 0 || !ids.get(end - 1).equals(id)) {
            ids.add(end++, id);
        }
    }

    void addCreated(Integer id) {
        ids.add(id);
    }

    int size() {
        return ids.size();
    }

    /** Returns an id in the box that it came in, so that lookups with it allocate nothing. */
    Integer get(int index) {
        return ids.get(index);
    }

    void clear() {
        ids.clear();
        end = 0;
    }
}
