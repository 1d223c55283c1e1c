package org.ftqueue.statemachine.queue.state;

import java.util.Arrays;

/**
 * The ids of the queues that were written since the last bookkeeping, and after them the ids of those that were created. An id can
 * occur several times. Replicas depend on this order, because the queues share the limits of {@link NextItemSearch}.
 */
final class WrittenQueues {
    private Integer[] ids = new Integer[8];
    private int size;

    /** The index of the first created queue. */
    private int end;

    void add(Integer id) {
        if (end == 0 || !ids[end - 1].equals(id)) {
            insert(end++, id);
        }
    }

    void addCreated(Integer id) {
        insert(size, id);
    }

    private void insert(int index, Integer id) {
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, 2 * size);
        }
        for (int at = size++; at > index; at--) {
            ids[at] = ids[at - 1];
        }
        ids[index] = id;
    }

    int size() {
        return size;
    }

    /** Returns an id in the box that it came in, so that lookups with it allocate nothing. */
    Integer get(int index) {
        return ids[index];
    }

    void clear() {
        size = 0;
        end = 0;
    }
}
