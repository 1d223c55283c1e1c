package org.ftqueue.wire;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueTraffic;

/** What {@link QueueCodec} is for commands that begin at level 2: leases, delays, transactions. */
public final class WorkCodec {
    static final int PUSH_WITH = 8;
    static final int TAKE = 9;
    static final int ACKNOWLEDGE = 10;
    static final int RELEASE = 11;
    static final int EXTEND = 12;
    static final int REJECT = 13;
    static final int TRANSACTION = 14;
    static final int SET_OPTIONS = 15;
    static final int LIST_DETAILS = 0x46;
    static final int DETAILS = 0x47;

    /** Bytes of a reply before its leased items: their count. */
    public static final int BEFORE_LEASED_ITEMS = Short.BYTES;

    /** Bytes of a reply beside each leased item: its lease and its length. */
    public static final int BESIDE_LEASED_ITEM = 20;

    /** So many leased items fit a reply, whatever their sizes in a full batch are. */
    public static final int ALWAYS_FITTING_LEASES =
            (Envelope.MAX_COMMAND_BYTES - QueueCommand.MAX_BATCH_BYTES - BEFORE_LEASED_ITEMS) / BESIDE_LEASED_ITEM;

    /** Longest answer to one operation of a transaction: a full batch of items, with their lengths. */
    private static final int MAX_REPLY_BYTES = 2 * QueueCommand.MAX_BATCH_BYTES;

    /** A rate is sent as the number of items in so many seconds. */
    private static final int RATE_SECONDS = 1_000;

    private static final long UNKNOWN_RATE = -1;

    private WorkCodec() {}

    // ---- commands

    static void encode(WireWriter out, QueueCommand command) {
        if (command instanceof Push push) {
            PushOptions options = push.options();
            QueueCodec.ref(out.u8(PUSH_WITH), push.queue()).u64(options.delayMillis());
            label(out, options.key()).u64(options.keyMillis());
            QueueCodec.items(out, push.items());
        } else if (command instanceof Take take) {
            out.u8(TAKE)
                    .u16(take.count())
                    .u64(take.leaseMillis())
                    .u8(take.queues().size());
            take.queues().forEach(queue -> QueueCodec.ref(out, queue));
        } else if (command instanceof Settlement settlement) {
            encode(out, settlement);
        } else if (command instanceof Transaction transaction) {
            out.u8(TRANSACTION).u16(transaction.operations().size());
            transaction.operations().forEach(operation -> out.bytes32(QueueCodec.encode(operation)));
        } else if (command instanceof SetOptions set) {
            options(QueueCodec.ref(out.u8(SET_OPTIONS), set.queue()), set.options());
        } else {
            throw new IllegalArgumentException("no bytes are defined for " + command);
        }
    }

    private static void encode(WireWriter out, Settlement settlement) {
        if (settlement instanceof Acknowledge) {
            lease(out.u8(ACKNOWLEDGE), settlement.lease());
        } else if (settlement instanceof Release release) {
            lease(out.u8(RELEASE), release.lease()).u64(release.delayMillis());
        } else if (settlement instanceof Extend extend) {
            lease(out.u8(EXTEND), extend.lease()).u64(extend.leaseMillis());
        } else {
            lease(out.u8(REJECT), settlement.lease());
        }
    }

    static QueueCommand decode(int opcode, WireReader in) {
        return switch (opcode) {
            case PUSH_WITH -> pushWith(in);
            case TAKE -> take(in);
            case ACKNOWLEDGE -> new Acknowledge(lease(in));
            case RELEASE -> new Release(lease(in), in.i64("delay"));
            case EXTEND -> new Extend(lease(in), in.i64("lease length"));
            case REJECT -> new Reject(lease(in));
            case TRANSACTION -> new Transaction(in.list(in.u16("operation count"), WorkCodec::operation));
            case SET_OPTIONS -> new SetOptions(QueueCodec.ref(in), options(in));
            default -> throw new WireException("opcode " + opcode + " is no queue command");
        };
    }

    private static Push pushWith(WireReader in) {
        QueueRef queue = QueueCodec.ref(in);
        PushOptions options = new PushOptions(in.i64("delay"), optionalLabel(in), in.i64("key time"));
        if (options.equals(PushOptions.NONE)) {
            throw new WireException("a push without options has opcode " + QueueCodec.PUSH);
        }
        return new Push(queue, QueueCodec.items(in), options);
    }

    private static Take take(WireReader in) {
        int count = in.u16("count");
        long leaseMillis = in.i64("lease length");
        return new Take(in.list(in.u8("queue count"), QueueCodec::ref), count, leaseMillis);
    }

    /** Returns the take in these bytes; empty if they are another command, or malformed. */
    public static Optional<Take> asTake(byte[] command) {
        try {
            return command.length > 0 && command[0] == TAKE
                    ? Optional.of((Take) QueueCodec.decodeCommand(command))
                    : Optional.empty();
        } catch (WireException malformed) {
            return Optional.empty();
        }
    }

    private static QueueCommand operation(WireReader in) {
        byte[] operation = in.bytes32("operation", in.remaining());
        if (operation.length > 0 && operation[0] == TRANSACTION) {
            throw new WireException("a transaction stands in a transaction");
        }
        return QueueCodec.decodeCommand(operation);
    }

    /** Whether a push is among the commands in the bytes of a transaction; bytes that are none are refused elsewhere. */
    static boolean hasPush(byte[] transaction) {
        int length = 0;
        for (int at = 1 + Short.BYTES;
                at >= 0 && at + Integer.BYTES < transaction.length;
                at += Integer.BYTES + length) {
            byte opcode = transaction[at + Integer.BYTES];
            if (opcode == QueueCodec.PUSH || opcode == PUSH_WITH) {
                return true;
            }
            length = Math.max(0, WireReader.i32(transaction, at));
        }
        return false;
    }

    // ---- replies

    public static byte[] leasedItems(List<LeasedItem> items) {
        WireWriter out = new WireWriter(64);
        out.u16(items.size());
        for (LeasedItem item : items) {
            lease(out, item.lease()).bytes32(item.item());
        }
        return out.toByteArray();
    }

    public static List<LeasedItem> decodeLeasedItems(byte[] reply) {
        return new WireReader(reply).whole("items", in -> in.list(in.u16("item count"), WorkCodec::leasedItem));
    }

    private static LeasedItem leasedItem(WireReader in) {
        return new LeasedItem(lease(in), in.bytes32("item", Item.MAX_BYTES));
    }

    public static byte[] replies(List<byte[]> replies) {
        WireWriter out = new WireWriter(64);
        out.u16(replies.size());
        replies.forEach(out::bytes32);
        return out.toByteArray();
    }

    /** Answers to the operations of a transaction, in their order. */
    public static List<byte[]> decodeReplies(byte[] reply) {
        return new WireReader(reply)
                .whole("replies", in -> in.list(in.u16("reply count"), each -> each.bytes32("reply", MAX_REPLY_BYTES)));
    }

    // ---- queries

    static void encode(WireWriter out, Query query) {
        if (query instanceof Query.ListDetails list) {
            QueueCodec.listQueues(out.u8(LIST_DETAILS), list.queues());
        } else {
            QueueCodec.ref(out.u8(DETAILS), ((Query.Details) query).queue());
        }
    }

    public static byte[] details(QueueDetails details) {
        return details(new WireWriter(128), details).toByteArray();
    }

    public static QueueDetails decodeDetails(byte[] reply) {
        return new WireReader(reply).whole("queue", WorkCodec::details);
    }

    public static byte[] page(QueueDetails.Page page) {
        WireWriter out = new WireWriter(1024);
        out.u32(page.lastId()).flag(page.more()).u16(page.queues().size());
        page.queues().forEach(queue -> details(out, queue));
        return out.toByteArray();
    }

    public static QueueDetails.Page decodePage(byte[] reply) {
        return new WireReader(reply).whole("page", in -> {
            int lastId = in.i32("last id");
            boolean more = in.flag("more");
            return new QueueDetails.Page(in.list(in.u16("rows"), WorkCodec::details), lastId, more);
        });
    }

    private static WireWriter details(WireWriter out, QueueDetails queue) {
        QueueCodec.summary(out, queue.summary());
        out.u64(queue.leased()).u64(queue.delayed()).u64(queue.dead()).u64(queue.oldestReadyMillis());
        options(out, queue.options());
        QueueTraffic traffic = queue.traffic();
        return out.u32(traffic.waiting())
                .u64(inThousandSeconds(traffic.pushesPerSecond()))
                .u64(inThousandSeconds(traffic.popsPerSecond()));
    }

    private static QueueDetails details(WireReader in) {
        return new QueueDetails(
                QueueCodec.summary(in),
                in.i64("leased"),
                in.i64("delayed"),
                in.i64("dead"),
                in.i64("oldest ready"),
                options(in),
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

    // ---- shared parts

    private static WireWriter lease(WireWriter out, Lease lease) {
        return out.u32(lease.queueId()).u64(lease.item()).u32(lease.delivery());
    }

    private static Lease lease(WireReader in) {
        return new Lease(in.i32("queue id"), in.i64("item number"), in.i32("delivery"));
    }

    private static WireWriter options(WireWriter out, QueueOptions options) {
        return label(out.u32(options.maxDeliveries()), options.deadLetters());
    }

    private static QueueOptions options(WireReader in) {
        return new QueueOptions(in.i32("most deliveries"), optionalLabel(in));
    }

    /** No label is an empty one. */
    private static WireWriter label(WireWriter out, Optional<Label> label) {
        return out.bytes8(label.map(Label::utf8).orElse(new byte[0]));
    }

    private static Optional<Label> optionalLabel(WireReader in) {
        byte[] utf8 = in.bytes8("label");
        return utf8.length == 0 ? Optional.empty() : Optional.of(Label.ofUtf8(utf8));
    }
}
