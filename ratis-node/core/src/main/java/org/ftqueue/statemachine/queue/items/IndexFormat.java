package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * An {@link ItemIndex} in a snapshot of level 4: the names of its chunks, then blocks of rows, then an empty block. The base of each
 * row is the one before it, so the bytes do not depend on the shape of the index in the heap.
 */
public final class IndexFormat {
    private static final int BLOCK_BYTES = 32 << 10;

    private IndexFormat() {}

    public static void write(DataOutputStream out, ItemIndex index) throws IOException {
        out.writeInt(index.chunks().size());
        for (ItemIndex.Use use : index.chunks()) {
            use.chunk().writeTo(out);
        }
        WireWriter block = new WireWriter();
        Row previous = IndexEntry.blank();
        for (Iterator<Row> rows = index.rows(); rows.hasNext(); ) {
            Row decoded = rows.next();
            // A decoded row has arbitrary values in its unused columns.
            Row row = IndexEntry.rowOf(index.itemOf(decoded), IndexEntry.standingOf(decoded.tags()));
            row.writeTo(block, previous);
            previous = row.filledFrom(previous);
            if (block.length() >= BLOCK_BYTES || !rows.hasNext()) {
                SnapshotFormat.writeBytes(out, block.toByteArray());
                block.truncate(0);
            }
        }
        SnapshotFormat.writeBytes(out, Row.NO_TEXT);
    }

    /**
     * Passes the items on in their order.
     *
     * @throws IOException also if the snapshot is damaged
     */
    public static void read(DataInputStream in, BiConsumer<StoredItem, Standing> items) throws IOException {
        Map<Long, ChunkName> chunks = new TreeMap<>();
        for (int left = SnapshotFormat.readCount(in, "chunks of an index", Integer.MAX_VALUE); left > 0; left--) {
            ChunkName chunk = ChunkName.read(in);
            chunks.put(chunk.number(), chunk);
        }
        Row row = IndexEntry.blank();
        long least = 0;
        try {
            for (byte[] block = readBlock(in); block.length > 0; block = readBlock(in)) {
                for (RowReader reader = new RowReader(block, 0); reader.next(); least = row.key() + 1) {
                    row = reader.row(row);
                    ChunkName chunk = chunks.get(row.numbers()[IndexEntry.CHUNK]);
                    if (chunk == null || row.key() < least) {
                        throw new IOException("snapshot is damaged: item " + row.key() + " of an index has no place");
                    }
                    StoredItem item = IndexEntry.itemOf(row, number -> chunk);
                    ColdBody body = (ColdBody) item.body();
                    Objects.checkFromIndexSize(body.offset(), body.storedBytes(), chunk.length());
                    items.accept(item, IndexEntry.standingOf(row.tags()));
                }
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("snapshot is damaged: an index is malformed near item " + row.key(), e);
        }
    }

    private static byte[] readBlock(DataInputStream in) throws IOException {
        return SnapshotFormat.readBytes(in, "block of an index", 2 * BLOCK_BYTES);
    }
}
