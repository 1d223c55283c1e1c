package org.ftqueue.edge;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.ftqueue.wire.WorkerList;
import org.ftqueue.wire.WorkerListCodec;

/** The connections of this node over which workers take jobs. No part of the replicated state. Thread-safe. */
public final class WorkerRoster {
    /** Heap for the takes of all connections. */
    static final int MOST_BYTES = 4 << 20;

    private final Set<WorkerConnection> connections = ConcurrentHashMap.newKeySet();
    private final Semaphore freeBytes = new Semaphore(MOST_BYTES);
    private final LongSupplier nanos;

    /** Creates an empty roster, with a clock that only goes forward. */
    public WorkerRoster(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the notes for a new connection, which its listener must close. It is listed from its first take or wait on. */
    public WorkerConnection connect(Origin origin) {
        return new WorkerConnection(this, origin);
    }

    /** Returns the workers of all queues, whatever the caller's rights. Takes a moment for each worker and each of their leases. */
    public WorkerList list(LocalView state) {
        List<WorkerConnection.Notes> notes =
                connections.stream().map(WorkerConnection::notes).toList();
        return new WorkerListing(state, notes, nowNanos()).list();
    }

    /**
     * Answers ASK_WORKERS.
     *
     * @param caller what the client may see
     * @param queue empty for all that the client may read
     */
    public Outcome answer(LocalView caller, Optional<Label> queue) {
        Predicate<Label> readable;
        try {
            readable = caller.readableQueues();
        } catch (RejectedException refusal) {
            return Outcome.rejected(refusal.reason(), String.valueOf(refusal.getMessage()));
        }
        if (queue.isEmpty()) {
            return reply(list(caller).only(readable));
        }
        Label label = queue.get();
        if (!readable.test(label)) {
            return Outcome.rejected(
                    Reason.ACCESS_DENIED, "listing the workers of queue '" + label + "' needs the right 'read' on it");
        }
        Outcome size =
                caller.staleRead(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Size(QueueRef.of(label))));
        return size instanceof Outcome.Rejected noSuchQueue
                ? noSuchQueue
                : reply(list(caller).only(label::equals));
    }

    private static Outcome reply(WorkerList workers) {
        return new Outcome.Applied(Position.NONE, WorkerListCodec.encode(workers));
    }

    long nowNanos() {
        return nanos.getAsLong();
    }

    void add(WorkerConnection connection) {
        connections.add(connection);
    }

    void remove(WorkerConnection connection) {
        connections.remove(connection);
    }

    boolean reserve(int bytes) {
        return freeBytes.tryAcquire(bytes);
    }

    void release(int bytes) {
        freeBytes.release(bytes);
    }
}
