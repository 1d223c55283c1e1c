package org.ftqueue.it.load.memory;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;

/** Keeps every chunk in the heap. For one thread. */
final class MemoryChunks implements Chunks {
    private final Map<ChunkName, byte[]> chunks = new HashMap<>();

    @Override
    public void add(ChunkName name, byte[] bytes) {
        chunks.put(name, bytes);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name) {
        return CompletableFuture.completedFuture(Objects.requireNonNull(chunks.get(name), name::toString));
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        return read(name).thenApply(bytes -> Arrays.copyOfRange(bytes, offset, offset + length));
    }
}
