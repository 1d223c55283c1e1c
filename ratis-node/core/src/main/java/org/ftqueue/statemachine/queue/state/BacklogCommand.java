package org.ftqueue.statemachine.queue.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.RecordFormat;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** What a leader orders to move items of one queue between the heap and chunks. {@code docs/internals/commands.md} has the bytes. */
@SuppressWarnings("ArrayRecordComponent") // Commands are not compared.
public sealed interface BacklogCommand {

    /** No list in a command is longer. */
    int MAX_ELEMENTS = ItemPack.MAX_ITEMS;

    /** Each item that is loaded for a group gets a record of its own, so a load brings no more of one part. */
    int MOST_LOADED_OF_GROUP = 4_096;

    // The opcodes. They stand in log entries and must never change.
    int SPILL = 1;
    int SPILL_BODIES = 2;
    int LOAD = 3;
    int LOAD_BODIES = 4;
    int STALL = 5;
    int SPILL_GROUP = 6;
    int RELIST = 7;
    int LIMIT_SEARCH = 8;
    int EVICT = 9;

    int queueId();

    /** Packs the loaded parts whose keys are in this range into chunks, in their order and until so many bytes are packed. */
    record Spill(int queueId, long fromKey, long toKey, int mostBytes, int chunkBytes) implements BacklogCommand {}

    /** Moves the bodies of these tracked items into one chunk; from level 4 on also short ones, and each with its note. */
    record SpillBodies(int queueId, List<Long> numbers) implements BacklogCommand {}

    /**
     * Replaces a part on disk by the same items in other forms.
     *
     * @param first  with {@code last} and the chunk, names the part
     * @param pack   its first items, which are loaded; may be empty
     * @param picked items that are tracked from now on, since a command names them
     * @param rest   what stays on disk
     */
    record Load(
            int queueId,
            ChunkName chunk,
            long first,
            long last,
            byte[] pack,
            List<StoredItem> picked,
            List<ColdPart> rest)
            implements BacklogCommand {}

    /** Brings the bodies of tracked items back. */
    record LoadBodies(int queueId, List<Long> numbers, List<byte[]> bodies) implements BacklogCommand {}

    /** Says that no node has given a good copy of this chunk. */
    record Stall(int queueId, ChunkName chunk) implements BacklogCommand {}

    /** Packs the waiting items of a group whose numbers are in this range into chunks. */
    record SpillGroup(int queueId, Label group, long first, long last, int chunkBytes) implements BacklogCommand {}

    /** Returns the tracked dead letters in the heap whose numbers are in this range to the list. From level 4 on. */
    record Relist(int queueId, long first, long last) implements BacklogCommand {}

    /** Stops the search among groups while so many items are held back; 0 for no limit. From level 4 on. */
    record LimitSearch(int queueId, long mostHeldBack) implements BacklogCommand {}

    /**
     * Removes the oldest items of a queue of done items, until the others have so many bytes. With the id 0, it removes finished batches
     * until so many are left. From level 4 on.
     */
    record Evict(int queueId, long kept) implements BacklogCommand {}

    /** Returns the bytes of this command. */
    default byte[] encode(ItemStore store) {
        ByteArrayOutputStream bytes =
                new ByteArrayOutputStream(this instanceof Load load ? load.pack().length + 256 : 256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(queueId());
            writeRest(out, new RecordFormat(Level.THIRD, store));
        } catch (IOException e) {
            throw new UncheckedIOException("nothing is written to a file here", e);
        }
        return bytes.toByteArray();
    }

    private void writeRest(DataOutputStream out, RecordFormat format) throws IOException {
        if (this instanceof Spill spill) {
            out.writeByte(SPILL);
            out.writeLong(spill.fromKey());
            out.writeLong(spill.toKey());
            out.writeInt(spill.mostBytes());
            out.writeInt(spill.chunkBytes());
        } else if (this instanceof SpillBodies spill) {
            out.writeByte(SPILL_BODIES);
            writeList(out, spill.numbers(), out::writeLong);
        } else if (this instanceof Load load) {
            out.writeByte(LOAD);
            load.chunk().writeTo(out);
            out.writeLong(load.first());
            out.writeLong(load.last());
            SnapshotFormat.writeBytes(out, load.pack());
            writeList(out, load.picked(), item -> format.write(out, item));
            writeList(out, load.rest(), part -> part.writeTo(out));
        } else if (this instanceof LoadBodies load) {
            out.writeByte(LOAD_BODIES);
            writeList(out, load.numbers(), out::writeLong);
            writeList(out, load.bodies(), body -> SnapshotFormat.writeBytes(out, body));
        } else if (this instanceof SpillGroup spill) {
            out.writeByte(SPILL_GROUP);
            SnapshotFormat.writeBytes(out, spill.group().utf8());
            out.writeLong(spill.first());
            out.writeLong(spill.last());
            out.writeInt(spill.chunkBytes());
        } else if (this instanceof Relist relist) {
            out.writeByte(RELIST);
            out.writeLong(relist.first());
            out.writeLong(relist.last());
        } else if (this instanceof LimitSearch limit) {
            out.writeByte(LIMIT_SEARCH);
            out.writeLong(limit.mostHeldBack());
        } else if (this instanceof Evict evict) {
            out.writeByte(EVICT);
            out.writeLong(evict.kept());
        } else {
            out.writeByte(STALL);
            ((Stall) this).chunk().writeTo(out);
        }
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IOException if the bytes are no command
     */
    static BacklogCommand decode(byte[] bytes, ItemStore store) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        RecordFormat format = new RecordFormat(Level.THIRD, store);
        int queueId = in.readInt();
        int opcode = in.readUnsignedByte();
        BacklogCommand command = switch (opcode) {
            case SPILL -> new Spill(queueId, in.readLong(), in.readLong(), in.readInt(), in.readInt());
            case SPILL_BODIES -> new SpillBodies(queueId, readList(in, in::readLong));
            case LOAD ->
                new Load(
                        queueId,
                        ChunkName.read(in),
                        in.readLong(),
                        in.readLong(),
                        SnapshotFormat.readBytes(in, "pack", bytes.length),
                        readList(in, () -> format.readItem(in)),
                        readList(in, () -> ColdPart.read(in)));
            case LOAD_BODIES ->
                new LoadBodies(
                        queueId,
                        readList(in, in::readLong),
                        readList(in, () -> SnapshotFormat.readBytes(in, "body", bytes.length)));
            case STALL -> new Stall(queueId, ChunkName.read(in));
            case SPILL_GROUP ->
                new SpillGroup(queueId, format.readLabel(in), in.readLong(), in.readLong(), in.readInt());
            case RELIST -> new Relist(queueId, in.readLong(), in.readLong());
            case EVICT -> new Evict(queueId, in.readLong());
            case LIMIT_SEARCH -> new LimitSearch(queueId, in.readLong());
            default -> throw new IOException("opcode " + opcode + " is no command for the backlog");
        };
        if (in.available() > 0) {
            throw new IOException(in.available() + " bytes follow a command for the backlog");
        }
        return command;
    }

    /** Returns whether these are the bytes of an {@link Evict}. */
    static boolean isEviction(byte[] bytes) {
        return bytes.length > Integer.BYTES && bytes[Integer.BYTES] == EVICT;
    }

    /** See {@link Backlog#mostSpilledBytes}. A {@link Spill} finishes the chunk in which it reaches its limit. */
    static long mostSpilledBytes(byte[] bytes) {
        int opcode = bytes.length > Integer.BYTES ? bytes[Integer.BYTES] : 0;
        int limitAt = Integer.BYTES + 1 + 2 * Long.BYTES;
        return switch (opcode) {
            case SPILL ->
                bytes.length < limitAt + Integer.BYTES
                        ? 0
                        : Math.max(0L, ByteBuffer.wrap(bytes).getInt(limitAt)) + ChunkName.MAX_BYTES;
            case SPILL_BODIES -> ChunkName.MAX_BYTES;
            case SPILL_GROUP -> Backlog.UNBOUNDED_BYTES;
            default -> 0;
        };
    }

    /** Writes one element of a list. */
    @FunctionalInterface
    interface Writing<T> {
        void write(T element) throws IOException;
    }

    /** Reads one element of a list. */
    @FunctionalInterface
    interface Reading<T> {
        T read() throws IOException;
    }

    private static <T> void writeList(DataOutputStream out, List<T> list, Writing<T> writing) throws IOException {
        out.writeInt(list.size());
        for (T element : list) {
            writing.write(element);
        }
    }

    private static <T> List<T> readList(DataInputStream in, Reading<T> reading) throws IOException {
        List<T> list = new ArrayList<>();
        for (int left = SnapshotFormat.readCount(in, "elements", MAX_ELEMENTS); left > 0; left--) {
            list.add(reading.read());
        }
        return list;
    }
}
