package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;

/** Keeps chunks in a map. A test can make some unavailable, or let their reads hang. */
public final class HeapChunks implements Chunks {

    public final Map<ChunkName, byte[]> stored = new ConcurrentHashMap<>();
    public final Set<ChunkName> damaged = ConcurrentHashMap.newKeySet();
    public final Set<ChunkName> hanging = ConcurrentHashMap.newKeySet();

    public final AtomicLong readBytes = new AtomicLong();

    /** Reads of hanging chunks end when this does. */
    public final CompletableFuture<Void> hang = new CompletableFuture<>();

    /** Any other read ends when the future does that this gives to it. */
    public Supplier<CompletableFuture<Void>> turn = () -> CompletableFuture.completedFuture(null);

    @Override
    public void add(ChunkName name, byte[] bytes) {
        assertThat(name.matches(bytes)).isTrue();
        stored.put(name, bytes);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name) {
        return read(name, name.length());
    }

    private CompletableFuture<byte[]> read(ChunkName name, int countedBytes) {
        readBytes.addAndGet(countedBytes);
        byte[] bytes = stored.get(name);
        if (bytes == null || damaged.contains(name)) {
            return CompletableFuture.failedFuture(new IOException("no chunk " + name));
        }
        return (hanging.contains(name) ? hang : turn.get()).thenApply(over -> bytes);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        return read(name, length).thenCompose(bytes -> {
            if (ChunkName.crcOf(bytes, offset, length) != crc) {
                assertThat(name.matches(bytes))
                        .as("only a changed chunk has another CRC")
                        .isFalse();
                return CompletableFuture.failedFuture(new IOException("chunk " + name + " is damaged"));
            }
            return CompletableFuture.completedFuture(Arrays.copyOfRange(bytes, offset, offset + length));
        });
    }

    /** Deletes what the list does not need, and fails if that lacks something. */
    public void keepOnly(ChunkList needed) {
        assertThat(stored.keySet().containsAll(needed.names())).isTrue();
        stored.keySet().removeIf(name -> !needed.contains(name));
    }
}
