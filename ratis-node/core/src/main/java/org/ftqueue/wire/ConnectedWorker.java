package org.ftqueue.wire;

import java.util.List;
import java.util.Locale;
import org.ftqueue.api.Label;

/**
 * A worker, as the node that it is connected to sees it.
 *
 * @param name from its takes, by default {@code HOST:PID}; empty if it has given none
 * @param identity the name in its certificate or access key; empty without either
 * @param address of its connection, which may be that of a load balancer
 * @param heardMillis time since its connection last sent anything
 * @param queues in the order of their labels
 */
public record ConnectedWorker(String name, String identity, String address, long heardMillis, List<Queue> queues) {
    /** A waiting worker checks its wait every second. After this long without a check it no longer counts as waiting. */
    public static final long SILENT_MILLIS = 5_000;

    public ConnectedWorker {
        queues = List.copyOf(queues);
    }

    /**
     * A queue from which the worker takes jobs.
     *
     * @param waits whether the worker has asked to be woken for the next job
     * @param running leases that are held under the worker's name
     */
    public record Queue(Label label, boolean waits, int running) {}

    /** What a worker does. */
    public enum State {
        /** It waits for a job, and runs none. */
        IDLE,
        /** It runs jobs, or is between two of them. */
        BUSY,
        /** It waited for a job, and has stopped answering. */
        SILENT;

        /** Returns the name in commands and JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the number of its leases in all of {@link #queues}. */
    public long running() {
        return queues.stream().mapToLong(Queue::running).sum();
    }

    /** Returns what it does in {@link #queues}. */
    public State state() {
        if (queues.stream().noneMatch(Queue::waits)) {
            return State.BUSY;
        }
        if (heardMillis >= SILENT_MILLIS) {
            return State.SILENT;
        }
        return running() > 0 ? State.BUSY : State.IDLE;
    }
}
