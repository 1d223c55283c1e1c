package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.env.FileErrors;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.Place;

/**
 * Reads chunks from this node's disk, checks them, and notes those that are damaged. A read may hang for ever. So a chunk is read
 * by one thread at a time, and one file gets only some of the threads. Thread-safe.
 */
final class LocalReads {
    /** After this long nobody waits for a read any more. */
    static final int PATIENCE_SECONDS = 10;

    private static final int THREADS = 24;
    private static final int THREADS_FOR_A_FILE = 6;

    private final ChunkDisk disk;
    private final ChunkIndex index;
    private final ChunkWriter writer;
    private final MissingChunks missing;
    private final Executor threads = ChunkThreads.pool("chunk-reader", THREADS);
    private final Map<Place, CompletableFuture<byte[]>> reading = new HashMap<>();
    private final Map<Long, FileReads> byFile = new HashMap<>();

    private static final class FileReads {
        final Queue<Runnable> waiting = new ArrayDeque<>();
        int running;
    }

    LocalReads(ChunkDisk disk, ChunkIndex index, ChunkWriter writer, MissingChunks missing) {
        this.disk = disk;
        this.index = index;
        this.writer = writer;
        this.missing = missing;
    }

    /** Reads a chunk on this thread. */
    byte[] now(ChunkName name) throws IOException {
        byte[] unwritten = writer.unwritten(name);
        return unwritten == null ? stored(name) : unwritten;
    }

    private byte[] stored(ChunkName name) throws IOException {
        while (true) {
            Place place = index.find(name);
            if (place == null) {
                throw new IOException("chunk " + name + " is not on this node");
            }
            try {
                byte[] bytes = checked(name, disk.read(place.file(), place.offset(), name.length()));
                place.checked = true;
                if (place.isDamaged() && index.setDamaged(place, false)) {
                    missing.found(name);
                }
                return bytes;
            } catch (IOException e) {
                // Otherwise it was moved or deleted during the read.
                if (index.setDamaged(place, true)) {
                    throw damaged(place, e);
                }
            }
        }
    }

    /** Reads a chunk on another thread. The result fails after {@link #PATIENCE_SECONDS}. */
    CompletableFuture<byte[]> soon(ChunkName name) {
        byte[] unwritten = writer.unwritten(name);
        if (unwritten != null) {
            return CompletableFuture.completedFuture(unwritten);
        }
        Place place = index.find(name);
        return place == null
                ? CompletableFuture.failedFuture(new IOException("chunk " + name + " is not on this node"))
                : start(place);
    }

    /** Reads a chunk from its file, and returns whether it is intact there. Blocks for up to {@link #PATIENCE_SECONDS}. */
    boolean isStoredIntact(ChunkName name) {
        Place place = index.find(name);
        return place != null
                && start(place).handle((bytes, failure) -> failure == null).join();
    }

    /** Returns the bytes if they are those of the chunk. */
    static byte[] checked(ChunkName name, byte[] bytes) throws IOException {
        if (!name.matches(bytes)) {
            throw new IOException("the bytes do not have the length and the CRC32C of chunk " + name);
        }
        return bytes;
    }

    private IOException damaged(Place place, IOException cause) {
        String what = "chunk " + place.name() + " is damaged, in " + disk.describe(place.file()) + " at byte "
                + place.offset() + ": " + FileErrors.line(cause);
        if (!place.dead) {
            missing.add(place.name(), what);
        }
        return new IOException(what, cause);
    }

    private synchronized CompletableFuture<byte[]> start(Place place) {
        CompletableFuture<byte[]> running = reading.get(place);
        if (running != null) {
            return running;
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        CompletableFuture<byte[]> limited = result.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .whenComplete((bytes, failure) -> {
                    if (failure instanceof TimeoutException) {
                        timedOut(place);
                    }
                });
        reading.put(place, limited);
        FileReads file = byFile.computeIfAbsent(place.file(), number -> new FileReads());
        Runnable read = () -> read(place, file, result);
        if (file.running < THREADS_FOR_A_FILE) {
            file.running++;
            threads.execute(read);
        } else {
            file.waiting.add(read);
        }
        return limited;
    }

    /** The chunk is reported and fetched like a damaged one, until a read of it succeeds. */
    private void timedOut(Place place) {
        if (index.setDamaged(place, true) && !place.dead) {
            missing.add(
                    place.name(),
                    "chunk " + place.name() + " was not read from " + disk.describe(place.file()) + " within "
                            + PATIENCE_SECONDS + " s");
        }
    }

    private void read(Place place, FileReads file, CompletableFuture<byte[]> result) {
        byte[] bytes;
        try {
            bytes = stored(place.name());
        } catch (IOException | RuntimeException | Error e) {
            ended(place, file);
            result.completeExceptionally(e);
            return;
        }
        ended(place, file);
        result.complete(bytes);
    }

    private synchronized void ended(Place place, FileReads file) {
        reading.remove(place);
        Runnable next = file.waiting.poll();
        if (next != null) {
            threads.execute(next);
        } else if (--file.running == 0) {
            byFile.remove(place.file());
        }
    }
}
