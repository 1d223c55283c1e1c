package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.space.ChunkRoom;

/** Fetches chunks from other nodes, checks them and keeps them; tries the missing ones again until they are here. Thread-safe. */
final class Repairs {
    private static final int AT_ONCE = 4;
    private static final int FETCH_SECONDS = 30;

    /** A round ends after so many chunks in a row that nobody gave; the next one goes on from there. */
    private static final int MOST_FAILURES = 32;

    private final MissingChunks missing;
    private final LocalReads local;
    private final ChunkWriter writer;
    private final Supplier<ChunkRoom> room;
    private final Map<ChunkName, CompletableFuture<byte[]>> fetching = new ConcurrentHashMap<>();
    private final Runnable start = ChunkThreads.trigger("chunk-repair", this::round);

    private volatile Function<ChunkName, CompletableFuture<byte[]>> peers =
            name -> CompletableFuture.failedFuture(new IOException("there is no other node to ask"));

    private volatile boolean unforced;

    Repairs(MissingChunks missing, LocalReads local, ChunkWriter writer, Supplier<ChunkRoom> room) {
        this.missing = missing;
        this.local = local;
        this.writer = writer;
        this.room = room;
    }

    /** Sets who is asked. */
    void from(Function<ChunkName, CompletableFuture<byte[]>> others) {
        peers = others;
    }

    /** Starts a round in the background if there is something to do. */
    void look() {
        if ((unforced || missing.count() > 0) && !writer.hasEnded()) {
            start.run();
        }
    }

    /** Returns the checked bytes of a chunk from another node. The result always ends. */
    CompletableFuture<byte[]> fetch(ChunkName name) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        CompletableFuture<byte[]> running = fetching.putIfAbsent(name, result);
        if (running != null) {
            return running;
        }
        CompletableFuture<?> unused = CompletableFuture.completedFuture(name)
                .thenCompose(peers)
                .orTimeout(FETCH_SECONDS, TimeUnit.SECONDS)
                .whenComplete((bytes, failure) -> {
                    fetching.remove(name);
                    if (failure != null) {
                        result.completeExceptionally(failure);
                        return;
                    }
                    try {
                        result.complete(LocalReads.checked(name, bytes));
                    } catch (IOException | RuntimeException e) {
                        result.completeExceptionally(e);
                    }
                });
        return result;
    }

    /** Has a fetched chunk written, unless disk or writer have no room for it; returns whether it will be. Never waits. */
    boolean keep(ChunkName name, byte[] bytes) {
        if (writer.unwrittenBytes() > 2 * ChunkWriter.MOST_UNWRITTEN_BYTES
                || !room.get().fits(bytes.length)) {
            return false;
        }
        writer.add(name, bytes);
        unforced = true;
        return true;
    }

    private void round() {
        int failures = 0;
        for (int left = missing.count(); left > 0 && failures < MOST_FAILURES && !writer.hasEnded(); left -= AT_ONCE) {
            writer.awaitRoom();
            List<CompletableFuture<Boolean>> tries = missing.next(Math.min(left, AT_ONCE)).stream()
                    .map(this::repair)
                    .toList();
            for (CompletableFuture<Boolean> repaired : tries) {
                failures = repaired.join() ? 0 : failures + 1;
            }
        }
        if (unforced) {
            unforced = false;
            try {
                writer.force();
            } catch (IOException reported) {
                // The writer has told of it, or is closed.
            }
        }
    }

    /** The disk is asked first: what failed once may have been the system and not the bytes. */
    private CompletableFuture<Boolean> repair(ChunkName name) {
        return local.soon(name)
                .thenApply(bytes -> {
                    missing.found(name);
                    return true;
                })
                .orTimeout(ChunkReads.HANGING_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionallyCompose(notHere -> fetch(name).thenApply(bytes -> keep(name, bytes)))
                .exceptionally(nowhere -> false);
    }
}
