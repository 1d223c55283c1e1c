package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.TreeMap;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Writes the records of items into one snapshot, or reads them from one. For one thread. */
public final class RecordFormat {
    // The bits that say which extras follow.
    private static final int ID = 1;
    private static final int ATTRIBUTES = 2;
    private static final int TIME_TO_LIVE = 4;
    private static final int FAILURE = 8;
    private static final int GROUP = 16;
    private static final int FIRST_RECEIVED = 32;
    private static final int LARGE_ATTRIBUTES = 64;
    private static final int TIES = 128;

    private final boolean hasRecords;
    private final boolean hasIndex;
    private final ItemStore store;

    /** Labels that were read, so that failures share them as they did before the snapshot. */
    private final TreeMap<Label, Label> labels = new TreeMap<>();

    /** The same for the chunks of bodies. */
    private final TreeMap<ChunkName, ChunkName> chunks = new TreeMap<>();

    public RecordFormat(Level level, ItemStore store) {
        this.hasRecords = level.isAtLeast(Level.THIRD);
        this.hasIndex = level.isAtLeast(Level.FOURTH);
        this.store = store;
    }

    /** Returns whether tracked items on disk are written in the {@link IndexFormat}. */
    public boolean hasIndex() {
        return hasIndex;
    }

    /** Returns whether the snapshot has the fields that begin at level 3. */
    public boolean hasRecords() {
        return hasRecords;
    }

    public ItemStore store() {
        return store;
    }

    public void write(DataOutputStream out, StoredItem item) throws IOException {
        out.writeLong(item.number());
        out.writeInt(item.deliveries());
        out.writeBoolean(item.leaseHolds());
        out.writeLong(item.readyAtNanos());
        write(out, item.body());
        if (hasRecords) {
            out.writeInt(item.uncounted());
            if (item.deliveries() > 0) {
                out.writeByte(item.expiries());
                out.writeInt(item.leaseMillis());
            }
            out.writeByte(item.clock());
            out.writeLong(item.pushedAtMillis());
            SnapshotFormat.writeBytes(out, item.holder());
            write(out, item.extras());
        }
    }

    public StoredItem readItem(DataInputStream in) throws IOException {
        long number = in.readLong();
        int deliveries = in.readInt();
        boolean leaseHolds = in.readBoolean();
        long readyAtNanos = in.readLong();
        Body body = readBody(in);
        if (!hasRecords) {
            return new StoredItem(
                    number,
                    body,
                    deliveries,
                    0,
                    (byte) 0,
                    leaseHolds,
                    0,
                    readyAtNanos,
                    StoredItem.REPLICATED,
                    0,
                    StoredItem.NOBODY,
                    ItemExtras.NONE);
        }
        int uncounted = in.readInt();
        byte expiries = deliveries > 0 ? in.readByte() : 0;
        int leaseMillis = deliveries > 0 ? in.readInt() : 0;
        return new StoredItem(
                number,
                body,
                deliveries,
                uncounted,
                expiries,
                leaseHolds,
                leaseMillis,
                readyAtNanos,
                readClock(in),
                in.readLong(),
                readHolder(in),
                readExtras(in));
    }

    private static byte readClock(DataInputStream in) throws IOException {
        byte clock = in.readByte();
        if (clock < StoredItem.REPLICATED || clock > StoredItem.ELAPSED) {
            throw new IOException("snapshot is damaged: an item waits for the clock " + clock);
        }
        return clock;
    }

    private void write(DataOutputStream out, Body body) throws IOException {
        if (hasRecords) {
            out.writeBoolean(body instanceof ColdBody);
        }
        if (body instanceof ColdBody cold) {
            cold.chunk().writeTo(out);
            out.writeInt(cold.offset());
            out.writeInt(cold.length());
            out.writeInt(cold.crc());
        } else {
            store.write(out, body);
        }
    }

    private Body readBody(DataInputStream in) throws IOException {
        if (!hasRecords || !in.readBoolean()) {
            return store.read(in);
        }
        ChunkName chunk = chunks.computeIfAbsent(ChunkName.read(in), same -> same);
        int offset = SnapshotFormat.readCount(in, "bytes before a body", chunk.length());
        return new ColdBody(
                chunk,
                offset,
                SnapshotFormat.readCount(in, "bytes of a body", chunk.length() - offset),
                0,
                in.readInt());
    }

    private static byte[] readHolder(DataInputStream in) throws IOException {
        byte[] holder = SnapshotFormat.readBytes(in, "holder", ItemCodec.MAX_HOLDER_BYTES);
        return holder.length == 0 ? StoredItem.NOBODY : holder;
    }

    public void write(DataOutputStream out, ItemExtras extras) throws IOException {
        ItemId id = extras.id();
        StoredFailure failure = extras.failure();
        Label group = extras.group();
        out.writeByte((id == null ? 0 : ID)
                | (extras.attributeBytes() == 0 ? 0 : ATTRIBUTES)
                | (extras.ttlNanos() != ItemExtras.NO_TTL ? TIME_TO_LIVE : 0)
                | (failure == null ? 0 : FAILURE)
                | (group == null ? 0 : GROUP)
                | (extras.firstReceivedMillis() == 0 ? 0 : FIRST_RECEIVED)
                | (extras.largeBytes() == 0 ? 0 : LARGE_ATTRIBUTES)
                | (extras.ties() == 0 ? 0 : TIES));
        if (id != null) {
            out.writeInt(id.queueId());
            out.writeLong(id.number());
            out.writeInt(id.era());
        }
        if (extras.attributeBytes() > 0) {
            out.writeInt(extras.attributeBytes());
        }
        if (extras.largeBytes() > 0) {
            out.writeInt(extras.largeBytes());
        }
        if (extras.ttlNanos() != ItemExtras.NO_TTL) {
            out.writeLong(extras.ttlNanos());
        }
        if (failure != null) {
            SnapshotFormat.writeBytes(out, failure.reason());
            out.writeLong(failure.atMillis());
            SnapshotFormat.writeBytes(out, failure.holder());
            SnapshotFormat.writeBytes(out, failure.queue().utf8());
            out.writeInt(failure.deliveries());
            out.writeBoolean(failure.dead());
        }
        if (group != null) {
            SnapshotFormat.writeBytes(out, group.utf8());
        }
        if (extras.firstReceivedMillis() != 0) {
            out.writeLong(extras.firstReceivedMillis());
        }
        if (extras.ties() != 0) {
            out.writeLong(extras.ties());
        }
    }

    ItemExtras readExtras(DataInputStream in) throws IOException {
        int parts = in.readUnsignedByte();

        ItemId id = (parts & ID) == 0 ? null : new ItemId(in.readInt(), in.readLong(), in.readInt());
        boolean hasLarge = (parts & LARGE_ATTRIBUTES) != 0;
        int mostBytes = Attributes.MAX_STORED_BYTES + (hasLarge ? Item.MAX_BYTES : 0);
        int attributeBytes =
                (parts & ATTRIBUTES) == 0 ? 0 : SnapshotFormat.readCount(in, "bytes of attributes", mostBytes);
        int largeBytes = hasLarge ? SnapshotFormat.readCount(in, "bytes of large attributes", attributeBytes) : 0;
        return ItemExtras.of(
                        id,
                        attributeBytes,
                        (parts & TIME_TO_LIVE) == 0 ? ItemExtras.NO_TTL : in.readLong(),
                        (parts & FAILURE) == 0 ? null : readFailure(in),
                        (parts & GROUP) == 0
                                ? null
                                : Label.ofUtf8(SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES)))
                .withLarge(largeBytes)
                .receivedAt((parts & FIRST_RECEIVED) == 0 ? 0 : in.readLong())
                .withTies((parts & TIES) == 0 ? 0 : in.readLong());
    }

    private StoredFailure readFailure(DataInputStream in) throws IOException {
        return new StoredFailure(
                SnapshotFormat.readBytes(in, "reason", QueuedItem.Failure.MAX_REASON_BYTES),
                in.readLong(),
                readHolder(in),
                readLabel(in),
                in.readInt(),
                in.readBoolean());
    }

    /** Returns the same object for equal labels. */
    public Label readLabel(DataInputStream in) throws IOException {
        Label label = Label.ofUtf8(SnapshotFormat.readBytes(in, "label", Label.MAX_BYTES));
        return labels.computeIfAbsent(label, same -> same);
    }
}
