package org.ftqueue.internal.wire.queue;

import java.util.List;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Op} of each queue command and query. The rows are in one table for each subject, such as {@link PushOps}. Encoding,
 * levels, admission, metrics and the log's text all come from them. Thread-safe.
 */
public final class QueueOps {
    private static final List<Op<?, ?>> ALL = OpIndex.all();

    private QueueOps() {}

    // ---- finding a row

    /** Returns all rows, in the order of their opcodes. */
    public static List<Op<?, ?>> all() {
        return ALL;
    }

    /** Returns the row whose opcode these bytes begin with; null if there is none. */
    public static @Nullable Op<?, ?> find(byte[] bytes) {
        return bytes.length == 0 ? null : find(bytes[0]);
    }

    static @Nullable Op<?, ?> find(byte opcode) {
        return OpIndex.find(opcode & 0xFF);
    }

    /** Returns the row that decides the level of these bytes: as {@link #find(byte[])}, or that of a later step of a transaction. */
    public static @Nullable Op<?, ?> findNewest(byte[] bytes) {
        return OpIndex.findNewest(bytes);
    }

    /** Returns the row by which this command is sent. */
    public static Op<?, ?> of(QueueCommand command) {
        return OpIndex.of(command);
    }

    // ---- using it

    /** Returns the bytes of a command. */
    public static byte[] encode(QueueCommand command) {
        return OpIndex.encode(command);
    }

    /** Returns the bytes of a query. */
    public static byte[] encode(Query query) {
        return OpIndex.encode(query);
    }

    /**
     * Decodes a command.
     *
     * @throws WireException if the bytes are none
     */
    public static QueueCommand decodeCommand(byte[] bytes) {
        return decodeCommand(bytes, Level.NEWEST);
    }

    /**
     * Decodes a command as every replica of a cluster at this level does, whatever its version: a tag or a transaction's step of a later
     * level is malformed.
     *
     * @throws WireException if the bytes are no command
     */
    public static QueueCommand decodeCommand(byte[] bytes, Level level) {
        // No lambda: one that captures the level would be allocated for each command.
        WireReader in = new WireReader(bytes);
        try {
            QueueCommand command = (QueueCommand) read(in, false, level);
            in.expectEnd("queue command");
            return command;
        } catch (IllegalArgumentException outOfBounds) {
            throw new WireException(String.valueOf(outOfBounds.getMessage()));
        }
    }

    /**
     * Decodes a query.
     *
     * @throws WireException if the bytes are none
     */
    public static Query decodeQuery(byte[] bytes) {
        return decodeQuery(bytes, Level.NEWEST);
    }

    /** Decodes a query as every replica of a cluster at this level does. */
    public static Query decodeQuery(byte[] bytes, Level level) {
        return new WireReader(bytes).whole("queue query", in -> (Query) read(in, true, level));
    }

    private static Object read(WireReader in, boolean query, Level level) {
        int opcode = in.u8("opcode");
        Op<?, ?> op = OpIndex.find(opcode);
        if (op == null || op.isQuery() != query) {
            throw unknown(opcode, query);
        }
        return op.read(in, level);
    }

    static WireException unknown(int opcode, boolean query) {
        return new WireException("opcode " + opcode + " is no queue " + (query ? "query" : "command"));
    }

    /** Returns the name of the command or query in these bytes, or {@code malformed}. */
    public static String operationName(byte[] bytes) {
        Op<?, ?> op = find(bytes);
        return op == null ? "malformed" : op.name();
    }

    /** Returns the operations of a transaction, the command of an if-unchanged, or else the command alone. */
    public static List<QueueCommand> steps(QueueCommand command) {
        if (command instanceof JobCommand.IfUnchanged guarded) {
            return List.of(guarded.command());
        }
        return command instanceof Transaction transaction ? transaction.operations() : List.of(command);
    }

    /** Returns the push in a command that only adds to what a push does; any other command as it is. */
    public static QueueCommand unwrapped(QueueCommand step) {
        if (step instanceof QueueCommand.PushForIds forIds) {
            return forIds.push();
        }
        return step instanceof JobCommand.RememberedPush remembered ? remembered.push() : step;
    }

    /** Returns how one of the {@link #steps} of a command can change the size of the state. */
    public static Growth growth(QueueCommand step) {
        return of(step).growth(step);
    }

    /**
     * Returns the name and the fields of a command as one line.
     *
     * @param payload whether items and keys, which may be secret, are shown
     */
    public static String describe(QueueCommand command, boolean payload) {
        return of(command).describe(command, payload);
    }
}
