package org.ftqueue.wire.demand;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * Says what a request may ask of the heap, judged by its bytes alone.
 *
 * @param mostBytes upper bound of the bytes by which the state grows
 */
public record Demand(Kind kind, long mostBytes) {
    /** Upper bound for a remembered answer that carries no items, such as a rejection that quotes a label. */
    public static final int SMALL_ANSWER_BYTES = 1 << 10;

    /** Upper bound for the record of a leased, delayed or moved item, with a holder of the usual length. */
    private static final int ITEM_RECORD_BYTES = 512;

    /** Upper bound for the record of an item that was never delivered. */
    private static final int NEW_ITEM_RECORD_BYTES = 256;

    /** Upper bound for a group of a fair queue. */
    private static final int GROUP_BYTES = 700;

    /** Upper bound for a new session, the key of a push, a queue or an account. */
    private static final int RECORD_BYTES = 2 << 10;

    /** The answer to a longer transaction is not small: it has four bytes for each operation. */
    private static final int FEW_OPERATIONS = 128;

    private static final Demand NOTHING = new Demand(Kind.NOTHING, 0);
    private static final Demand SESSION = new Demand(Kind.SESSION, RECORD_BYTES);
    private static final Demand SMALL = new Demand(Kind.SMALL_ANSWER, SMALL_ANSWER_BYTES);

    /** A request is of the last kind that applies to it. */
    public enum Kind {
        /** Leaves nothing in the state. */
        NOTHING,
        /** Opens a session. */
        SESSION,
        /** Empties a queue, and leaves a small answer. */
        CLEARING,
        /** Leaves a small answer, and frees memory or keeps it as it is. */
        SMALL_ANSWER,
        /** Leaves an answer that may be large: as a rule, with items that it removed. */
        LARGE_ANSWER,
        /** Leaves records of leased, moved or deleted items, and copies of the items in its answer. */
        LEASES,
        /** Adds items, messages, queues or accounts. */
        ADDITION
    }

    /** Returns the demand of a request that gets no item longer than {@code largestItemBytes}. */
    public static Demand of(Envelope envelope, int largestItemBytes) {
        if (envelope.kind() == Envelope.Kind.SCHEDULE) {
            // The item is in the state, not in the envelope.
            return addition(ScheduleDefinition.MAX_ITEM_BYTES + RECORD_BYTES);
        } else if (envelope.kind() != Envelope.Kind.COMMAND) {
            return envelope.kind() == Envelope.Kind.OPEN ? SESSION : NOTHING;
        }
        byte[] command = envelope.command();
        return switch (envelope.machine()) {
            case QUEUE -> ofQueue(command, largestItemBytes);
            // A text may take two bytes for each character.
            case CHAT -> ChatCodec.adds(command) ? addition(2L * command.length + RECORD_BYTES) : SMALL;
            // Grants and keys are few, and an admin must never be locked out.
            case ACCESS -> SMALL;
        };
    }

    /**
     * Returns this demand of the request for a cluster that has a fair queue. There each pushed item takes a record, and each push may add
     * a group; the bytes of a request do not tell whether its queue is fair.
     */
    public Demand withFairQueues(Envelope envelope) {
        if (kind != Kind.ADDITION || envelope.kind() != Envelope.Kind.COMMAND || envelope.machine() != Machine.QUEUE) {
            return this;
        }
        try {
            return new Demand(kind, mostBytes + fairBytes(envelope.command()));
        } catch (WireException malformed) {
            return this;
        }
    }

    private static long fairBytes(byte[] command) {
        if (PushOps.PUSH.begins(command)) {
            WireReader in = new WireReader(command, 1, command.length - 1);
            QueueFields.ref(in);
            return fairBytes(in.u16("item count"), 1);
        }
        long bytes = 0;
        for (QueueCommand step : QueueOps.steps(QueueOps.decodeCommand(command))) {
            QueueCommand plain = QueueOps.unwrapped(step);
            if (plain instanceof QueueCommand.Push push) {
                bytes += fairBytes(push.items().size(), 1);
            } else if (plain instanceof SqsCommands.PushJobs push) {
                bytes += fairBytes(push.jobs().size(), push.jobs().size());
            } else if (plain instanceof SqsCommands.SqsSend send) {
                bytes += fairBytes(send.messages().size(), send.messages().size());
            }
        }
        return bytes;
    }

    private static long fairBytes(long items, long groups) {
        return items * NEW_ITEM_RECORD_BYTES + groups * GROUP_BYTES;
    }

    private static Demand ofQueue(byte[] bytes, int largestItemBytes) {
        if (PushOps.PUSH.begins(bytes)) {
            // The most frequent command is not decoded twice.
            return addition(bytes.length);
        }
        List<QueueCommand> operations;
        try {
            operations = QueueOps.steps(QueueOps.decodeCommand(bytes));
        } catch (WireException malformed) {
            return SMALL;
        }
        long recordBytes = 0;
        long otherBytes = 0;
        long items = 0;
        int acknowledgements = 0;
        boolean adds = false;
        boolean clears = true;
        for (QueueCommand operation : operations) {
            Growth growth = QueueOps.growth(operation);
            items += growth.answerItems();
            recordBytes += (long) growth.itemRecords() * ITEM_RECORD_BYTES + (long) growth.records() * RECORD_BYTES;
            otherBytes += growth.otherBytes();
            adds |= growth.kind() == Growth.Kind.ADDS;
            acknowledgements += growth.kind() == Growth.Kind.FREES ? 1 : 0;
            clears &= growth.kind() == Growth.Kind.CLEARS;
        }
        long itemBytes = Math.min(items * largestItemBytes, Envelope.MAX_COMMAND_BYTES)
                + items * QueueReplies.BESIDE_LEASED_ITEM;
        long most = recordBytes + otherBytes + itemBytes + (long) Integer.BYTES * operations.size();
        if (adds) {
            return addition(most + bytes.length);
        } else if (recordBytes > 0) {
            return new Demand(Kind.LEASES, most + SMALL_ANSWER_BYTES);
        } else if (clears && operations.size() == 1) {
            return new Demand(Kind.CLEARING, SMALL_ANSWER_BYTES);
        }
        // An acknowledgement frees more than its part of the answer takes.
        return items > 0 || operations.size() - acknowledgements > FEW_OPERATIONS
                ? new Demand(Kind.LARGE_ANSWER, most + SMALL_ANSWER_BYTES)
                : otherBytes == 0 ? SMALL : new Demand(Kind.SMALL_ANSWER, otherBytes + SMALL_ANSWER_BYTES);
    }

    private static Demand addition(long bytes) {
        return new Demand(Kind.ADDITION, bytes + SMALL_ANSWER_BYTES);
    }
}
