package org.ftqueue.wire.queue;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GivenBack;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Level;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.ForgetKey;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pause;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.Resume;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.TakenItem;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Op} of each queue command and query. The rows are in one table for each subject, such as {@link PushOps}. Encoding,
 * levels, admission, metrics and the log's text all come from them. Thread-safe.
 */
public final class QueueOps {
    private static final List<Op<?, ?>> ALL = OpIndex.all();

    // Released names of rows. A new row has its name only in the table of its subject.

    public static final Op<Create, Long> CREATE = ManagementOps.CREATE;
    public static final Op<Destroy, Long> DESTROY = ManagementOps.DESTROY;
    public static final Op<Purge, Long> PURGE = ManagementOps.PURGE;
    public static final Op<SetLimits, Void> SET_LIMITS = ManagementOps.SET_LIMITS;
    public static final Op<SetOptions, Void> SET_OPTIONS = ManagementOps.SET_OPTIONS;
    public static final Op<Pause, Long> PAUSE = ManagementOps.PAUSE;
    public static final Op<Resume, Long> RESUME = ManagementOps.RESUME;
    public static final Op<SkipLost, Long> SKIP_LOST = ManagementOps.SKIP_LOST;
    public static final Op<Configure, Void> CONFIGURE = ManagementOps.CONFIGURE;
    public static final Op<Query.Id, Long> ID = ManagementOps.ID;
    public static final Op<Query.Size, Long> SIZE = ManagementOps.SIZE;
    public static final Op<Query.ListQueues, QueuePage> LIST = ManagementOps.LIST;
    public static final Op<Query.Limits, QueueLimits> LIMITS = ManagementOps.LIMITS;
    public static final Op<Query.ListDetails, QueueDetails.Page> LIST_DETAILS = ManagementOps.LIST_DETAILS;
    public static final Op<Query.Details, QueueDetails> DETAILS = ManagementOps.DETAILS;
    public static final Op<Query.DescribeAll, QueueDetails.Page> DESCRIBE_ALL = ManagementOps.DESCRIBE_ALL;
    public static final Op<Query.Describe, QueueDetails> DESCRIBE = ManagementOps.DESCRIBE;

    public static final Op<Push, Long> PUSH = PushOps.PUSH;
    public static final Op<Push, Long> PUSH_WITH = PushOps.PUSH_WITH;
    public static final Op<Push, Long> PUSH_TAGGED = PushOps.PUSH_TAGGED;
    public static final Op<PushForIds, Pushed> PUSH_FOR_IDS = PushOps.PUSH_FOR_IDS;
    public static final Op<ForgetKey, Long> FORGET_KEY = PushOps.FORGET_KEY;

    public static final Op<Pop, List<byte[]>> POP = DeliveryOps.POP;
    public static final Op<Take, List<LeasedItem>> TAKE = DeliveryOps.TAKE;
    public static final Op<Acknowledge, Void> ACK = DeliveryOps.ACK;
    public static final Op<Release, Void> RELEASE = DeliveryOps.RELEASE;
    public static final Op<Extend, Void> EXTEND = DeliveryOps.EXTEND;
    public static final Op<Reject, Void> REJECT = DeliveryOps.REJECT;
    public static final Op<TakeItems, List<TakenItem>> TAKE_ITEMS = DeliveryOps.TAKE_ITEMS;
    public static final Op<GiveBack, GivenBack> GIVE_BACK = DeliveryOps.GIVE_BACK;
    public static final Op<Query.Top, List<byte[]>> TOP = DeliveryOps.TOP;

    public static final Op<Move, Long> MOVE = ItemOps.MOVE;
    public static final Op<DeleteItems, List<Optional<ItemState>>> DELETE = ItemOps.DELETE;
    public static final Op<RetryItems, List<Optional<ItemState>>> RETRY = ItemOps.RETRY;
    public static final Op<Query.Items, ItemPage> ITEMS = ItemOps.ITEMS;

    public static final Op<QueueCommand.AddSchedule, Long> ADD_SCHEDULE = ScheduleOps.ADD_SCHEDULE;
    public static final Op<QueueCommand.RemoveSchedule, Void> REMOVE_SCHEDULE = ScheduleOps.REMOVE_SCHEDULE;
    public static final Op<Query.ListSchedules, ScheduleInfo.Page> LIST_SCHEDULES = ScheduleOps.LIST_SCHEDULES;

    public static final Op<Transaction, List<byte[]>> TRANSACTION = TransactionOps.TRANSACTION;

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

    /** Returns the operations of a transaction, or else the command alone. */
    public static List<QueueCommand> steps(QueueCommand command) {
        return command instanceof Transaction transaction ? transaction.operations() : List.of(command);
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
