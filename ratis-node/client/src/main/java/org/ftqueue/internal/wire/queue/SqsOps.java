package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.optionalLabel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.Handle;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsDescribe;
import org.ftqueue.api.SqsCommands.SqsList;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The rows of {@link QueueOps} for {@code SqsCommands}. Must not use that class, which adds these rows while it is initialised. */
public final class SqsOps {
    /** Bounds what one remembered token or id takes of the heap. */
    static final int TOKEN_BYTES = 40;

    /** All numbers and choices of a queue together have fewer characters. */
    private static final int SHORT_SETTINGS = 80;

    public static final Op<SqsSetQueue, String> SET_QUEUE = setQueue(id(0x28, "sqs-set-queue"), false);

    public static final Op<SqsSetQueue, String> SET_QUEUE_WITH_ARN =
            setQueue(new Op.Id(0x39, "sqs-set-queue", " with an ARN", Level.FOURTH), true);

    public static final Op<SqsClear, Long> CLEAR = new Op<>(
            id(0x29, "sqs-clear"),
            SqsClear.class,
            (out, clear) -> head(out, clear, clear.token()).flag(clear.destroy()),
            in -> new SqsClear(label(in), in.text8("token"), in.flag("destroy")),
            QueueReplies::decodeNumber,
            Growth.always(Growth.Kind.CLEARS, 0),
            (clear, payload) -> text(clear) + (clear.destroy() ? ": destroy" : ": purge"));

    public static final Op<SqsSend, Stored> SEND = send(id(0x2a, "sqs-send"), false);

    public static final Op<SqsSend, Stored> SEND_LARGE =
            send(new Op.Id(0x3a, "sqs-send", " with more than 16000 bytes of attributes", Level.FOURTH), true);

    public static final Op<SqsReceive, Received> RECEIVE = new Op<>(
            id(0x2b, "sqs-receive"),
            SqsReceive.class,
            (out, receive) -> head(out, receive, receive.token())
                    .u8(receive.count())
                    .u32(receive.visibilitySeconds())
                    .text8(receive.worker())
                    .u8(receive.halvings()),
            in -> new SqsReceive(
                    label(in),
                    in.text8("token"),
                    in.u8("count"),
                    in.i32("visibility"),
                    in.text8("worker"),
                    in.u8("halvings")),
            SqsCodec::decodeReceived,
            receive -> Growth.delivers(
                    List.of(QueueRef.of(receive.queue())),
                    receive.count(),
                    true,
                    receive.count() * (ItemCodec.MAX_HEAD_BYTES + TOKEN_BYTES)),
            (receive, payload) -> text(receive) + ": " + receive.count());

    public static final Op<SqsSettle, List<Status>> SETTLE = new Op<>(
            id(0x2c, "sqs-settle"),
            SqsSettle.class,
            SqsOps::writeSettle,
            (in, level) -> new SqsSettle(
                    label(in), in.text8("token"), in.list(in.u8("change count"), each -> readChange(each, level))),
            SqsCodec::decodeStatuses,
            Growth.always(Growth.Kind.KEEPS, 0),
            (settle, payload) -> text(settle) + ": "
                    + settle.changes().stream().map(SqsOps::text).collect(Collectors.joining(", ")));

    public static final Op<SqsDelete, List<Status>> DELETE = new Op<>(
            new Op.Id(0x38, "sqs-delete", Level.FOURTH),
            SqsDelete.class,
            SqsOps::writeDelete,
            in -> new SqsDelete(label(in), in.list(in.u8("handle count"), SqsOps::readHandle)),
            SqsCodec::decodeStatuses,
            Growth.always(Growth.Kind.KEEPS, 0),
            (delete, payload) -> text(delete) + ": "
                    + delete.handles().stream()
                            .map(handle -> handle.lease().toString())
                            .collect(Collectors.joining(", ")));

    public static final Op<SqsStartMove, Long> START_MOVE = new Op<>(
            id(0x2d, "sqs-start-move"),
            SqsStartMove.class,
            (out, start) -> optionalLabel(head(out, start, start.token()), start.destination())
                    .u16(start.perSecond()),
            in -> new SqsStartMove(label(in), in.text8("token"), optionalLabel(in), in.u16("rate")),
            QueueReplies::decodeNumber,
            start -> Growth.moves(List.of(QueueRef.of(start.queue())), 0, 1),
            (start, payload) -> text(start)
                    + start.destination().map(to -> " to '" + to + "'").orElse(""));

    public static final Op<SqsCancelMove, Long> CANCEL_MOVE = new Op<>(
            id(0x2e, "sqs-cancel-move"),
            SqsCancelMove.class,
            (out, cancel) -> out.bytes8(cancel.queue().utf8()).u64(cancel.task()),
            in -> new SqsCancelMove(label(in), in.i64("task")),
            QueueReplies::decodeNumber,
            Growth.always(Growth.Kind.KEEPS, 0),
            (cancel, payload) -> text(cancel) + ": task " + cancel.task());

    public static final Op<SqsDescribe, Description> DESCRIBE = new Op<>(
            id(0x50, "sqs-show"),
            SqsDescribe.class,
            (out, show) -> out.bytes8(show.queue().utf8()),
            in -> new SqsDescribe(label(in)),
            SqsCodec::decodeDescription,
            Growth.always(Growth.Kind.KEEPS, 0),
            (show, payload) -> "");

    public static final Op<SqsList, List<Label>> LIST = new Op<>(
            id(0x51, "sqs-list"),
            SqsList.class,
            SqsOps::writeList,
            in -> new SqsList(
                    in.text16("prefix"), optionalLabel(in), in.u16("rows"), optionalLabel(in), in.flag("only ignored")),
            SqsCodec::decodeLabels,
            Growth.always(Growth.Kind.KEEPS, 0),
            (list, payload) -> "");

    public static final Op<PushJobs, List<ItemId>> PUSH_JOBS = PushJobsRow.op();

    static final List<Op<?, ?>> ALL = List.of(
            SET_QUEUE,
            CLEAR,
            SEND,
            RECEIVE,
            SETTLE,
            START_MOVE,
            CANCEL_MOVE,
            DESCRIBE,
            LIST,
            DELETE,
            SET_QUEUE_WITH_ARN,
            SEND_LARGE,
            PUSH_JOBS);

    private SqsOps() {}

    private static Op<SqsSetQueue, String> setQueue(Op.Id id, boolean withArn) {
        return new Op<>(
                id,
                SqsSetQueue.class,
                SqsOps::writeSetQueue,
                in -> readSetQueue(in, withArn),
                reply -> new WireReader(reply).restAsText("attribute"),
                SqsOps::growth,
                (set, payload) -> text(set)
                        + (set.create() ? ", create " : " ")
                        + set.attributes().keySet());
    }

    private static Op<SqsSend, Stored> send(Op.Id id, boolean withLarge) {
        return new Op<>(
                id,
                SqsSend.class,
                (out, send) -> writeSend(out, send, withLarge),
                (in, level) -> readSend(in, withLarge, level),
                SqsCodec::decodeStored,
                SqsOps::growth,
                (send, payload) -> PushTable.plainText(
                        new QueueCommand.Push(
                                QueueRef.of(send.queue()),
                                send.messages().stream().map(Message::body).toList()),
                        payload));
    }

    static boolean hasLargeAttributes(SqsSend send) {
        return send.messages().stream().anyMatch(message -> !message.large().isEmpty());
    }

    /** Returns a send, a push or a receive with these {@link SqsSend#halvings}; empty if it has them already, or is another command. */
    public static Optional<byte[]> withHalvings(byte[] command, int halvings) {
        int last = command.length - 1;
        if (last < 1
                || !(SEND.begins(command)
                        || SEND_LARGE.begins(command)
                        || RECEIVE.begins(command)
                        || PUSH_JOBS.begins(command))
                || command[last] == halvings) {
            return Optional.empty();
        }
        byte[] changed = command.clone();
        changed[last] = (byte) halvings;
        return Optional.of(changed);
    }

    private static Op.Id id(int opcode, String name) {
        return new Op.Id(opcode, name, Level.THIRD);
    }

    private static WireWriter head(WireWriter out, QueueCommand.Sqs command, String token) {
        return out.bytes8(command.queue().utf8()).text8(token);
    }

    private static String text(QueueCommand.Sqs command) {
        return "'" + command.queue() + "'";
    }

    private static String text(Change change) {
        return switch (change.seconds()) {
            case Change.DELETE -> "delete " + change.lease();
            case Change.UNDO -> "undo " + change.lease();
            default -> "hide " + change.lease() + " for " + change.seconds() + " s";
        };
    }

    /** A full cluster still accepts the short settings that help to drain it. A text may take two bytes for each character. */
    private static Growth growth(SqsSetQueue set) {
        int characters =
                set.attributes().values().stream().mapToInt(String::length).sum()
                        + set.targetArn().length();
        boolean adds = set.create() || !set.tags().isEmpty() || characters > SHORT_SETTINGS;
        return adds
                ? Growth.adds(
                        QueueRef.of(set.queue()),
                        (long) characters + set.tags().size(),
                        0,
                        2 + set.tags().size(),
                        characters)
                : Growth.NONE;
    }

    private static Growth growth(SqsSend send) {
        long bytes = 0;
        for (Message message : send.messages()) {
            bytes += Math.max(1, message.size());
        }
        return Growth.adds(QueueRef.of(send.queue()), bytes, send.messages().size(), 1, 0);
    }

    private static void writeSetQueue(WireWriter out, SqsSetQueue set) {
        SqsCodec.texts(head(out, set, set.token()).flag(set.create()), set.attributes());
        out.flag(set.redrive().isPresent());
        set.redrive().ifPresent(options -> QueueFields.options(out, options));
        SqsCodec.texts(out, set.tags()).u8(set.untagged().size());
        set.untagged().forEach(out::text16);
        if (!set.targetArn().isEmpty()) {
            out.text16(set.targetArn());
        }
    }

    private static SqsSetQueue readSetQueue(WireReader in, boolean withArn) {
        SqsSetQueue set = new SqsSetQueue(
                label(in),
                in.text8("token"),
                in.flag("create"),
                SqsCodec.texts(in),
                in.flag("redrive") ? Optional.of(QueueFields.options(in)) : Optional.empty(),
                SqsCodec.texts(in),
                in.list(in.u8("key count"), each -> each.text16("key")),
                withArn ? in.text16("ARN") : "");
        if (withArn && set.targetArn().isEmpty()) {
            throw new WireException("the ARN is empty; use the opcode without one");
        }
        return set;
    }

    private static void writeSend(WireWriter out, SqsSend send, boolean withLarge) {
        head(out, send, send.token()).u8(send.messages().size());
        for (Message message : send.messages()) {
            out.bytes32(message.body()).bytes16(ItemCodec.attributes(message.attributes()));
            out.u32(message.size()).u32(message.delaySeconds());
            optionalLabel(out, message.group()).text8(message.deduplicationId()).flag(message.idFromContent());
            if (withLarge) {
                SqsItemFields.write(out, message.large());
            }
        }
        out.u8(send.halvings());
    }

    private static SqsSend readSend(WireReader in, boolean withLarge, Level level) {
        SqsSend send = new SqsSend(
                label(in),
                in.text8("token"),
                in.list(in.u8("message count"), each -> readMessage(each, withLarge, level)),
                in.u8("halvings"));
        if (withLarge && !hasLargeAttributes(send)) {
            throw new WireException("no message has large attributes; use the opcode without them");
        }
        return send;
    }

    private static Message readMessage(WireReader in, boolean withLarge, Level level) {
        byte[] body = in.bytes32("body", Item.MAX_BYTES);
        Attributes attributes = ItemCodec.attributes(new WireReader(in.bytes16("attributes")));
        int size = in.i32("size");
        int delay = in.i32("delay");
        boolean allowed = allows(level, delay, SqsCommands.OF_QUEUE, SqsCommands.MAX_DELAY_SECONDS);
        // Earlier versions report a wrong delay only if the rest of the message is valid.
        Message message = new Message(
                body,
                attributes,
                size,
                allowed ? delay : 0,
                optionalLabel(in),
                in.text8("deduplication id"),
                in.flag("id from content"),
                withLarge ? SqsItemFields.read(in) : List.of());
        if (!allowed) {
            throw outOfBounds("the delay", delay, SqsCommands.OF_QUEUE, SqsCommands.MAX_DELAY_SECONDS);
        }
        return message;
    }

    /** Below level 8, Amazon's bounds hold. From then on, only those of the command's record do. */
    private static boolean allows(Level level, int seconds, int least, int mostAtAmazon) {
        return level.isAtLeast(Level.EIGHTH) || (seconds >= least && seconds <= mostAtAmazon);
    }

    /** Has the words of earlier versions, since replicas store and compare them. */
    private static WireException outOfBounds(String what, int seconds, int least, int most) {
        return new WireException(what + " must be from " + least + " to " + most + ", not " + seconds);
    }

    private static void writeSettle(WireWriter out, SqsSettle settle) {
        head(out, settle, settle.token()).u8(settle.changes().size());
        for (Change change : settle.changes()) {
            QueueFields.lease(out.u64(change.epoch()), change.lease()).u32(change.seconds());
        }
    }

    private static Change readChange(WireReader in, Level level) {
        long epoch = in.i64("epoch");
        Lease lease = QueueFields.lease(in);
        int seconds = in.i32("seconds");
        if (!allows(level, seconds, Change.UNDO, SqsCommands.MAX_VISIBILITY_SECONDS)) {
            throw outOfBounds("the visibility timeout", seconds, Change.UNDO, SqsCommands.MAX_VISIBILITY_SECONDS);
        }
        return new Change(epoch, lease, seconds);
    }

    private static void writeDelete(WireWriter out, SqsDelete delete) {
        out.bytes8(delete.queue().utf8()).u8(delete.handles().size());
        for (Handle handle : delete.handles()) {
            QueueFields.lease(out.u64(handle.epoch()), handle.lease())
                    .flag(handle.id().isPresent());
            handle.id().ifPresent(id -> ItemCodec.id(out, id));
        }
    }

    private static Handle readHandle(WireReader in) {
        return new Handle(
                in.i64("epoch"),
                QueueFields.lease(in),
                in.flag("moved") ? Optional.of(ItemCodec.id(in)) : Optional.empty());
    }

    private static void writeList(WireWriter out, SqsList list) {
        optionalLabel(out.text16(list.prefix()), list.after()).u16(list.rows());
        optionalLabel(out, list.sourcesOf()).flag(list.onlyIgnored());
    }
}
