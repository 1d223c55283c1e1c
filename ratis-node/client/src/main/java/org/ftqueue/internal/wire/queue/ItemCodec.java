package org.ftqueue.internal.wire.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.ReplyCodes;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of items, and the replies that carry them. A time of day is milliseconds since 1970, and 0 if it is
 * not known. Each decoder throws {@link WireException} if the bytes are not what it reads. Thread-safe.
 */
public final class ItemCodec {
    /** No {@link #holder} is longer. */
    public static final int MAX_HOLDER_BYTES = Long.BYTES + 2 * 256;

    /** No {@link Head} is longer, with a lease before it. */
    public static final int MAX_HEAD_BYTES = 3 << 10;

    private static final int PUSHED_AT = 1;
    private static final int DUE_AT = 2;
    private static final int EXPIRES_AT = 3;
    private static final int HOLDER = 4;
    private static final int FAILURE = 5;
    private static final int GROUP = 6;
    private static final int BATCH = 7;
    private static final int DONE_AT = 8;

    /** The result itself is too long for a tag, and precedes the attributes. */
    private static final int RESULT_BYTES = 9;

    private static final int CANCELLED = 10;
    private static final int EXPIRED_LEASES = 11;

    private static final int NOT_FOUND = 0;

    private ItemCodec() {}

    // ---- parts of a record

    static WireWriter id(WireWriter out, ItemId id) {
        return out.u32(id.queueId()).u64(id.number()).u32(id.era());
    }

    static ItemId id(WireReader in) {
        return new ItemId(in.i32("queue of the id"), in.i64("number of the id"), in.i32("era of the id"));
    }

    /** Returns the {@link Attributes#storedBytes} bytes that precede a body in a queue and in a reply. */
    public static byte[] attributes(Attributes attributes) {
        WireWriter out = new WireWriter(attributes.storedBytes());
        attributes.values().forEach((name, value) -> out.text16(name).text16(value));
        return out.toByteArray();
    }

    /** Reads all that is left. */
    public static Attributes attributes(WireReader in) {
        if (in.remaining() == 0) {
            return Attributes.NONE;
        }
        TreeMap<String, String> values = new TreeMap<>();
        while (in.remaining() > 0) {
            String name = in.text16("attribute name");
            if (values.ceilingKey(name) != null) {
                throw new WireException("the names of attributes must ascend, and each may occur once");
            }
            values.put(name, in.text16("attribute value"));
        }
        return new Attributes(values);
    }

    /** Returns a {@link QueuedItem.Holder} as it is stored and sent. */
    public static byte[] holder(long sinceMillis, String identity, String worker) {
        return new WireWriter(64).u64(sinceMillis).text8(identity).text8(worker).toByteArray();
    }

    /** Reads what {@link #holder(long, String, String)} returned. */
    public static QueuedItem.Holder holder(WireReader in) {
        Optional<Instant> since = time(in.i64("holder since"));
        return new QueuedItem.Holder(in.text8("holder's identity"), in.text8("worker"), since);
    }

    /**
     * Returns a {@link QueuedItem.Failure} as it is sent.
     *
     * @param reason UTF-8
     * @param holder empty if there was none
     */
    public static byte[] failure(long atMillis, Label queue, int deliveries, byte[] reason, byte[] holder) {
        return new WireWriter(128)
                .u64(atMillis)
                .bytes8(queue.utf8())
                .u32(deliveries)
                .bytes16(reason)
                .raw(holder)
                .toByteArray();
    }

    private static QueuedItem.Failure failure(WireReader in) {
        Optional<Instant> at = time(in.i64("time of the failure"));
        Label queue = QueueFields.label(in);
        int deliveries = in.i32("deliveries before the failure");
        String reason = in.text16("reason");
        return new QueuedItem.Failure(
                reason, at, in.remaining() == 0 ? Optional.empty() : Optional.of(holder(in)), queue, deliveries);
    }

    private static Optional<Instant> time(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    // ---- items

    /**
     * All of a {@link QueuedItem} that precedes its attributes and its body.
     *
     * @param holder  from {@link ItemCodec#holder(long, String, String)}; empty if there is none
     * @param failure from {@link ItemCodec#failure(long, Label, int, byte[], byte[])}; likewise
     */
    @SuppressWarnings("ArrayRecordComponent") // It is only written.
    public record Head(
            ItemId id,
            Label queue,
            ItemState state,
            int deliveries,
            long pushedAtMillis,
            long dueAtMillis,
            long expiresAtMillis,
            byte[] holder,
            byte[] failure,
            Optional<Label> group,
            int attributeBytes,
            int length) {

        /** Writes it for an item of whose body so many bytes are sent. */
        public WireWriter writeTo(WireWriter out, int bodyBytes) {
            return endHead(writeFieldsTo(out), attributeBytes, bodyBytes);
        }

        /** As {@link #writeTo}, for an item that may have checkpoints; the batch is null unless it is a member of one. */
        public WireWriter writeWith(
                WireWriter out,
                int bodyBytes,
                @Nullable Label batch,
                ExpiredLeases expired,
                CheckpointField checkpoints) {
            writeFieldsTo(out);
            if (batch != null) {
                Tags.putNonEmpty(out, BATCH, batch.utf8());
            }
            if (expired.count() > 0) {
                out.u8(EXPIRED_LEASES).u16(2).u8(expired.count()).flag(expired.lastAttempt());
            }
            checkpoints.writeTo(out);
            return endHead(out, attributeBytes, bodyBytes);
        }

        /** As {@link #writeTo}, for an item that is cancelled. */
        public WireWriter writeAsCancelled(WireWriter out, int bodyBytes, long cancelledAtMillis) {
            Tags.putNonZero(writeFieldsTo(out), DONE_AT, cancelledAtMillis);
            Tags.put(out, CANCELLED, OptionRow.Kind.SWITCH, true);
            return endHead(out, attributeBytes, bodyBytes);
        }

        /** As {@link #writeTo}, for an item that is done. */
        public WireWriter writeAsDone(WireWriter out, int bodyBytes, long doneAtMillis, Optional<byte[]> result) {
            Tags.putNonZero(writeFieldsTo(out), DONE_AT, doneAtMillis);
            result.ifPresent(bytes -> out.u8(RESULT_BYTES).u16(Integer.BYTES).u32(bytes.length));
            return endHead(out, attributeBytes, bodyBytes).raw(result.orElse(new byte[0]));
        }

        /** Writes it up to its last tagged field, which those of {@link SqsItemFields} may follow. */
        public WireWriter writeFieldsTo(WireWriter out) {
            ItemCodec.id(out, id)
                    .bytes8(queue.utf8())
                    .u8(state.code())
                    .u32(deliveries)
                    .u32(length);
            Tags.putNonZero(out, PUSHED_AT, pushedAtMillis);
            Tags.putNonZero(out, DUE_AT, dueAtMillis);
            Tags.putNonZero(out, EXPIRES_AT, expiresAtMillis);
            Tags.putNonEmpty(out, HOLDER, holder);
            Tags.putNonEmpty(out, FAILURE, failure);
            // Under C1, a lambda that captures is a call into the JVM, so the code for each item has none.
            if (group.isPresent()) {
                Tags.putNonEmpty(out, GROUP, group.get().utf8());
            }
            return out;
        }
    }

    /** Writes the end of a {@link Head}, after its tagged fields. */
    public static WireWriter endHead(WireWriter out, int attributeBytes, int bodyBytes) {
        return Tags.end(out).u16(attributeBytes).u32(bodyBytes);
    }

    static QueuedItem item(WireReader in) {
        return item(in, CheckpointField.TAG, (item, tags) -> item);
    }

    static <T> T item(WireReader in, int lastKnownTag, BiFunction<QueuedItem, Tags, T> result) {
        ItemId id = id(in);
        Label queue = QueueFields.label(in);
        ItemState state = stateOfReply(in.u8("state"));
        int deliveries = in.i32("deliveries");
        int length = in.count32("length", Item.MAX_BYTES);
        Tags tags = Tags.ofReply(in, lastKnownTag);
        int attributeBytes = in.u16("attribute bytes");
        int bodyBytes = in.count32("body bytes", length);
        Optional<Integer> resultBytes = tags.get(
                RESULT_BYTES, "result", field -> field.count32("result bytes", AcknowledgeWith.MAX_RESULT_BYTES));
        Optional<byte[]> itsResult =
                resultBytes.isEmpty() ? Optional.empty() : Optional.of(in.raw(resultBytes.get(), "result"));
        QueuedItem item = new QueuedItem(
                id,
                queue,
                state,
                deliveries,
                time(tags.nonZero(PUSHED_AT, "pushed at")),
                time(tags.nonZero(DUE_AT, "due at")),
                time(tags.nonZero(EXPIRES_AT, "expires at")),
                tags.get(HOLDER, "holder", ItemCodec::holder),
                tags.get(FAILURE, "failure", ItemCodec::failure),
                tags.get(GROUP, "group", name -> Label.ofUtf8(name.rest())),
                attributes(new WireReader(in.raw(attributeBytes, "attributes"))),
                length,
                in.raw(bodyBytes, "body"),
                tags.get(BATCH, "batch", name -> Label.ofUtf8(name.rest())),
                time(tags.nonZero(DONE_AT, "done at")),
                itsResult,
                tags.get(CheckpointField.TAG, "checkpoints", CheckpointField::read)
                        .orElse(Checkpoints.NONE),
                tags.get(CANCELLED, "cancelled", field -> field.flag("cancelled"))
                        .orElse(false));
        return result.apply(item, tags);
    }

    private static ItemState stateOfReply(int code) {
        return ReplyCodes.constant(code, ItemState::code, ItemState.UNKNOWN);
    }

    private static ItemState state(int code, ItemState last) {
        Optional<ItemState> state = ItemState.ofCode(code);
        if (state.isEmpty() || code > last.code()) {
            throw new WireException("state is " + code + ", 1 to " + last.code() + " is allowed");
        }
        return state.get();
    }

    /**
     * Returns a reply that ends with a count and items. Each item is copied once.
     *
     * @param before the part of the reply that precedes the count
     * @param heads  for each item, what precedes its stored bytes
     * @param stored for each item, its attributes and as much of its body as its head says
     */
    public static <B> byte[] items(byte[] before, List<byte[]> heads, List<B> stored, QueueReplies.Bodies<B> bodies) {
        int length = before.length + QueueReplies.BEFORE_ELEMENTS;
        for (int i = 0; i < heads.size(); i++) {
            length += heads.get(i).length + bodies.length(stored.get(i));
        }
        byte[] reply = new byte[length];
        int at = put(
                reply,
                put(reply, 0, before),
                new WireWriter(2).u16(heads.size()).toByteArray());
        for (int i = 0; i < heads.size(); i++) {
            at = put(reply, at, heads.get(i));
            bodies.copy(stored.get(i), reply, at);
            at += bodies.length(stored.get(i));
        }
        return reply;
    }

    private static int put(byte[] reply, int at, byte[] part) {
        System.arraycopy(part, 0, reply, at, part.length);
        return at + part.length;
    }

    /** Decodes the reply of {@link DeliveryOps#TAKE_ITEMS}: a lease before each item. */
    public static List<TakenItem> decodeTaken(byte[] reply) {
        return new WireReader(reply).whole("items", in -> in.list(in.u16("item count"), ItemCodec::taken));
    }

    private static TakenItem taken(WireReader in) {
        Lease lease = QueueFields.lease(in);
        return item(
                in,
                CheckpointField.TAG,
                (item, tags) -> new TakenItem(
                        lease,
                        item,
                        tags.get(EXPIRED_LEASES, "expired leases", ItemCodec::expiredLeases)
                                .orElse(ExpiredLeases.NONE)));
    }

    private static ExpiredLeases expiredLeases(WireReader in) {
        return ExpiredLeases.of(in.u8("expired leases"), in.flag("last attempt"));
    }

    /** Decodes the reply of {@link JobOps#STATUS}: the count 1, and the item. */
    public static QueuedItem decodeStatus(byte[] reply) {
        return new WireReader(reply).whole("status", in -> {
            if (in.u16("item count") != 1) {
                throw new WireException("a status has one item");
            }
            return item(in);
        });
    }

    // ---- pages

    /** Writes a cursor, or that there is none. */
    public static WireWriter cursor(WireWriter out, Optional<ItemPage.Cursor> cursor) {
        out.flag(cursor.isPresent());
        cursor.ifPresent(at -> out.u32(at.queueId()).u64(at.number()).u64(at.end()));
        return out;
    }

    static Optional<ItemPage.Cursor> cursor(WireReader in) {
        return in.flag("cursor")
                ? Optional.of(new ItemPage.Cursor(
                        in.i32("queue of the cursor"), in.i64("number of the cursor"), in.i64("end of the cursor")))
                : Optional.empty();
    }

    /** Decodes the reply of {@link ItemOps#ITEMS}: a cursor, then the items. */
    public static ItemPage decodePage(byte[] reply) {
        return new WireReader(reply).whole("page", in -> {
            Optional<ItemPage.Cursor> next = cursor(in);
            return new ItemPage(in.list(in.u16("item count"), ItemCodec::item), next);
        });
    }

    // ---- small replies

    /**
     * Returns the reply of {@link PushOps#PUSH_FOR_IDS}. The ids of one push are consecutive.
     *
     * @param first the id of the first item; empty if none was stored
     */
    public static byte[] pushed(long ready, Optional<ItemId> first, int count) {
        WireWriter out = new WireWriter(32).u64(ready).u16(first.isPresent() ? count : 0);
        first.ifPresent(id -> id(out, id));
        return out.toByteArray();
    }

    /** Decodes what {@link #pushed} returned. */
    public static Pushed decodePushed(byte[] reply) {
        return new WireReader(reply).whole("ids", in -> {
            long ready = in.i64("ready items");
            int count = in.u16("id count");
            if (count > QueueCommand.MAX_BATCH) {
                throw new WireException("id count is " + count + ", at most " + QueueCommand.MAX_BATCH + " is allowed");
            }
            List<ItemId> ids = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                ids.add(i == 0 ? id(in) : ids.get(0).plus(i));
            }
            return new Pushed(ready, ids);
        });
    }

    /** Returns the reply of {@link DeliveryOps#GIVE_BACK}. */
    public static byte[] givenBack(GivenBack result) {
        return QueueFields.optionalLabel(new WireWriter(32), result.deadLetters())
                .u64(result.delayMillis())
                .toByteArray();
    }

    /** Decodes what {@link #givenBack} returned. */
    public static GivenBack decodeGivenBack(byte[] reply) {
        return new WireReader(reply)
                .whole("result", in -> new GivenBack(QueueFields.optionalLabel(in), in.i64("delay")));
    }

    /** Returns the reply of {@link ItemOps#DELETE} and {@link ItemOps#RETRY}: for each id a state, or none if it was not found. */
    public static byte[] states(List<Optional<ItemState>> states) {
        WireWriter out = new WireWriter(QueueReplies.BEFORE_ELEMENTS + states.size()).u16(states.size());
        states.forEach(state -> out.u8(state.map(ItemState::code).orElse(NOT_FOUND)));
        return out.toByteArray();
    }

    /** Decodes what {@link #states} returned. */
    public static List<Optional<ItemState>> decodeStates(byte[] reply) {
        return new WireReader(reply)
                .whole("states", in -> in.list(in.u16("id count"), ItemCodec::optionalStateOfReply));
    }

    private static Optional<ItemState> optionalStateOfReply(WireReader in) {
        int code = in.u8("state");
        return code == NOT_FOUND ? Optional.empty() : Optional.of(stateOfReply(code));
    }

    static Optional<ItemState> optionalState(WireReader in, ItemState last) {
        int code = in.u8("state");
        return code == NOT_FOUND ? Optional.empty() : Optional.of(state(code, last));
    }
}
