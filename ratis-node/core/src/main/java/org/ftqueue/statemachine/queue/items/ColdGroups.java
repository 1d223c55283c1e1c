package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.jspecify.annotations.Nullable;

/**
 * Says what the groups of the items of a {@link ColdPart} are, without its chunk. Immutable.
 *
 * @param runs how many runs of neighbours with one group it has
 * @param only the group of all its items; null if they differ, or have none
 * @param gaps for each gap in its numbers, the items before it and its length. Only a part with one group has them, since such
 *             parts overlap, and from level 4 on one from which items were picked
 */
@SuppressWarnings("ArrayRecordComponent") // Parts are told apart by their numbers.
public record ColdGroups(int runs, @Nullable Label only, byte[] gaps) {
    /** Of a part in which no item has a group. */
    static final ColdGroups NONE = new ColdGroups(0, null, new byte[0]);

    private static final int OBJECT_BYTES = 24;

    /** Returns those of these items, of which there must be one at least. */
    static ColdGroups of(List<ItemPack.Entry> items, boolean withGaps) {
        Label first = items.get(0).item().extras().group();
        Label previous = null;
        boolean same = true;
        int runs = 0;
        for (ItemPack.Entry entry : items) {
            Label group = entry.item().extras().group();
            runs += group == null || Objects.equals(group, previous) ? 0 : 1;
            same &= Objects.equals(group, first);
            previous = group;
        }
        Label only = same ? first : null;
        ColdGroups groups = new ColdGroups(runs, only, withGaps || only != null ? gapsOf(items) : NONE.gaps);
        return groups.isEmpty() ? NONE : groups;
    }

    boolean isEmpty() {
        return runs == 0 && gaps.length == 0;
    }

    private static byte[] gapsOf(List<ItemPack.Entry> items) {
        WireWriter out = new WireWriter();
        int from = 0;
        for (int at = 1; at < items.size(); at++) {
            long gap = items.get(at).item().number() - items.get(at - 1).item().number() - 1;
            if (gap > 0) {
                out.varint(at - from).varint(gap);
                from = at;
            }
        }
        return out.toByteArray();
    }

    /** Returns the lowest number from this one on that is in no gap of a part that begins at {@code first}. */
    long ceiling(long first, long number) {
        WireReader in = new WireReader(gaps);
        long runFirst = first;
        while (runFirst < number && in.remaining() > 0) {
            long runEnd = runFirst + in.varint("items");
            if (number < runEnd) {
                break;
            }
            runFirst = runEnd + in.varint("gap");
        }
        return Math.max(runFirst, number);
    }

    /** Returns whether one of these numbers, of which none is below {@code first}, is in no gap. Passes over the gaps once. */
    public boolean hasAny(long first, Collection<Long> ascending) {
        return !present(first, ascending, Long::longValue).isEmpty();
    }

    /** Returns the elements whose numbers are in no gap; otherwise as {@link #hasAny}. */
    <T> List<T> present(long first, Collection<T> ascending, ToLongFunction<T> numberOf) {
        List<T> present = new ArrayList<>();
        WireReader in = new WireReader(gaps);
        long gapFirst = first;
        long gapEnd = first;
        for (T element : ascending) {
            long number = numberOf.applyAsLong(element);
            while (gapEnd <= number && in.remaining() > 0) {
                gapFirst = gapEnd + in.varint("items");
                gapEnd = gapFirst + in.varint("gap");
            }
            if (number < gapFirst || number >= gapEnd) {
                present.add(element);
            }
        }
        return present;
    }

    long heldBytes() {
        return isEmpty() ? 0 : OBJECT_BYTES + Group.heldBytes(only) + HeapSize.bytes(gaps.length);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(runs);
        SnapshotFormat.writeBytes(out, only == null ? new byte[0] : only.utf8());
        SnapshotFormat.writeBytes(out, gaps);
    }

    static ColdGroups read(DataInputStream in) throws IOException {
        int runs = SnapshotFormat.readCount(in, "runs of groups", ItemPack.MAX_ITEMS);
        byte[] only = SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES);
        return new ColdGroups(
                runs,
                only.length == 0 ? null : Label.ofUtf8(only),
                SnapshotFormat.readBytes(in, "gaps", ChunkName.MAX_BYTES));
    }
}
