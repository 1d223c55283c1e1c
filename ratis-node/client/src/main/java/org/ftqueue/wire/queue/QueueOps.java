package org.ftqueue.wire.queue;

import static org.ftqueue.api.Level.FIRST;
import static org.ftqueue.api.Level.SECOND;
import static org.ftqueue.api.Level.THIRD;
import static org.ftqueue.wire.QueueFields.items;
import static org.ftqueue.wire.QueueFields.label;
import static org.ftqueue.wire.QueueFields.lease;
import static org.ftqueue.wire.QueueFields.limits;
import static org.ftqueue.wire.QueueFields.options;
import static org.ftqueue.wire.QueueFields.ref;
import static org.ftqueue.wire.queue.Growth.Kind.ADDS;
import static org.ftqueue.wire.queue.Growth.Kind.FREES;
import static org.ftqueue.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.wire.queue.Growth.always;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.ftqueue.api.GivenBack;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Level;
import org.ftqueue.api.PushOptions;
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
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.TakenItem;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The table of all queue commands and queries, one {@link Op} for each opcode. Encoding, levels, admission, metrics and the log's
 * text all come from it. Thread-safe.
 */
public final class QueueOps {
    /** Filled while the rows below are made. */
    private static final @Nullable Op<?, ?>[] BY_OPCODE = new Op<?, ?>[256];

    private static final Map<Class<?>, Op<?, ?>> BY_TYPE = new HashMap<>();
    private static final Function<byte[], Long> NUMBER = QueueReplies::decodeNumber;
    private static final Function<byte[], Void> NOTHING = QueueOps::nothing;

    // ---- commands

    public static final Op<Create, Long> CREATE = command(
            new Op.Id(0x01, "create", FIRST),
            Create.class,
            (out, create) -> out.bytes8(create.label().utf8()),
            in -> new Create(label(in)),
            NUMBER,
            create -> Growth.adds(QueueRef.of(create.label()), 0, 0, 1, 0),
            (create, payload) -> "'" + create.label() + "'");

    public static final Op<Destroy, Long> DESTROY = command(
            new Op.Id(0x02, "destroy", FIRST),
            Destroy.class,
            (out, destroy) -> ref(out, destroy.queue()).flag(destroy.onlyIfEmpty()),
            in -> new Destroy(ref(in), in.flag("only-if-empty")),
            NUMBER,
            always(Growth.Kind.CLEARS, 0),
            (destroy, payload) -> destroy.queue().toString());

    /** A push without options. {@link #of(QueueCommand)} chooses this, {@link #PUSH_WITH} or {@link #PUSH_TAGGED}. */
    public static final Op<Push, Long> PUSH = command(
            new Op.Id(0x03, "push", FIRST),
            Push.class,
            (out, push) -> items(ref(out, push.queue()), push.items()),
            in -> new Push(ref(in), items(in)),
            NUMBER,
            PushTable::growth,
            LongRows::text);

    public static final Op<Pop, List<byte[]>> POP = command(
            new Op.Id(0x04, "pop", FIRST),
            Pop.class,
            (out, pop) -> ref(out, pop.queue()).u16(pop.count()).flag(pop.intOnly()),
            in -> new Pop(ref(in), in.u16("count"), in.flag("int-only")),
            QueueReplies::decodeItems,
            pop -> Growth.delivers(List.of(pop.queue()), pop.count(), false, 0),
            (pop, payload) -> pop.queue() + ": " + pop.count());

    public static final Op<Purge, Long> PURGE = command(
            new Op.Id(0x05, "purge", FIRST),
            Purge.class,
            (out, purge) -> ref(out, purge.queue()),
            in -> new Purge(ref(in)),
            NUMBER,
            always(Growth.Kind.CLEARS, 0),
            (purge, payload) -> purge.queue().toString());

    public static final Op<SetLimits, Void> SET_LIMITS = command(
            new Op.Id(0x06, "set-limits", FIRST),
            SetLimits.class,
            (out, set) -> limits(out, set.limits()),
            in -> new SetLimits(limits(in)),
            NOTHING,
            always(KEEPS, 0),
            (set, payload) -> "");

    public static final Op<Move, Long> MOVE = command(
            new Op.Id(0x07, "move", SECOND),
            Move.class,
            (out, move) -> ref(ref(out, move.from()), move.to()).u16(move.count()),
            in -> new Move(ref(in), ref(in), in.u16("count")),
            NUMBER,
            move -> Growth.moves(List.of(move.from(), move.to()), move.count(), 0),
            (move, payload) -> move.from() + " to " + move.to() + ": " + move.count());

    public static final Op<Push, Long> PUSH_WITH = command(
            new Op.Id(0x08, "push", " with a delay or a key", SECOND),
            Push.class,
            LongRows::write,
            LongRows::readPush,
            NUMBER,
            PushTable::growth,
            LongRows::text);

    public static final Op<Take, List<LeasedItem>> TAKE = command(
            new Op.Id(0x09, "take", SECOND),
            Take.class,
            LongRows::write,
            LongRows::readTake,
            QueueReplies::decodeLeasedItems,
            take -> Growth.delivers(take, 0),
            (take, payload) -> LongRows.text(take));

    public static final Op<Acknowledge, Void> ACK = command(
            new Op.Id(0x0a, "ack", SECOND),
            Acknowledge.class,
            (out, ack) -> lease(out, ack.lease()),
            in -> new Acknowledge(lease(in)),
            NOTHING,
            ack -> Growth.settles(FREES, ack.lease(), 0),
            (ack, payload) -> ack.lease().toString());

    public static final Op<Release, Void> RELEASE = command(
            new Op.Id(0x0b, "release", SECOND),
            Release.class,
            (out, release) -> lease(out, release.lease()).u64(release.delayMillis()),
            in -> new Release(lease(in), in.i64("delay")),
            NOTHING,
            always(KEEPS, 0),
            (release, payload) -> release.lease() + " for " + release.delayMillis() + " ms");

    public static final Op<Extend, Void> EXTEND = command(
            new Op.Id(0x0c, "extend", SECOND),
            Extend.class,
            (out, extend) -> lease(out, extend.lease()).u64(extend.leaseMillis()),
            in -> new Extend(lease(in), in.i64("lease length")),
            NOTHING,
            always(KEEPS, 0),
            (extend, payload) -> extend.lease() + " by " + extend.leaseMillis() + " ms");

    public static final Op<Reject, Void> REJECT = command(
            new Op.Id(0x0d, "reject", SECOND),
            Reject.class,
            (out, reject) -> lease(out, reject.lease()),
            in -> new Reject(lease(in)),
            NOTHING,
            always(KEEPS, 0),
            (reject, payload) -> reject.lease().toString());

    /** Grows as its {@link #steps} do. */
    public static final Op<Transaction, List<byte[]>> TRANSACTION = add(new Op<>(
            new Op.Id(0x0e, "transaction", SECOND),
            Transaction.class,
            LongRows::write,
            (in, level) -> LongRows.readTransaction(in, level.isAtLeast(SECOND) ? level : Level.NEWEST),
            QueueReplies::decodeReplies,
            always(KEEPS, 0),
            LongRows::text));

    public static final Op<SetOptions, Void> SET_OPTIONS = command(
            new Op.Id(0x0f, "set-options", SECOND),
            SetOptions.class,
            (out, set) -> options(ref(out, set.queue()), set.options()),
            in -> new SetOptions(ref(in), options(in)),
            NOTHING,
            always(KEEPS, 0),
            (set, payload) -> set.queue() + ": " + LongRows.text(set.options()));

    public static final Op<Push, Long> PUSH_TAGGED = add(new Op<>(
            new Op.Id(0x10, "push", " with attributes, a time of day or a time to live", THIRD),
            Push.class,
            PushTable::write,
            PushTable::readTagged,
            NUMBER,
            PushTable::growth,
            PushTable::text));

    public static final Op<PushForIds, Pushed> PUSH_FOR_IDS = add(new Op<>(
            new Op.Id(0x11, "push", " that answers ids", THIRD),
            PushForIds.class,
            (out, push) -> PushTable.write(out, push.push()),
            (in, level) -> new PushForIds(PushTable.read(in, level)),
            ItemCodec::decodePushed,
            push -> PushTable.growth(push.push()),
            (push, payload) -> PushTable.text(push.push(), payload)));

    public static final Op<TakeItems, List<TakenItem>> TAKE_ITEMS = command(
            new Op.Id(0x12, "take", " with the records of the items", THIRD),
            TakeItems.class,
            ItemRows::write,
            ItemRows::readTake,
            ItemCodec::decodeTaken,
            ItemRows::growth,
            (take, payload) -> LongRows.text(take.take()) + (take.worker().isEmpty() ? "" : " by " + take.worker()));

    public static final Op<GiveBack, GivenBack> GIVE_BACK = command(
            new Op.Id(0x13, "give-back", THIRD),
            GiveBack.class,
            ItemRows::write,
            ItemRows::readGiveBack,
            ItemCodec::decodeGivenBack,
            ItemRows::growth,
            ItemRows::text);

    public static final Op<DeleteItems, List<Optional<ItemState>>> DELETE = command(
            new Op.Id(0x14, "delete", THIRD),
            DeleteItems.class,
            (out, delete) -> ItemRows.write(out, delete.queue(), delete.ids()),
            in -> new DeleteItems(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            delete -> Growth.picks(Growth.Kind.DELETES, delete.queue(), delete.ids()),
            (delete, payload) -> ItemRows.text(delete.queue(), delete.ids()));

    public static final Op<RetryItems, List<Optional<ItemState>>> RETRY = command(
            new Op.Id(0x15, "retry", THIRD),
            RetryItems.class,
            (out, retry) -> ItemRows.write(out, retry.queue(), retry.ids()),
            in -> new RetryItems(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            retry -> Growth.picks(Growth.Kind.MOVES, retry.queue(), retry.ids()),
            (retry, payload) -> ItemRows.text(retry.queue(), retry.ids()));

    public static final Op<Pause, Long> PAUSE = command(
            new Op.Id(0x16, "pause", THIRD),
            Pause.class,
            (out, pause) -> ref(out, pause.queue()),
            in -> new Pause(ref(in)),
            NUMBER,
            always(KEEPS, 0),
            (pause, payload) -> pause.queue().toString());

    public static final Op<Resume, Long> RESUME = command(
            new Op.Id(0x17, "resume", THIRD),
            Resume.class,
            (out, resume) -> ref(out, resume.queue()),
            in -> new Resume(ref(in)),
            NUMBER,
            always(KEEPS, 0),
            (resume, payload) -> resume.queue().toString());

    public static final Op<SkipLost, Long> SKIP_LOST = command(
            new Op.Id(0x3f, "skip-lost", THIRD),
            SkipLost.class,
            (out, skip) -> ref(out, skip.queue()),
            in -> new SkipLost(ref(in)),
            NUMBER,
            always(KEEPS, 0),
            (skip, payload) -> skip.queue().toString());

    public static final Op<ForgetKey, Long> FORGET_KEY = command(
            new Op.Id(0x18, "forget-key", THIRD),
            ForgetKey.class,
            (out, forget) -> ref(out, forget.queue()).bytes8(forget.key().utf8()),
            in -> new ForgetKey(ref(in), label(in)),
            NUMBER,
            always(KEEPS, 0),
            (forget, payload) -> forget.queue() + (payload ? ": '" + forget.key() + "'" : ""));

    public static final Op<Configure, Void> CONFIGURE = add(new Op<>(
            new Op.Id(0x19, "configure", THIRD),
            Configure.class,
            SettingTable::write,
            SettingTable::read,
            NOTHING,
            always(KEEPS, 0),
            (change, payload) -> SettingTable.text(change)));

    public static final Op<QueueCommand.AddSchedule, Long> ADD_SCHEDULE = add(new Op<>(
            new Op.Id(0x20, "add-schedule", THIRD),
            QueueCommand.AddSchedule.class,
            ScheduleCodec::write,
            ScheduleCodec::readAdd,
            NUMBER,
            always(ADDS, 1),
            ScheduleCodec::text));

    public static final Op<QueueCommand.RemoveSchedule, Void> REMOVE_SCHEDULE = command(
            new Op.Id(0x21, "remove-schedule", THIRD),
            QueueCommand.RemoveSchedule.class,
            (out, remove) -> out.text8(remove.name()),
            in -> new QueueCommand.RemoveSchedule(in.text8("name")),
            NOTHING,
            always(KEEPS, 0),
            (remove, payload) -> "'" + remove.name() + "'");

    // ---- queries

    public static final Op<Query.Id, Long> ID = query(
            new Op.Id(0x41, "id", FIRST),
            Query.Id.class,
            (out, id) -> out.bytes8(id.label().utf8()),
            in -> new Query.Id(label(in)),
            NUMBER);

    public static final Op<Query.Top, List<byte[]>> TOP = query(
            new Op.Id(0x42, "top", FIRST),
            Query.Top.class,
            (out, top) -> ref(out, top.queue()).flag(top.intOnly()),
            in -> new Query.Top(ref(in), in.flag("int-only")),
            QueueReplies::decodeItems);

    public static final Op<Query.Size, Long> SIZE = query(
            new Op.Id(0x43, "size", FIRST),
            Query.Size.class,
            (out, size) -> ref(out, size.queue()),
            in -> new Query.Size(ref(in)),
            NUMBER);

    public static final Op<Query.ListQueues, QueuePage> LIST = query(
            new Op.Id(0x44, "list", FIRST),
            Query.ListQueues.class,
            LongRows::write,
            LongRows::readList,
            QueueReplies::decodePage);

    public static final Op<Query.Limits, QueueLimits> LIMITS = query(
            new Op.Id(0x45, "limits", FIRST),
            Query.Limits.class,
            (out, limits) -> {},
            in -> new Query.Limits(),
            QueueReplies::decodeLimits);

    public static final Op<Query.ListDetails, QueueDetails.Page> LIST_DETAILS = query(
            new Op.Id(0x46, "list", " with details", SECOND),
            Query.ListDetails.class,
            (out, list) -> LongRows.write(out, list.queues()),
            in -> new Query.ListDetails(LongRows.readList(in)),
            QueueReplies::decodeDetailsPage);

    public static final Op<Query.Details, QueueDetails> DETAILS = query(
            new Op.Id(0x47, "show", SECOND),
            Query.Details.class,
            (out, show) -> ref(out, show.queue()),
            in -> new Query.Details(ref(in)),
            QueueReplies::decodeDetails);

    public static final Op<Query.DescribeAll, QueueDetails.Page> DESCRIBE_ALL = query(
            new Op.Id(0x48, "list", " with settings", THIRD),
            Query.DescribeAll.class,
            (out, list) -> LongRows.write(out, list.queues()),
            in -> new Query.DescribeAll(LongRows.readList(in)),
            QueueReplies::decodeDescriptions);

    public static final Op<Query.Describe, QueueDetails> DESCRIBE = query(
            new Op.Id(0x49, "show", " with settings", THIRD),
            Query.Describe.class,
            (out, show) -> ref(out, show.queue()),
            in -> new Query.Describe(ref(in)),
            QueueReplies::decodeDescription);

    public static final Op<Query.Items, ItemPage> ITEMS = add(new Op<>(
            new Op.Id(0x4a, "items", THIRD),
            Query.Items.class,
            ItemRows::write,
            ItemRows::readItems,
            ItemCodec::decodePage,
            always(KEEPS, 0),
            (list, payload) -> ""));

    public static final Op<Query.ListSchedules, ScheduleInfo.Page> LIST_SCHEDULES = query(
            new Op.Id(0x4d, "schedules", THIRD),
            Query.ListSchedules.class,
            (out, list) -> out.text8(list.after()),
            in -> new Query.ListSchedules(in.text8("after")),
            ScheduleCodec::decodePage);

    static {
        SqsOps.ALL.forEach(QueueOps::add);
        JobOps.ALL.forEach(QueueOps::add);
    }

    private QueueOps() {}

    private static @Nullable Void nothing(byte[] reply) {
        return null;
    }

    private static <C extends QueueCommand, R> Op<C, R> command(
            Op.Id id,
            Class<C> type,
            BiConsumer<WireWriter, C> write,
            Function<WireReader, C> read,
            Function<byte[], R> reply,
            Function<C, Growth> growth,
            Op.Text<C> text) {
        return add(new Op<>(id, type, write, read, reply, growth, text));
    }

    private static <Q extends Query, R> Op<Q, R> query(
            Op.Id id,
            Class<Q> type,
            BiConsumer<WireWriter, Q> write,
            Function<WireReader, Q> read,
            Function<byte[], R> reply) {
        return add(new Op<>(id, type, write, read, reply, always(KEEPS, 0), (query, payload) -> ""));
    }

    private static <C, R> Op<C, R> add(Op<C, R> op) {
        if (BY_OPCODE[op.opcode()] != null || op.isQuery() != Query.class.isAssignableFrom(op.type())) {
            throw new IllegalStateException("opcode " + op.opcode() + " is not free for " + op);
        }
        BY_OPCODE[op.opcode()] = op;
        BY_TYPE.putIfAbsent(op.type(), op);
        return op;
    }

    // ---- finding a row

    /** Returns all rows, in the order of their opcodes. */
    public static List<Op<?, ?>> all() {
        List<Op<?, ?>> all = new ArrayList<>();
        for (Op<?, ?> op : BY_OPCODE) {
            if (op != null) {
                all.add(op);
            }
        }
        return all;
    }

    /** Returns the row whose opcode these bytes begin with; null if there is none. */
    public static @Nullable Op<?, ?> find(byte[] bytes) {
        return bytes.length == 0 ? null : find(bytes[0]);
    }

    static @Nullable Op<?, ?> find(byte opcode) {
        return BY_OPCODE[opcode & 0xFF];
    }

    /** Returns the row that decides the level of these bytes: as {@link #find(byte[])}, or that of a later step of a transaction. */
    public static @Nullable Op<?, ?> findNewest(byte[] bytes) {
        return TRANSACTION.begins(bytes) ? LongRows.newestOf(bytes) : find(bytes);
    }

    /** Returns the row by which this command is sent. */
    public static Op<?, ?> of(QueueCommand command) {
        if (command instanceof Push push && !PushOptions.NONE.equals(push.options())) {
            return push.options().needsLevel3() ? PUSH_TAGGED : PUSH_WITH;
        } else if (command instanceof SqsCommands.SqsSend send && SqsOps.hasLargeAttributes(send)) {
            return SqsOps.SEND_LARGE;
        } else if (command instanceof SqsCommands.SqsSetQueue set
                && !set.targetArn().isEmpty()) {
            return SqsOps.SET_QUEUE_WITH_ARN;
        }
        return ofType(command);
    }

    private static Op<?, ?> ofType(Object operation) {
        Op<?, ?> op = BY_TYPE.get(operation.getClass());
        if (op == null) {
            throw new IllegalStateException("QueueOps has no row for " + operation.getClass());
        }
        return op;
    }

    // ---- using it

    /** Returns the bytes of a command. */
    public static byte[] encode(QueueCommand command) {
        return of(command).encode(command);
    }

    /** Returns the bytes of a query. */
    public static byte[] encode(Query query) {
        return ofType(query).encode(query);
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
        Op<?, ?> op = BY_OPCODE[opcode];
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
