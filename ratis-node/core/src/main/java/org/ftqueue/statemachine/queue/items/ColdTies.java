package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.jspecify.annotations.Nullable;

/** Says how many items of a {@link ColdPart} have which {@link Ties}, so that the part can leave its queue unread. Immutable. */
public final class ColdTies {
    static final ColdTies NONE = new ColdTies(new byte[0]);

    /** For each kind of item: its ties, its origin if it is a dead letter, and how many there are. */
    private final byte[] packed;

    /** Gets the items of one kind. */
    @FunctionalInterface
    public interface KindConsumer {
        /** {@code origin} is as {@link ItemExtras#countedOrigin} returns it. */
        void accept(long ties, @Nullable Label origin, long count);
    }

    private record Kind(long ties, Optional<Label> origin) {}

    private ColdTies(byte[] packed) {
        this.packed = packed;
    }

    static ColdTies of(List<ItemPack.Entry> items) {
        Map<Kind, Integer> counts = new LinkedHashMap<>();
        for (ItemPack.Entry entry : items) {
            ItemExtras extras = entry.item().extras();
            if (extras.ties() != 0) {
                counts.merge(new Kind(extras.ties(), Optional.ofNullable(extras.countedOrigin())), 1, Integer::sum);
            }
        }
        return packed(counts);
    }

    /** Returns them with other ties, and with the kinds merged that become equal. */
    ColdTies map(LongUnaryOperator change) {
        Map<Kind, Integer> counts = new LinkedHashMap<>();
        forEach((ties, origin, count) -> counts.merge(
                new Kind(change.applyAsLong(ties), Optional.ofNullable(origin)), (int) count, Integer::sum));
        return packed(counts);
    }

    private static ColdTies packed(Map<Kind, Integer> counts) {
        WireWriter out = new WireWriter();
        counts.forEach((kind, count) -> QueueFields.optionalLabel(out.varint(kind.ties()), kind.origin())
                .varint(count));
        return counts.isEmpty() ? NONE : new ColdTies(out.toByteArray());
    }

    /** Passes on each kind of item that has ties. */
    public void forEach(KindConsumer each) {
        for (WireReader in = new WireReader(packed); in.remaining() > 0; ) {
            each.accept(in.varint("ties"), QueueFields.optionalLabel(in).orElse(null), in.varint("count"));
        }
    }

    boolean isEmpty() {
        return packed.length == 0;
    }

    long heldBytes() {
        return isEmpty() ? 0 : HeapSize.WRAPPER + HeapSize.bytes(packed.length);
    }

    void writeTo(DataOutputStream out) throws IOException {
        SnapshotFormat.writeBytes(out, packed);
    }

    static ColdTies read(DataInputStream in) throws IOException {
        return new ColdTies(SnapshotFormat.readBytes(in, "ties", ChunkName.MAX_BYTES));
    }
}
