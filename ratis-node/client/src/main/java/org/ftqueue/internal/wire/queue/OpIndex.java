package org.ftqueue.internal.wire.queue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.SqsCommands;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows for {@link QueueOps}, and loads their tables only until it has the row. Each row links several lambdas, so a process that
 * sends one request starts sooner if it calls this class instead of {@link QueueOps}, which loads all tables. Thread-safe.
 */
public final class OpIndex {
    /** The tables in the order in which they are searched: those of the most common commands first. */
    private enum Table {
        PUSH,
        DELIVERY,
        MANAGEMENT,
        ITEM,
        TRANSACTION,
        SCHEDULE,
        JOB,
        GROUP,
        CALL,
        OUTBOX,
        SQS;

        List<Op<?, ?>> rows() {
            return switch (this) {
                case PUSH -> PushOps.ROWS.all();
                case DELIVERY -> DeliveryOps.ROWS.all();
                case MANAGEMENT -> ManagementOps.ROWS.all();
                case ITEM -> ItemOps.ROWS.all();
                case TRANSACTION -> TransactionOps.ROWS.all();
                case SCHEDULE -> ScheduleOps.ROWS.all();
                case JOB -> JobOps.ALL;
                case GROUP -> GroupOps.ROWS.all();
                case CALL -> CallOps.ROWS.all();
                case OUTBOX -> OutboxOps.ROWS.all();
                case SQS -> SqsOps.ALL;
            };
        }
    }

    private static final List<Table> TABLES = List.of(Table.values());

    /** Threads that race may replace it by a smaller one, which only repeats some work. A lock could deadlock with class loading. */
    private static volatile OpIndex loaded = new OpIndex(0);

    private final int tables;
    private final @Nullable Op<?, ?>[] byOpcode = new Op<?, ?>[256];
    private final Map<Class<?>, Op<?, ?>> byType = new HashMap<>();

    /** Creates the index of the first so many tables. */
    private OpIndex(int tables) {
        this.tables = tables;
        for (Table table : TABLES.subList(0, tables)) {
            for (Op<?, ?> op : table.rows()) {
                if (byOpcode[op.opcode()] != null) {
                    throw new IllegalStateException("opcode " + op.opcode() + " is not free for " + op);
                }
                byOpcode[op.opcode()] = op;
                byType.putIfAbsent(op.type(), op);
            }
        }
    }

    private boolean isWhole() {
        return tables == TABLES.size();
    }

    private static OpIndex load(int tables) {
        OpIndex index = new OpIndex(tables);
        loaded = index;
        return index;
    }

    /** Loads all tables, and returns their rows in the order of the opcodes. */
    static List<Op<?, ?>> all() {
        List<Op<?, ?>> all = new ArrayList<>();
        for (Op<?, ?> op : load(TABLES.size()).byOpcode) {
            if (op != null) {
                all.add(op);
            }
        }
        return List.copyOf(all);
    }

    /** Returns the row with this opcode, from 0 to 255; null if there is none. */
    static @Nullable Op<?, ?> find(int opcode) {
        OpIndex index = loaded;
        while (index.byOpcode[opcode] == null && !index.isWhole()) {
            index = load(index.tables + 1);
        }
        return index.byOpcode[opcode];
    }

    /** Returns the row that decides the level of these bytes, which in a transaction may be that of a step; null if there is none. */
    public static @Nullable Op<?, ?> findNewest(byte[] bytes) {
        Op<?, ?> op = bytes.length == 0 ? null : find(bytes[0] & 0xFF);
        return op != null && op.type() == QueueCommand.Transaction.class ? TransactionOps.newestOf(bytes) : op;
    }

    /** Returns the row by which this command is sent. */
    static Op<?, ?> of(QueueCommand command) {
        // The same object is equal without the record's equals, whose first call generates dozens of classes.
        if (command instanceof Push push && !Objects.equals(PushOptions.NONE, push.options())) {
            return push.options().needsLevel3() ? PushOps.PUSH_TAGGED : PushOps.PUSH_WITH;
        } else if (command instanceof SqsCommands.SqsSend send && SqsOps.hasLargeAttributes(send)) {
            return SqsOps.SEND_LARGE;
        } else if (command instanceof SqsCommands.SqsSetQueue set
                && !set.targetArn().isEmpty()) {
            return SqsOps.SET_QUEUE_WITH_ARN;
        } else if (command instanceof QueueCommand.OpenBatch open
                && !open.batch().always()) {
            return JobOps.OPEN_BATCH_ALL_DONE;
        } else if (command instanceof QueueCommand.OpenBatch open
                && open.batch().group().isPresent()) {
            return JobOps.OPEN_BATCH_IN_GROUP;
        } else if (command instanceof QueueCommand.Transaction all
                && all.operations().size() > QueueCommand.Transaction.MAX_OPERATIONS) {
            return TransactionOps.LONG_TRANSACTION;
        } else if (command instanceof QueueCommand.GiveBack back && back.forgetsCalls()) {
            return CallOps.GIVE_BACK_FORGETTING;
        } else if (command instanceof QueueCommand.AcknowledgeUnkept ack && ack.asked()) {
            return JobOps.ACK_EVICTED;
        } else if (command instanceof QueueCommand.TakeItems take && take.ahead() > 0) {
            return DeliveryOps.TAKE_AHEAD;
        }
        return ofType(command.getClass());
    }

    private static Op<?, ?> ofType(Class<?> type) {
        for (OpIndex index = loaded; ; index = load(index.tables + 1)) {
            Op<?, ?> op = index.byType.get(type);
            if (op != null) {
                return op;
            } else if (index.isWhole()) {
                throw new IllegalStateException("QueueOps has no row for " + type);
            }
        }
    }

    /** Returns the bytes of a command. */
    public static byte[] encode(QueueCommand command) {
        return of(command).encode(command);
    }

    /** Returns the bytes of a query. */
    public static byte[] encode(Query query) {
        return ofType(query.getClass()).encode(query);
    }
}
