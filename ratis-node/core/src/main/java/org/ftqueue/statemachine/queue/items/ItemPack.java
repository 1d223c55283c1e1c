package org.ftqueue.statemachine.queue.items;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.ItemLog;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Writes {@link FreshItems} with their records as the bytes of one chunk, and reads them. All records come first, and each has only
 * what differs from the one before; then come the bodies. {@code docs/internals/storage.md} has the layout. For one thread.
 */
public final class ItemPack {

    /** Bounds the time that one chunk of short items takes in apply. */
    public static final int MAX_ITEMS = 1 << 14;

    private static final int FORMAT = 1;

    /** The format, the number of items and the length of the records. */
    public static final int START_BYTES = 9;

    private static final int MAX_EXTRAS_BYTES = 4 << 10;

    // The bits below the length of a body that say what follows it.
    private static final int GAP = 1;
    private static final int TIME = 2;
    private static final int EXTRAS = 4;
    private static final int FLAG_BITS = 3;

    /**
     * One item of a pack.
     *
     * @param time        when it came to its queue
     * @param packedBytes what its record and its body take there
     */
    public record Entry(StoredItem item, PushTimes.Time time, int packedBytes) {
        /** Returns the item as a ready one that can be tracked. */
        public StoredItem tracked() {
            return StoredItem.of(
                    item.number(), item.body().retained(), time.stampNanos(), item.pushedAtMillis(), item.extras());
        }

        /** Returns the time with which a waiting item is packed. */
        public static PushTimes.Time timeOf(StoredItem waiting) {
            return new PushTimes.Time(waiting.readyAtNanos(), waiting.pushedAtMillis());
        }
    }

    private final ItemStore store;
    private final RecordFormat format;
    private final WireWriter records = new WireWriter();
    private final List<Entry> entries = new ArrayList<>();
    private int bodyBytes;

    /** Begins an empty pack. */
    public ItemPack(ItemStore store) {
        this.store = store;
        this.format = new RecordFormat(Level.THIRD, store);
    }

    /** Returns the bytes of a pack of these items, whatever their length. */
    public static byte[] of(List<Entry> items, ItemStore store) {
        ItemPack pack = new ItemPack(store);
        items.forEach(entry -> pack.add(entry.item(), entry.time(), Integer.MAX_VALUE));
        return pack.bytes();
    }

    /** Adds an item with a higher number and returns true, unless the pack would grow beyond this length. The first always fits. */
    public boolean add(StoredItem item, PushTimes.Time time, int mostBytes) {
        int mark = records.length();
        writeRecord(item, time);
        int length = item.body().length();
        if (!entries.isEmpty() && (entries.size() == MAX_ITEMS || length() + length > mostBytes)) {
            records.truncate(mark);
            return false;
        }
        bodyBytes += length;
        return entries.add(new Entry(item, time, records.length() - mark + length));
    }

    private void writeRecord(StoredItem item, PushTimes.Time time) {
        Entry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        long gap = item.number() - (last == null ? 0 : last.item().number() + 1);
        boolean newTime = last == null || !time.equals(last.time());
        boolean newExtras = last == null ? !item.extras().isEmpty() : !continues(last.item(), item);
        records.varint((long) item.body().length() << FLAG_BITS
                | (gap > 0 ? GAP : 0)
                | (newTime ? TIME : 0)
                | (newExtras ? EXTRAS : 0));
        if (gap > 0) {
            records.varint(gap);
        }
        if (newTime) {
            records.u64(time.stampNanos()).u64(time.dayMillis());
        }
        if (newExtras) {
            records.bytes16(extrasOf(item));
        }
    }

    private static boolean continues(StoredItem last, StoredItem item) {
        ItemExtras extras = item.extras();
        return extras.isEmpty()
                ? last.extras().isEmpty()
                : extras.equals(last.extras().plus(1))
                        && (extras.id() == null || item.pushedAtMillis() == last.pushedAtMillis());
    }

    private byte[] extrasOf(StoredItem item) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            format.write(out, item.extras());
            if (item.extras().id() != null) {
                out.writeLong(item.pushedAtMillis());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("nothing is written to a file here", e);
        }
        return bytes.toByteArray();
    }

    /** Returns the items so far. */
    public List<Entry> entries() {
        return entries;
    }

    /** Returns the length of {@link #bytes}. */
    public int length() {
        return START_BYTES + records.length() + bodyBytes;
    }

    /** Returns the pack for a chunk, without a copy of its bodies if they are large on average. */
    public ChunkBytes parts() {
        if (bodyBytes < entries.size() * ItemLog.LARGE_ITEM_BYTES) {
            return ChunkBytes.of(bytes());
        }
        List<byte[]> parts = new ArrayList<>(List.of(head()));
        entries.forEach(entry -> parts.add(store.bytesOf(entry.item().body())));
        return new ChunkBytes(parts);
    }

    private byte[] head() {
        return start(entries.size(), records.length(), records.length())
                .raw(records.array(), 0, records.length())
                .array();
    }

    /** Returns a writer with the start of a pack, and space for exactly so many further bytes. */
    static WireWriter start(int items, int recordBytes, int furtherBytes) {
        return new WireWriter(START_BYTES + furtherBytes).u8(FORMAT).u32(items).u32(recordBytes);
    }

    /** Returns the record that an item has as the first of a pack. */
    static byte[] recordOf(Entry entry, ItemStore store) {
        ItemPack pack = new ItemPack(store);
        pack.writeRecord(entry.item(), entry.time());
        return pack.records.toByteArray();
    }

    /** Returns the pack. */
    public byte[] bytes() {
        byte[] pack = Arrays.copyOf(head(), length());
        int at = START_BYTES + records.length();
        for (Entry entry : entries) {
            store.copy(entry.item().body(), pack, at);
            at += entry.item().body().length();
        }
        return pack;
    }

    /**
     * Returns the items of a pack. Their bodies are views of its array, in which they are the last bytes, one after the other.
     *
     * @throws IOException if it is no pack
     */
    public static List<Entry> read(byte[] pack, ItemStore store) throws IOException {
        try {
            WireReader start = new WireReader(pack);
            if (start.u8("format") != FORMAT) {
                throw new IOException("a chunk has the format " + pack[0]);
            }
            int count = start.count32("items", MAX_ITEMS);
            int recordBytes =
                    start.count32("bytes of records", Math.min(ChunkName.MAX_BYTES, pack.length - START_BYTES));
            return read(new WireReader(pack, START_BYTES, recordBytes), count, pack, store);
        } catch (WireException | IllegalArgumentException e) {
            throw new IOException("a chunk is malformed: " + e.getMessage(), e);
        }
    }

    private static List<Entry> read(WireReader in, int count, byte[] pack, ItemStore store) throws IOException {
        RecordFormat format = new RecordFormat(Level.THIRD, store);
        List<Entry> items = new ArrayList<>(count);
        int at = START_BYTES + in.remaining();
        long number = -1;
        PushTimes.Time time = new PushTimes.Time(0, 0);
        ItemExtras extras = ItemExtras.NONE;
        long movedPushedAtMillis = 0;
        while (items.size() < count) {
            int before = in.remaining();
            long head = in.varint("length");
            long length = head >>> FLAG_BITS;
            number += 1 + ((head & GAP) == 0 ? 0 : in.varint("gap"));
            time = (head & TIME) == 0 ? time : new PushTimes.Time(in.i64("time"), in.i64("time of day"));
            if ((head & EXTRAS) == 0) {
                extras = extras.plus(1);
            } else {
                byte[] stored = in.bytes16("extras");
                DataInputStream fields = new DataInputStream(new ByteArrayInputStream(stored, 0, MAX_EXTRAS_BYTES));
                extras = format.readExtras(fields);
                movedPushedAtMillis = extras.id() == null ? 0 : fields.readLong();
            }
            if (length > pack.length - at || length < extras.attributeBytes()) {
                throw new IOException("a chunk is malformed: item " + number + " has " + length + " bytes");
            }
            long pushedAtMillis = extras.id() == null ? time.dayMillis() : movedPushedAtMillis;
            StoredItem item = StoredItem.of(number, store.view(pack, at, (int) length), 0, pushedAtMillis, extras);
            items.add(new Entry(item, time, before - in.remaining() + (int) length));
            at += (int) length;
        }
        if (count == 0 || in.remaining() > 0 || at < pack.length) {
            throw new IOException("a chunk is malformed: its " + count + " items do not fill it");
        }
        return items;
    }
}
