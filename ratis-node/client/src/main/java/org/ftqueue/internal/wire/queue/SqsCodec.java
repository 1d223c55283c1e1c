package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.internal.queue.SqsReplies.Definition;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** Encodes and decodes {@code SqsReplies}. Each decoder throws {@link WireException} if the bytes are malformed. Thread-safe. */
public final class SqsCodec {
    private SqsCodec() {}

    static WireWriter texts(WireWriter out, Map<String, String> sorted) {
        out.u8(sorted.size());
        sorted.forEach((name, value) -> out.text16(name).text16(value));
        return out;
    }

    static Map<String, String> texts(WireReader in) {
        TreeMap<String, String> values = new TreeMap<>();
        for (int left = in.u8("name count"); left > 0; left--) {
            String name = in.text16("name");
            if (values.ceilingKey(name) != null) {
                throw new WireException("names must ascend, and each may occur once");
            }
            values.put(name, in.text16("value"));
        }
        return values;
    }

    private static <E> E oneOf(WireReader in, String field, E[] values) {
        int code = in.u8(field);
        if (code >= values.length) {
            throw new WireException(field + " is " + code + ", 0 to " + (values.length - 1) + " is allowed");
        }
        return values[code];
    }

    // ---- messages

    /** Returns the reply of {@link SqsOps#PUSH_JOBS}. */
    public static byte[] ids(List<ItemId> ids) {
        WireWriter out = new WireWriter().u16(ids.size());
        ids.forEach(id -> ItemCodec.id(out, id));
        return out.toByteArray();
    }

    /** Returns the reply of {@link SqsOps#SEND}. */
    public static byte[] stored(Stored stored) {
        WireWriter out =
                new WireWriter(64).u64(stored.salt()).u8(stored.receipts().size());
        for (Receipt receipt : stored.receipts()) {
            out.u8(receipt.status().ordinal());
            receipt.id().ifPresent(id -> ItemCodec.id(out, id));
        }
        return out.toByteArray();
    }

    /** Decodes the reply of {@link SqsOps#SEND}. */
    public static Stored decodeStored(byte[] reply) {
        return new WireReader(reply)
                .whole("receipts", in -> new Stored(in.i64("salt"), in.list(in.u8("count"), SqsCodec::receipt)));
    }

    private static Receipt receipt(WireReader in) {
        Status status = status(in);
        return new Receipt(status, status == Status.DONE ? Optional.of(ItemCodec.id(in)) : Optional.empty());
    }

    private static Status status(WireReader in) {
        return oneOf(in, "status", Status.values());
    }

    /** Returns the part of the reply of {@link SqsOps#RECEIVE} that precedes its items. */
    public static byte[] beforeDeliveries(long salt, long epoch) {
        return new WireWriter(16).u64(salt).u64(epoch).toByteArray();
    }

    /** Returns the part of a {@link Delivery} that precedes its item. */
    public static WireWriter beforeItem(Lease lease, long firstReceivedMillis, boolean dead) {
        return QueueFields.lease(new WireWriter(160), lease)
                .u64(firstReceivedMillis)
                .flag(dead);
    }

    /** Decodes the reply of {@link SqsOps#RECEIVE}. */
    public static Received decodeReceived(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "messages",
                        in -> new Received(
                                in.i64("salt"), in.i64("epoch"), in.list(in.u16("count"), SqsCodec::delivery)));
    }

    private static Delivery delivery(WireReader in) {
        Lease lease = QueueFields.lease(in);
        long firstReceivedMillis = in.i64("first received");
        boolean dead = in.flag("dead");
        return ItemCodec.item(
                in,
                SqsItemFields.LAST_TAG,
                (item, tags) -> new Delivery(
                        lease,
                        firstReceivedMillis,
                        dead,
                        item,
                        SqsItemFields.isMoved(tags),
                        SqsItemFields.large(tags)));
    }

    /** Returns the reply of {@link SqsOps#SETTLE}. */
    public static byte[] statuses(List<Status> statuses) {
        WireWriter out = new WireWriter(16).u8(statuses.size());
        statuses.forEach(status -> out.u8(status.ordinal()));
        return out.toByteArray();
    }

    /** Decodes the reply of {@link SqsOps#SETTLE}. */
    public static List<Status> decodeStatuses(byte[] reply) {
        return new WireReader(reply).whole("statuses", in -> in.list(in.u8("count"), SqsCodec::status));
    }

    // ---- queues

    /** Writes a definition as it is sent and stored. */
    public static WireWriter definition(WireWriter out, Definition definition) {
        return texts(texts(out, definition.attributes()), definition.tags())
                .u64(definition.createdMillis())
                .u64(definition.modifiedMillis());
    }

    /** Reads a definition. */
    public static Definition definition(WireReader in) {
        return new Definition(texts(in), texts(in), in.i64("created"), in.i64("modified"));
    }

    /** Writes tasks as they are sent and stored. */
    public static WireWriter tasks(WireWriter out, List<MoveTask> tasks) {
        out.u8(tasks.size());
        for (MoveTask task : tasks) {
            QueueFields.optionalLabel(out.u64(task.number()), task.destination())
                    .u16(task.perSecond());
            out.u64(task.startedMillis()).u64(task.toMove()).u64(task.moved());
            out.u8(task.state().ordinal()).text16(task.failure());
        }
        return out;
    }

    /** Reads tasks. */
    public static List<MoveTask> tasks(WireReader in) {
        return in.list(in.u8("task count"), SqsCodec::task);
    }

    private static MoveTask task(WireReader in) {
        return new MoveTask(
                in.i64("task"),
                QueueFields.optionalLabel(in),
                in.u16("rate"),
                in.i64("started"),
                in.i64("to move"),
                in.i64("moved"),
                oneOf(in, "state", MoveState.values()),
                in.text16("failure"));
    }

    /** Returns the reply of {@link SqsOps#DESCRIBE}. */
    public static byte[] description(Description queue) {
        WireWriter out = QueueFields.options(definition(new WireWriter(256), queue.definition()), queue.options());
        return tasks(out.u64(queue.ready()).u64(queue.leased()).u64(queue.delayed()), queue.tasks())
                .toByteArray();
    }

    /** Decodes the reply of {@link SqsOps#DESCRIBE}. */
    public static Description decodeDescription(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "queue",
                        in -> new Description(
                                definition(in),
                                QueueFields.options(in),
                                in.i64("ready"),
                                in.i64("leased"),
                                in.i64("delayed"),
                                tasks(in)));
    }

    /** Returns the reply of {@link SqsOps#LIST}. */
    public static byte[] labels(List<Label> labels) {
        WireWriter out = new WireWriter(256).u16(labels.size());
        labels.forEach(label -> out.bytes8(label.utf8()));
        return out.toByteArray();
    }

    /** Decodes the reply of {@link SqsOps#LIST}. */
    public static List<Label> decodeLabels(byte[] reply) {
        return new WireReader(reply).whole("labels", in -> in.list(in.u16("count"), QueueFields::label));
    }
}
