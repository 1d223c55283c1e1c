package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.items.Deadline;

/**
 * Finds the queue in which something is due next. It is derived from the queues, and holds at most one time for each.
 *
 * <p>Invariant: the time noted for a queue is never later than its real one. So only a change that makes something due earlier
 * must be told. A time that is too early is corrected when it comes first, and has no effect on the state.
 */
final class TimerIndex {

    /** Most steps for one log entry. The rest follows with the next entries. */
    static final int MAX_STEPS = 10_000;

    private static final long BYTES_PER_QUEUE = 2 * HeapSize.TREE_NODE + 24 + HeapSize.WRAPPER;

    private final QueueTable queues;
    private final Timer timer;
    private final TreeSet<Due> byTime = new TreeSet<>();
    private final TreeMap<Integer, Due> byQueue = new TreeMap<>();

    /** The steps of this run, for the queues that have a lower limit of their own. */
    private final TreeMap<Integer, Integer> stepsByQueue = new TreeMap<>();

    private final TreeSet<Integer> putOff = new TreeSet<>();

    /** The id of the queue whose step is running or has thrown; otherwise 0. */
    private int runningId;

    private record Due(long atNanos, int queueId) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            int byTime = Long.compare(atNanos, other.atNanos);
            return byTime != 0 ? byTime : Integer.compare(queueId, other.queueId);
        }
    }

    TimerIndex(QueueTable queues, Timer timer) {
        this.queues = queues;
        this.timer = timer;
    }

    /** Notes the time of a queue if it is earlier than before. */
    void note(Integer id, QueueView queue) {
        long atNanos = timer.dueNanos(queue);
        if (atNanos == Deadline.NEVER) {
            return;
        }
        Due known = byQueue.get(id);
        if (known == null || atNanos < known.atNanos()) {
            remove(id);
            Due due = new Due(atNanos, id);
            byTime.add(due);
            byQueue.put(id, due);
        }
    }

    void remove(int queueId) {
        Due known = byQueue.remove(queueId);
        if (known != null) {
            byTime.remove(known);
        }
    }

    void clear() {
        byTime.clear();
        byQueue.clear();
    }

    /** Returns the replicated time at which something is due next, or {@link Deadline#NEVER}. Must not be called in a transaction. */
    long nextNanos() {
        return nextNanos(Deadline.NEVER);
    }

    /** The same, but a result after the limit may be too early. */
    private long nextNanos(long limitNanos) {
        while (!byTime.isEmpty()) {
            Due first = byTime.first();
            if (first.atNanos() > limitNanos) {
                return first.atNanos();
            }
            QueueView queue = queues.read(first.queueId());
            if (queue != null && timer.dueNanos(queue) == first.atNanos()) {
                return first.atNanos();
            }
            remove(first.queueId());
            if (queue != null) {
                note(queue.id(), queue);
            }
        }
        return Deadline.NEVER;
    }

    /**
     * Does what is due, in the order of time and queue id, which is the same on every replica.
     *
     * @param step handles the one thing that is due first in the queue, which it may change
     * @return the number of steps
     */
    int runUntil(long stampNanos, Consumer<Queue> step) {
        int steps = 0;
        putOff.clear();
        for (; steps < MAX_STEPS && nextNanos(stampNanos) <= stampNanos; steps++) {
            Queue queue = queues.write(byTime.first().queueId());
            runningId = queue.id();
            step.accept(queue);
            runningId = 0;
            int most = timer.mostSteps(queue);
            if (most < MAX_STEPS && stepsByQueue.merge(queue.id(), 1, Integer::sum) == most) {
                // The caller notes all written queues again.
                remove(queue.id());
                if (timer.dueNanos(queue) <= stampNanos) {
                    putOff.add(queue.id());
                }
            }
        }
        stepsByQueue.clear();
        return steps;
    }

    /** Returns the ids of the queues that reached their own limit in the last run, and had more to do. */
    List<Integer> putOff() {
        return putOff.isEmpty() ? List.of() : List.copyOf(putOff);
    }

    int runningId() {
        return runningId;
    }

    long heldBytes() {
        return byQueue.size() * BYTES_PER_QUEUE;
    }
}
