package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Keys of earlier pushes to one queue, each until its time is over. */
public final class PushKeys implements PushKeysView {
    private record End(long nanos, Label key) {
        private static final Comparator<End> ORDER =
                Comparator.comparingLong(End::nanos).thenComparing(End::key);
    }

    /** Beside its bytes: its label, its {@link End}, and its places in both trees. */
    private static final long BYTES_PER_KEY = HeapSize.WRAPPER + 24 + 2 * HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    private TreePMap<Label, Long> ends = TreePMap.empty();

    /** The same by time. */
    private TreePSet<End> byTime = TreePSet.empty(End.ORDER);

    private long heldBytes;

    public PushKeys copy() {
        PushKeys copy = new PushKeys();
        copy.ends = ends;
        copy.byTime = byTime;
        copy.heldBytes = heldBytes;
        return copy;
    }

    @Override
    public int size() {
        return ends.size();
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    @Override
    public boolean holds(Label key, long stampNanos) {
        Long endNanos = ends.get(key);
        return endNanos != null && endNanos > stampNanos;
    }

    @Override
    public long firstEndNanos() {
        return byTime.isEmpty() ? Deadline.NEVER : byTime.first().nanos();
    }

    @Override
    public long lastEndNanos() {
        return byTime.isEmpty() ? 0 : byTime.last().nanos();
    }

    public void forgetFirst() {
        forget(byTime.first());
    }

    /** Forgets a key that is here. */
    public void forget(Label key) {
        forget(new End(Objects.requireNonNull(ends.get(key)), key));
    }

    private void forget(End end) {
        ends = ends.minus(end.key());
        byTime = byTime.minus(end);
        heldBytes -= heldBytes(end.key());
    }

    /** Replaces the key if it is still here after it has expired. */
    public void add(Label key, long endNanos) {
        Long before = ends.get(key);
        if (before != null) {
            forget(new End(before, key));
        }
        ends = ends.plus(key, endNanos);
        byTime = byTime.plus(new End(endNanos, key));
        heldBytes += heldBytes(key);
    }

    private static long heldBytes(Label key) {
        return BYTES_PER_KEY + HeapSize.bytes(key.utf8().length);
    }

    // ---- snapshots

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(byTime.size());
        for (End end : byTime) {
            SnapshotFormat.writeBytes(out, end.key().utf8());
            out.writeLong(end.nanos());
        }
    }

    public static PushKeys read(DataInputStream in) throws IOException {
        PushKeys keys = new PushKeys();
        for (int left = SnapshotFormat.readCount(in, "keys", Integer.MAX_VALUE); left > 0; left--) {
            Label key = Label.ofUtf8(SnapshotFormat.readBytes(in, "key", Label.MAX_BYTES));
            keys.add(key, in.readLong());
        }
        return keys;
    }
}
