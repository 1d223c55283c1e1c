package org.ftqueue.statemachine.queue.paging;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.store.ColdBody;

/** The indexed items that one load needs of one chunk. A few are read one by one, and many with the whole chunk. */
final class BodyReads {
    /** So many bytes may be read for each that is needed. */
    static final int MOST_READ_PER_BYTE = 6;

    private final ChunkName chunk;
    private final Map<Long, ColdBody> byNumber = new LinkedHashMap<>();
    private long bytes;

    BodyReads(ChunkName chunk) {
        this.chunk = chunk;
    }

    /** Returns false if the item was added before. */
    boolean add(long number, ColdBody body) {
        boolean isNew = byNumber.put(number, body) == null;
        bytes += isNew ? body.storedBytes() : 0;
        return isNew;
    }

    /** Passes on the number and the bytes of one item after the other. The future fails with the first read that does. */
    CompletableFuture<?> read(Chunks chunks, BiConsumer<Long, byte[]> each) {
        if (byNumber.size() > 1 && bytes * MOST_READ_PER_BYTE >= chunk.length()) {
            return chunks.read(chunk)
                    .thenAccept(whole -> byNumber.forEach((number, body) -> each.accept(
                            number, Arrays.copyOfRange(whole, body.offset(), body.offset() + body.storedBytes()))));
        }
        CompletableFuture<?> done = CompletableFuture.completedFuture(true);
        for (Map.Entry<Long, ColdBody> item : byNumber.entrySet()) {
            ColdBody body = item.getValue();
            done = done.thenCompose(before -> chunks.read(chunk, body.offset(), body.storedBytes(), body.crc()))
                    .thenAccept(read -> each.accept(item.getKey(), read));
        }
        return done;
    }
}
