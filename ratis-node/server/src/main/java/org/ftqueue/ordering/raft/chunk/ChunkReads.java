package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.ordering.ChunkName;
import org.jspecify.annotations.Nullable;

/** Gets a chunk from wherever it is: a small cache, this node's disk, or, if that fails or hangs, another node. Thread-safe. */
final class ChunkReads {
    /** A read that takes longer asks the other nodes too. */
    static final int HANGING_MILLIS = 500;

    /** Chunks are loaded once; it serves listings, which read one chunk piece by piece. */
    static final int CACHE_BYTES = 4 << 20;

    /** What an entry of the cache takes besides the chunk. */
    private static final int ENTRY_BYTES = 100;

    private final LocalReads local;
    private final Repairs repairs;
    private final MissingChunks missing;
    private final Map<ChunkName, byte[]> cache = new LinkedHashMap<>(16, 0.75f, true);
    private final AtomicLong readBytes = new AtomicLong();
    private long cachedBytes;

    ChunkReads(LocalReads local, Repairs repairs, MissingChunks missing) {
        this.local = local;
        this.repairs = repairs;
        this.missing = missing;
    }

    /** Returns the checked bytes of a chunk; fails with an {@link IOException} when neither this node nor another gave them. */
    CompletableFuture<byte[]> read(ChunkName name) {
        byte[] cached = cached(name);
        if (cached != null) {
            return CompletableFuture.completedFuture(cached);
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        CompletableFuture<byte[]> here = local.soon(name);
        CompletableFuture<Void> unusedSuccess = here.thenAccept(bytes -> {
            readBytes.addAndGet(bytes.length);
            complete(result, name, bytes);
        });
        CompletableFuture<?> unusedFailure = here.copy()
                .orTimeout(HANGING_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((bytes, failure) -> {
                    if (failure != null) {
                        askOthers(name, here, result);
                    }
                });
        return result;
    }

    /** Returns the length of all chunks that were read on this node and not from the cache. */
    long readBytes() {
        return readBytes.get();
    }

    private void askOthers(ChunkName name, CompletableFuture<byte[]> here, CompletableFuture<byte[]> result) {
        CompletableFuture<?> unused = repairs.fetch(name).whenComplete((bytes, failure) -> {
            if (failure == null) {
                if (!here.isDone() || here.isCompletedExceptionally()) {
                    repairs.keep(name, bytes);
                }
                complete(result, name, bytes);
            } else {
                failWith(here, name, failure, result);
            }
        });
    }

    /** A disk that is only slow may still give the chunk. */
    private void failWith(
            CompletableFuture<byte[]> here, ChunkName name, Throwable elsewhere, CompletableFuture<byte[]> result) {
        CompletableFuture<?> unused = here.whenComplete((bytes, failure) -> {
            if (failure != null) {
                String line = "no valid copy of chunk " + name + " was found; here: " + ChunkThreads.reason(failure)
                        + "; on other nodes: " + ChunkThreads.reason(elsewhere);
                boolean slow = ChunkThreads.isCausedBy(failure, TimeoutException.class);
                if (!slow) {
                    missing.readFailed(name, line);
                }
                result.completeExceptionally(slow ? new InterruptedIOException(line) : new IOException(line));
            }
        });
    }

    private void complete(CompletableFuture<byte[]> result, ChunkName name, byte[] bytes) {
        remember(name, bytes);
        result.complete(bytes);
    }

    /** Returns a chunk that was read lately, else null. */
    synchronized byte @Nullable [] cached(ChunkName name) {
        return cache.get(name);
    }

    /** Puts the checked bytes of a chunk into the cache. */
    synchronized void remember(ChunkName name, byte[] bytes) {
        if (cache.put(name, bytes) == null) {
            cachedBytes += ENTRY_BYTES + bytes.length;
        }
        Iterator<byte[]> oldest = cache.values().iterator();
        while (cachedBytes > CACHE_BYTES) {
            cachedBytes -= ENTRY_BYTES + oldest.next().length;
            oldest.remove();
        }
    }
}
