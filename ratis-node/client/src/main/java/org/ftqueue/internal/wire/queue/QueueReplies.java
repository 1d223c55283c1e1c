package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** Encodes and decodes the replies of queue operations. Each decoder throws {@link WireException} if the bytes are not its reply. */
public final class QueueReplies {
    /** Bytes before the elements of a reply with items, leased items or other replies: their count. */
    public static final int BEFORE_ELEMENTS = Short.BYTES;

    /** Bytes before each item, and before each reply in that of a transaction: its length. */
    public static final int BESIDE_ITEM = Integer.BYTES;

    /** Bytes before each leased item: its lease and its length. */
    public static final int BESIDE_LEASED_ITEM = 20;

    /** So many leased items fit a reply, whatever their sizes in a full batch are. */
    public static final int ALWAYS_FITTING_LEASES =
            (Envelope.MAX_COMMAND_BYTES - QueueCommand.MAX_BATCH_BYTES - BEFORE_ELEMENTS) / BESIDE_LEASED_ITEM;

    /** Longest answer to one operation of a transaction: a full batch of items, with their lengths. */
    private static final int MAX_REPLY_BYTES = 2 * QueueCommand.MAX_BATCH_BYTES;

    /** A rate is sent as the number of items in so many seconds. */
    private static final int RATE_SECONDS = 1_000;

    private static final long UNKNOWN_RATE = -1;

    private QueueReplies() {}

    // ---- numbers

    public static byte[] number(long value) {
        byte[] reply = new byte[Long.BYTES];
        long rest = value;
        for (int at = Long.BYTES - 1; rest != 0; rest >>>= Byte.SIZE) {
            reply[at--] = (byte) rest;
        }
        return reply;
    }

    public static long decodeNumber(byte[] reply) {
        WireReader in = new WireReader(reply);
        long value = in.i64("number");
        in.expectEnd("number");
        return value;
    }

    // ---- items

    /**
     * Supplies the bytes of the items of a reply, wherever they are stored.
     *
     * @param <B> refers to the bytes of one item
     */
    public interface Bodies<B> {
        /** Returns how many bytes the item has. */
        int length(B body);

        /** Copies all bytes of the item into {@code target}, from {@code offset} on. */
        void copy(B body, byte[] target, int offset);
    }

    /** Returns the reply of a pop or a top. Each item is copied once. */
    public static <B> byte[] items(List<B> items, Bodies<B> bodies) {
        byte[] reply = withCount(items, bodies, BESIDE_ITEM);
        int at = BEFORE_ELEMENTS;
        for (int i = 0; i < items.size(); i++) {
            at = put(reply, at, items.get(i), bodies);
        }
        return reply;
    }

    /** Returns the reply of a take, with one lease for each item. Each item is copied once. */
    public static <B> byte[] leasedItems(List<Lease> leases, List<B> items, Bodies<B> bodies) {
        byte[] reply = withCount(items, bodies, BESIDE_LEASED_ITEM);
        WireWriter lease = new WireWriter(BESIDE_LEASED_ITEM);
        int at = BEFORE_ELEMENTS;
        for (int i = 0; i < items.size(); i++) {
            lease.truncate(0);
            QueueFields.lease(lease, leases.get(i));
            System.arraycopy(lease.array(), 0, reply, at, lease.length());
            at = put(reply, at + lease.length(), items.get(i), bodies);
        }
        return reply;
    }

    /** Returns an array of the reply's length, which holds the count of the items and then zeros. */
    private static <B> byte[] withCount(List<B> items, Bodies<B> bodies, int besideEach) {
        int count = items.size();
        int length = BEFORE_ELEMENTS;
        for (int i = 0; i < count; i++) {
            length += besideEach + bodies.length(items.get(i));
        }
        byte[] reply = new byte[length];
        reply[0] = (byte) (count >>> Byte.SIZE);
        reply[1] = (byte) count;
        return reply;
    }

    /** Writes the length and the bytes of an item over zeros, and returns where they end. */
    private static <B> int put(byte[] reply, int at, B item, Bodies<B> bodies) {
        int length = bodies.length(item);
        for (int rest = length, last = at + BESIDE_ITEM - 1; rest != 0; rest >>>= Byte.SIZE) {
            reply[last--] = (byte) rest;
        }
        bodies.copy(item, reply, at + BESIDE_ITEM);
        return at + BESIDE_ITEM + length;
    }

    public static List<byte[]> decodeItems(byte[] reply) {
        return new WireReader(reply).whole("items", QueueFields::items);
    }

    public static List<LeasedItem> decodeLeasedItems(byte[] reply) {
        return new WireReader(reply).whole("items", in -> in.list(in.u16("item count"), QueueReplies::leasedItem));
    }

    private static LeasedItem leasedItem(WireReader in) {
        return new LeasedItem(QueueFields.lease(in), in.bytes32("item", Item.MAX_BYTES));
    }

    // ---- transactions

    public static byte[] replies(List<byte[]> replies) {
        int length = BEFORE_ELEMENTS;
        for (byte[] reply : replies) {
            length += BESIDE_ITEM + reply.length;
        }
        WireWriter out = new WireWriter(length);
        out.u16(replies.size());
        replies.forEach(out::bytes32);
        return out.array();
    }

    /** Returns the replies to the operations of a transaction, in their order. */
    public static List<byte[]> decodeReplies(byte[] reply) {
        return new WireReader(reply)
                .whole("replies", in -> in.list(in.u16("reply count"), each -> each.bytes32("reply", MAX_REPLY_BYTES)));
    }

    // ---- queues

    public static byte[] page(QueuePage page) {
        WireWriter out = new WireWriter(1024);
        out.u32(page.lastId()).flag(page.more()).u16(page.queues().size());
        for (QueueSummary queue : page.queues()) {
            summary(out, queue);
        }
        return out.toByteArray();
    }

    public static QueuePage decodePage(byte[] reply) {
        return new WireReader(reply).whole("page", in -> {
            int lastId = in.i32("last id");
            boolean more = in.flag("more");
            return new QueuePage(in.list(in.u16("rows"), QueueReplies::summary), lastId, more);
        });
    }

    private static void summary(WireWriter out, QueueSummary queue) {
        out.u32(queue.id()).bytes8(queue.label().utf8()).u64(queue.size()).u64(queue.bytes());
        out.u64(queue.pushed()).u64(queue.popped());
    }

    private static QueueSummary summary(WireReader in) {
        return new QueueSummary(
                in.i32("id"),
                QueueFields.label(in),
                in.i64("size"),
                in.i64("bytes"),
                in.i64("pushed"),
                in.i64("popped"));
    }

    public static byte[] limitsReply(QueueLimits limits) {
        return QueueFields.limits(new WireWriter(20), limits).toByteArray();
    }

    public static QueueLimits decodeLimits(byte[] reply) {
        return new WireReader(reply).whole("limits", QueueFields::limits);
    }

    public static byte[] details(QueueDetails details) {
        return details(new WireWriter(128), details).toByteArray();
    }

    public static QueueDetails decodeDetails(byte[] reply) {
        return new WireReader(reply).whole("queue", QueueReplies::details);
    }

    public static byte[] page(QueueDetails.Page page) {
        return page(page, QueueReplies::details);
    }

    public static QueueDetails.Page decodeDetailsPage(byte[] reply) {
        return decodePage(reply, QueueReplies::details);
    }

    /** Returns the reply of {@link ManagementOps#DESCRIBE}: the details, then the settings. */
    public static byte[] description(QueueDetails details) {
        return description(new WireWriter(128), details).toByteArray();
    }

    /** Decodes what {@link #description(QueueDetails)} returned. */
    public static QueueDetails decodeDescription(byte[] reply) {
        return new WireReader(reply).whole("queue", QueueReplies::description);
    }

    /** Returns the reply of {@link ManagementOps#DESCRIBE_ALL}. */
    public static byte[] descriptions(QueueDetails.Page page) {
        return page(page, QueueReplies::description);
    }

    /** Decodes what {@link #descriptions} returned. */
    public static QueueDetails.Page decodeDescriptions(byte[] reply) {
        return decodePage(reply, QueueReplies::description);
    }

    private static byte[] page(QueueDetails.Page page, BiConsumer<WireWriter, QueueDetails> row) {
        WireWriter out = new WireWriter(1024);
        out.u32(page.lastId()).flag(page.more()).u16(page.queues().size());
        page.queues().forEach(queue -> row.accept(out, queue));
        return out.toByteArray();
    }

    private static QueueDetails.Page decodePage(byte[] reply, Function<WireReader, QueueDetails> row) {
        return new WireReader(reply).whole("page", in -> {
            int lastId = in.i32("last id");
            boolean more = in.flag("more");
            return new QueueDetails.Page(in.list(in.u16("rows"), row), lastId, more);
        });
    }

    private static WireWriter description(WireWriter out, QueueDetails queue) {
        return SettingTable.writeDescribed(details(out, queue), queue);
    }

    private static QueueDetails description(WireReader in) {
        return SettingTable.readDescribed(in, details(in));
    }

    private static WireWriter details(WireWriter out, QueueDetails queue) {
        summary(out, queue.summary());
        out.u64(queue.leased()).u64(queue.delayed()).u64(queue.dead()).u64(queue.oldestReadyMillis());
        QueueFields.options(out, queue.options());
        QueueTraffic traffic = queue.traffic();
        return out.u32(traffic.waiting())
                .u64(inThousandSeconds(traffic.pushesPerSecond()))
                .u64(inThousandSeconds(traffic.popsPerSecond()));
    }

    private static QueueDetails details(WireReader in) {
        return new QueueDetails(
                summary(in),
                in.i64("leased"),
                in.i64("delayed"),
                in.i64("dead"),
                in.i64("oldest ready"),
                QueueFields.options(in),
                new QueueTraffic(in.i32("waiting"), perSecond(in.i64("pushes")), perSecond(in.i64("pops"))));
    }

    private static long inThousandSeconds(OptionalDouble perSecond) {
        return perSecond.isPresent() ? Math.round(perSecond.getAsDouble() * RATE_SECONDS) : UNKNOWN_RATE;
    }

    private static OptionalDouble perSecond(long inThousandSeconds) {
        return inThousandSeconds == UNKNOWN_RATE
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) inThousandSeconds / RATE_SECONDS);
    }
}
