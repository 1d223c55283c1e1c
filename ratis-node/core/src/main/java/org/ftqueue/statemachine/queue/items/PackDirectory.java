package org.ftqueue.statemachine.queue.items;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.ItemStore;

/**
 * Divides an {@link ItemPack} into blocks of a few items, each of which can be read and checked without the rest. It is made from the
 * checked bytes of the whole chunk, and is never stored. Immutable.
 */
public record PackDirectory(List<Block> blocks) {
    /** A block ends before the item that would make it longer, so a large item is a block of its own. */
    public static final int BLOCK_BYTES = 16 << 10;

    /** Bounds the records that one read decodes. */
    private static final int BLOCK_ITEMS = 256;

    /** A block, its two ranges and its place in the list. */
    private static final int BLOCK_HEAP_BYTES = 48 + 2 * 24 + 4;

    /** A part of the chunk, with its CRC32C. */
    public record Range(int offset, int length, int crc) {
        static Range of(byte[] pack, int from, int to) {
            return new Range(from, to - from, ChunkName.crcOf(pack, from, to - from));
        }
    }

    /**
     * The items from one number through another.
     *
     * @param firstRecord in full, since a stored record has only what differs from the one before
     * @param records     those after the first
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Block(
            long first, long last, int size, MovedIds moved, byte[] firstRecord, Range records, Range bodies) {

        /** Returns whether the item with this number may be here. */
        public boolean covers(long number) {
            return number >= first && number <= last;
        }

        /** Returns its items from the bytes of its two ranges. */
        public List<ItemPack.Entry> items(byte[] recordBytes, byte[] bodyBytes, ItemStore store) throws IOException {
            int length = firstRecord.length + recordBytes.length;
            WireWriter pack = ItemPack.start(size, length, length + bodyBytes.length);
            for (byte[] part : List.of(firstRecord, recordBytes, bodyBytes)) {
                pack.raw(part, 0, part.length);
            }
            return ItemPack.read(pack.array(), store);
        }
    }

    /** Returns the directory of a pack, from the result of {@link ItemPack#read} for it. */
    public static PackDirectory of(byte[] pack, List<ItemPack.Entry> items, ItemStore store) {
        List<Block> blocks = new ArrayList<>();
        int recordAt = ItemPack.START_BYTES;
        int bodyAt = store.offsetOf(items.get(0).item().body());
        for (int from = 0, to; from < items.size(); from = to) {
            ItemPack.Entry first = items.get(from);
            int bytes = first.packedBytes();
            int bodyBytes = first.item().body().length();
            for (to = from + 1;
                    to < Math.min(items.size(), from + BLOCK_ITEMS)
                            && bytes + items.get(to).packedBytes() <= BLOCK_BYTES;
                    to++) {
                bytes += items.get(to).packedBytes();
                bodyBytes += items.get(to).item().body().length();
            }
            int recordsEnd = recordAt + bytes - bodyBytes;
            blocks.add(new Block(
                    first.item().number(),
                    items.get(to - 1).item().number(),
                    to - from,
                    MovedIds.of(items.subList(from, to)),
                    ItemPack.recordOf(first, store),
                    Range.of(
                            pack,
                            recordAt + first.packedBytes() - first.item().body().length(),
                            recordsEnd),
                    Range.of(pack, bodyAt, bodyAt + bodyBytes)));
            recordAt = recordsEnd;
            bodyAt += bodyBytes;
        }
        return new PackDirectory(List.copyOf(blocks));
    }

    /** Returns the bytes of heap that it takes. */
    public long heldBytes() {
        return blocks.stream()
                .mapToLong(block ->
                        BLOCK_HEAP_BYTES + block.moved().heldBytes() + HeapSize.bytes(block.firstRecord().length))
                .sum();
    }
}
