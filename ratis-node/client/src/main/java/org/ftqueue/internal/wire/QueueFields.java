package org.ftqueue.internal.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;

/**
 * Writes and reads the fields that several queue commands, replies and frames have. Each writer returns its {@code out}; each reader
 * throws {@link WireException} if the bytes are not that field.
 */
public final class QueueFields {
    private static final int REF_ID = 1;
    private static final int REF_LABEL = 2;

    private QueueFields() {}

    public static WireWriter ref(WireWriter out, QueueRef queue) {
        if (queue instanceof QueueRef.ById byId) {
            return out.u8(REF_ID).u32(byId.id());
        }
        return out.u8(REF_LABEL).bytes8(((QueueRef.ByLabel) queue).label().utf8());
    }

    public static QueueRef ref(WireReader in) {
        int form = in.u8("queue reference");
        return switch (form) {
            case REF_ID -> QueueRef.of(in.i32("queue id"));
            case REF_LABEL -> QueueRef.of(label(in));
            default -> throw new WireException("queue reference is " + form + ", 1 (id) or 2 (label) is allowed");
        };
    }

    public static WireWriter limits(WireWriter out, QueueLimits limits) {
        return out.u32(limits.maxQueues()).u64(limits.maxItemsPerQueue()).u64(limits.maxBytesPerQueue());
    }

    public static QueueLimits limits(WireReader in) {
        return new QueueLimits(in.i32("max queues"), in.i64("max items"), in.i64("max bytes"));
    }

    public static Label label(WireReader in) {
        return Label.ofUtf8(in.bytes8("label"));
    }

    public static WireWriter items(WireWriter out, List<byte[]> items) {
        out.u16(items.size());
        for (byte[] item : items) {
            out.bytes32(item);
        }
        return out;
    }

    public static List<byte[]> items(WireReader in) {
        int count = in.u16("item count");
        if (count == 1) {
            return List.of(in.bytes32("item", Item.MAX_BYTES));
        }
        List<byte[]> items = new ArrayList<>(Math.min(count, in.remaining() / 4 + 1));
        for (int i = 0; i < count; i++) {
            items.add(in.bytes32("item", Item.MAX_BYTES));
        }
        return items;
    }

    public static WireWriter lease(WireWriter out, Lease lease) {
        return out.u32(lease.queueId()).u64(lease.item()).u32(lease.delivery());
    }

    public static Lease lease(WireReader in) {
        return new Lease(in.i32("queue id"), in.i64("item number"), in.i32("delivery"));
    }

    public static WireWriter options(WireWriter out, QueueOptions options) {
        return optionalLabel(out.u32(options.maxDeliveries()), options.deadLetters());
    }

    public static QueueOptions options(WireReader in) {
        return new QueueOptions(in.i32("most deliveries"), optionalLabel(in));
    }

    /** Writes no label as an empty one. */
    public static WireWriter optionalLabel(WireWriter out, Optional<Label> label) {
        return out.bytes8(label.map(Label::utf8).orElse(new byte[0]));
    }

    public static Optional<Label> optionalLabel(WireReader in) {
        byte[] utf8 = in.bytes8("label");
        return utf8.length == 0 ? Optional.empty() : Optional.of(Label.ofUtf8(utf8));
    }
}
