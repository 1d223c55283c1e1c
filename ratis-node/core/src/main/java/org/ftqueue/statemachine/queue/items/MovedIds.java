package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import org.ftqueue.api.ItemId;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;

/**
 * The ids of the items of a {@link ColdPart} that came from another queue, so that a command finds them without reading chunks. A run
 * of consecutive ids takes about two bytes. Immutable.
 */
public final class MovedIds {

    static final MovedIds NONE = new MovedIds(new byte[0]);

    /** Queue id, era, lowest and highest number, and the length of the runs that follow. */
    private static final int ORIGIN_BYTES = 28;

    private static final int LOWEST_AT = 8;
    private static final int HIGHEST_AT = 16;
    private static final int RUN_BYTES_AT = 24;

    /** For each queue id and era: the origin, then for each run its distance from the one before and its length. */
    private final byte[] packed;

    private final RunMarks marks;

    private MovedIds(byte[] packed) {
        this.packed = packed;
        List<RunMarks.Range> origins = new ArrayList<>();
        for (int at = 0; at + ORIGIN_BYTES <= packed.length; at = runsAt(at).to()) {
            origins.add(runsAt(at));
        }
        this.marks = RunMarks.of(packed, origins);
    }

    private RunMarks.Range runsAt(int origin) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        int from = origin + ORIGIN_BYTES;
        int length = in.getInt(origin + RUN_BYTES_AT);
        Objects.checkFromIndexSize(from, length, packed.length);
        return new RunMarks.Range(from, from + length, in.getLong(origin + LOWEST_AT));
    }

    /** Returns those of these items. */
    static MovedIds of(List<ItemPack.Entry> items) {
        List<ItemId> ids = items.stream()
                .map(entry -> entry.item().extras().id())
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        WireWriter out = new WireWriter();
        int from = 0;
        for (int to = 1; to <= ids.size(); to++) {
            ItemId first = ids.get(from);
            if (to == ids.size()
                    || ids.get(to).queueId() != first.queueId()
                    || ids.get(to).era() != first.era()) {
                writeOrigin(out, ids.subList(from, to));
                from = to;
            }
        }
        return ids.isEmpty() ? NONE : new MovedIds(out.toByteArray());
    }

    private static void writeOrigin(WireWriter out, List<ItemId> ids) {
        ItemId lowest = ids.get(0);
        WireWriter runs = new WireWriter();
        long end = lowest.number();
        int from = 0;
        for (int to = 1; to <= ids.size(); to++) {
            long last = ids.get(to - 1).number();
            if (to == ids.size() || ids.get(to).number() > last + 1) {
                long first = ids.get(from).number();
                runs.varint(first - end).varint(last + 1 - first);
                end = last + 1;
                from = to;
            }
        }
        out.u32(lowest.queueId()).u32(lowest.era()).u64(lowest.number()).u64(end - 1);
        out.bytes32(runs.toByteArray());
    }

    public boolean isEmpty() {
        return packed.length == 0;
    }

    /** Returns whether an id with the queue and era of this one, and at least its number, is here. Reads no runs. */
    public boolean reaches(ItemId id) {
        return originOf(id, Long.MAX_VALUE) >= 0;
    }

    /** Returns whether this id is here. Reads runs only if it is within their range. */
    public boolean has(ItemId id) {
        int origin = originOf(id, id.number());
        return origin >= 0 && marks.has(packed, runsAt(origin), id.number());
    }

    /** Returns where the origin of an id begins, if its numbers overlap this range; otherwise -1. */
    private int originOf(ItemId from, long throughNumber) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        for (int at = 0; at + ORIGIN_BYTES <= packed.length; at += ORIGIN_BYTES + in.getInt(at + RUN_BYTES_AT)) {
            if (in.getInt(at) == from.queueId() && in.getInt(at + Integer.BYTES) == from.era()) {
                return in.getLong(at + HIGHEST_AT) >= from.number() && in.getLong(at + LOWEST_AT) <= throughNumber
                        ? at
                        : -1;
            }
        }
        return -1;
    }

    /** Returns those of the wanted ids that are here. Skips the runs of an origin if none is in their range. */
    public List<ItemId> among(NavigableSet<ItemId> wanted) {
        List<ItemId> found = new ArrayList<>(0);
        ByteBuffer in = ByteBuffer.wrap(packed);
        while (in.remaining() >= ORIGIN_BYTES) {
            int queueId = in.getInt();
            int era = in.getInt();
            ItemId lowest = new ItemId(queueId, in.getLong(), era);
            ItemId highest = new ItemId(queueId, in.getLong(), era);
            int runBytes = in.getInt();
            WireReader runs = new WireReader(packed, in.position(), runBytes);
            long first = lowest.number();
            long end = first;
            for (ItemId id : wanted.subSet(lowest, true, highest, true)) {
                while (end <= id.number()) {
                    first = end + runs.varint("distance");
                    end = first + runs.varint("length");
                }
                if (id.number() >= first) {
                    found.add(id);
                }
            }
            in.position(in.position() + runBytes);
        }
        return found;
    }

    long heldBytes() {
        return isEmpty() ? 0 : HeapSize.WRAPPER + HeapSize.bytes(packed.length);
    }

    /** Returns the heap of the marks. It is apart from {@link #heldBytes}, by which replicas limit a search at level 3. */
    long markBytes() {
        return isEmpty() ? 0 : Long.BYTES + marks.heldBytes();
    }

    void writeTo(DataOutputStream out) throws IOException {
        SnapshotFormat.writeBytes(out, packed);
    }

    static MovedIds read(DataInputStream in) throws IOException {
        byte[] packed = SnapshotFormat.readBytes(in, "ids", ChunkName.MAX_BYTES);
        try {
            return packed.length == 0 ? NONE : new MovedIds(packed);
        } catch (WireException | IndexOutOfBoundsException e) {
            throw new IOException("the ids of a part are malformed", e);
        }
    }
}
