package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.space.ChunkRoom;
import org.jspecify.annotations.Nullable;

/**
 * The one thread that changes chunk files, and the chunks that wait for it. After the first failure it changes nothing more: a second
 * force could report success for bytes that the first one lost. Thread-safe.
 */
final class ChunkWriter {
    /** From here on {@link #awaitRoom} waits. */
    static final long MOST_UNWRITTEN_BYTES = BufferLimit.UNWRITTEN_CHUNKS.bytes();

    private final ChunkFiles files;
    private final Supplier<ChunkRoom> room;
    private final Consumer<ChunkName> onWritten;
    private final BiConsumer<String, Throwable> onFailure;
    private final Executor thread = ChunkThreads.pool("chunk-writer", 1);
    private final Map<ChunkName, ChunkBytes> unwritten = new HashMap<>();
    private volatile long unwrittenBytes;

    /** Why nothing is written any more; null while all is well. */
    private volatile @Nullable IOException ended;

    private interface Step {
        void run() throws IOException;
    }

    /** Both listeners are called on the writer's thread, the second at most once. */
    ChunkWriter(
            ChunkFiles files,
            Supplier<ChunkRoom> room,
            Consumer<ChunkName> onWritten,
            BiConsumer<String, Throwable> onFailure) {
        this.files = files;
        this.room = room;
        this.onWritten = onWritten;
        this.onFailure = onFailure;
    }

    /** Has a chunk written, unless it waits for that already. Never blocks. */
    void add(ChunkName name, byte[] bytes) {
        addUnless(() -> false, name, ChunkBytes.of(bytes));
    }

    /**
     * As {@link #add}, but writes nothing if the disk has the chunk.
     *
     * @param stored asked on the writer's thread, and may block
     */
    synchronized void addUnless(BooleanSupplier stored, ChunkName name, ChunkBytes bytes) {
        if (unwritten.putIfAbsent(name, bytes) == null) {
            unwrittenBytes += name.length();
            CompletableFuture<Boolean> unused = submit(() -> {
                if (!stored.getAsBoolean()) {
                    append(name, bytes);
                }
                written(name);
            });
        }
    }

    /** Writes a chunk; returns when it has its new place, which is not durable yet. */
    void put(ChunkName name, byte[] bytes) throws IOException {
        ChunkThreads.await(submit(() -> append(name, ChunkBytes.of(bytes))));
    }

    /** Returns when all chunks that were handed over before have their places. */
    void awaitWritten() throws IOException {
        ChunkThreads.await(submit(() -> {}));
    }

    /** Returns when all chunks that were handed over before are durable. */
    void force() throws IOException {
        ChunkThreads.await(submit(files::closeFile));
    }

    /** See {@link ChunkFiles#deleteUnused}. */
    void deleteUnused(boolean complete) throws IOException {
        ChunkThreads.await(submit(() -> files.deleteUnused(complete)));
    }

    /** Returns a chunk that waits to be written, else null. It has its place in the index before it stops waiting. */
    synchronized byte @Nullable [] unwritten(ChunkName name) {
        ChunkBytes bytes = unwritten.get(name);
        return bytes == null ? null : bytes.joined();
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    boolean hasEnded() {
        return ended != null;
    }

    /** Waits while too much is unwritten, unless the writer has ended or the thread is interrupted. */
    void awaitRoom() {
        if (unwrittenBytes <= MOST_UNWRITTEN_BYTES) {
            return;
        }
        synchronized (this) {
            try {
                while (unwrittenBytes > MOST_UNWRITTEN_BYTES && ended == null) {
                    wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Writes what waits and closes the open file; on return nothing is changed any more. */
    void close() {
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                if (ended == null) {
                                    files.closeFile();
                                }
                            } catch (IOException e) {
                                // No snapshot names these chunks; the next start finds them by their headers or in the
                                // log.
                            }
                            end(new IOException("the store of chunks is closed"));
                        },
                        thread)
                .join();
    }

    private void append(ChunkName name, ChunkBytes bytes) throws IOException {
        files.append(name, bytes, room.get().fileBytes());
        onWritten.accept(name);
    }

    private synchronized void written(ChunkName name) {
        unwritten.remove(name);
        unwrittenBytes -= name.length();
        notifyAll();
    }

    private CompletableFuture<Boolean> submit(Step step) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        thread.execute(() -> {
            if (ended == null) {
                try {
                    step.run();
                    done.complete(true);
                    return;
                } catch (IOException | RuntimeException | Error e) {
                    end(new IOException("chunks cannot be written: " + ChunkThreads.reason(e), e));
                    onFailure.accept("its chunks cannot be written", e);
                }
            }
            done.completeExceptionally(ended);
        });
        return done;
    }

    private void end(IOException why) {
        synchronized (this) {
            ended = why;
            notifyAll();
        }
        try {
            files.abandon();
        } catch (IOException e) {
            why.addSuppressed(e);
        }
    }
}
