package org.ftqueue.edge;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;

/**
 * Notes what one connection reveals about its workers: their takes, which have their names and queues, and their waits. Workers send
 * nothing extra for this, so it works for every release. Thread-safe.
 */
public final class WorkerConnection {
    /** Different takes of one connection. The oldest is forgotten first. */
    static final int MOST_TAKES = 64;

    /** Heap for a key, its value and its map entry, and for a reference to a queue, each without its text. */
    private static final int TAKE_BYTES = 256;

    private static final int QUEUE_BYTES = 128;

    private final WorkerRoster roster;
    private final Origin origin;

    /** The newest last. */
    private final Map<Source, Take> takes = new LinkedHashMap<>();

    /** By correlation. They count towards the node's limit on waits; a tree, since a hash table would not shrink again. */
    private final Map<Long, QueueRef> waits = new TreeMap<>();

    private long heardNanos;
    private boolean listed;
    private boolean complete = true;
    private boolean closed;

    /**
     * A worker's name, and the queues of its take.
     *
     * @param name empty for an extension, which has none
     */
    record Source(Optional<String> name, Set<QueueRef> queues) {}

    /**
     * The last take or extension of a source.
     *
     * @param extended names a worker that has connected again in the middle of a job, and so has sent no take yet
     * @param bytes of the roster's memory
     */
    record Take(Source source, Optional<Lease> extended, long nanos, int bytes) {}

    /**
     * The notes at one moment.
     *
     * @param takes the newest first
     * @param waits a queue for each wait
     * @param complete false if the last take was not noted, for lack of memory
     */
    record Notes(Origin origin, List<Take> takes, List<QueueRef> waits, long heardNanos, boolean complete) {}

    WorkerConnection(WorkerRoster roster, Origin origin) {
        this.roster = roster;
        this.origin = origin;
    }

    /** Notes a frame of the client. If the listener refuses a wait, it must call {@link #endWait}. */
    public synchronized void received(ClientFrame frame) {
        heard();
        if (frame instanceof ClientFrame.Submit submit) {
            submitted(submit.envelope());
        } else if (frame instanceof ClientFrame.Await await) {
            beginWait(await.correlation(), await.queue());
        } else if (frame instanceof ClientFrame.CancelAwait cancel) {
            endWait(cancel.correlation());
        }
    }

    /** Notes that the client is still there. */
    public synchronized void heard() {
        heardNanos = roster.nowNanos();
    }

    /** Notes a wait for an item, in place of an earlier wait with this correlation. */
    public synchronized void beginWait(long correlation, QueueRef queue) {
        heard();
        if (join()) {
            waits.put(correlation, queue);
        }
    }

    /** Forgets the wait with this correlation, if there is one. */
    public synchronized void endWait(long correlation) {
        waits.remove(correlation);
    }

    /** Takes its workers off the list. Later calls of any method have no effect. */
    public synchronized void close() {
        closed = true;
        roster.remove(this);
        while (!takes.isEmpty()) {
            forgetOldest();
        }
    }

    synchronized Notes notes() {
        List<Take> newestFirst = new ArrayList<>(takes.values());
        Collections.reverse(newestFirst);
        return new Notes(origin, newestFirst, List.copyOf(waits.values()), heardNanos, complete);
    }

    /** Puts the connection on the roster, and returns whether it is still open. */
    private boolean join() {
        if (!listed && !closed) {
            listed = true;
            roster.add(this);
        }
        return !closed;
    }

    private void submitted(Envelope request) {
        if (request.kind() != Envelope.Kind.COMMAND || request.machine() != Machine.QUEUE) {
            return;
        }
        byte[] bytes = request.command();
        // A busy Java worker takes its next job in the last step of the transaction that acknowledges a job.
        int start = TransactionOps.isTransaction(bytes) ? startOfLastStep(bytes) : 0;
        if (start >= bytes.length || !isOfWorker(bytes[start])) {
            return;
        }
        QueueCommand command;
        try {
            command = QueueOps.decodeCommand(start == 0 ? bytes : Arrays.copyOfRange(bytes, start, bytes.length));
        } catch (WireException rejectedByTheReplicas) {
            return;
        }
        int length = bytes.length - start;
        if (command instanceof QueueCommand.TakeItems take) {
            note(Optional.of(take.worker()), take.take().queues(), Optional.empty(), length);
        } else if (command instanceof QueueCommand.Take take) {
            note(Optional.of(""), take.queues(), Optional.empty(), length);
        } else if (command instanceof QueueCommand.Extend extend) {
            note(Optional.empty(), List.of(QueueRef.of(extend.lease().queueId())), Optional.of(extend.lease()), length);
        }
    }

    private static boolean isOfWorker(int opcode) {
        return opcode == DeliveryOps.TAKE_ITEMS.opcode()
                || opcode == DeliveryOps.TAKE_AHEAD.opcode()
                || opcode == DeliveryOps.TAKE.opcode()
                || opcode == DeliveryOps.EXTEND.opcode();
    }

    /** Returns the offset of the last step's opcode, without decoding the pushes before it; the length if it is malformed. */
    private static int startOfLastStep(byte[] transaction) {
        ByteBuffer bytes = ByteBuffer.wrap(transaction);
        int at = 1 + Short.BYTES;
        while (transaction.length - at > Integer.BYTES) {
            int length = bytes.getInt(at);
            at += Integer.BYTES;
            if (length == transaction.length - at) {
                return at;
            }
            if (length < 0 || length > transaction.length - at) {
                break;
            }
            at += length;
        }
        return transaction.length;
    }

    private void note(Optional<String> name, List<QueueRef> queues, Optional<Lease> extended, int commandBytes) {
        if (!join()) {
            return;
        }
        Source source = new Source(name, Set.copyOf(queues));
        Take earlier = takes.remove(source);
        // A text can be in the heap as UTF-8 and as UTF-16.
        int bytes = earlier == null ? TAKE_BYTES + QUEUE_BYTES * queues.size() + 3 * commandBytes : earlier.bytes();
        complete = earlier != null || reserve(bytes);
        if (complete) {
            takes.put(source, new Take(source, extended, heardNanos, bytes));
        }
    }

    private boolean reserve(int bytes) {
        if (takes.size() == MOST_TAKES) {
            forgetOldest();
        }
        return roster.reserve(bytes);
    }

    private void forgetOldest() {
        Take oldest = takes.values().iterator().next();
        takes.remove(oldest.source());
        roster.release(oldest.bytes());
    }
}
