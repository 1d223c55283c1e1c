package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.Place;
import org.jspecify.annotations.Nullable;

/**
 * Reads parts of chunks from this node's disk. If such a read fails or hangs, {@link ChunkReads} gets the whole chunk, and with that
 * reports and repairs damage. A read that the callback of another one starts stays on its thread, and all reads share one timer, so
 * a chain of small reads costs little more than its system calls. Thread-safe; no method blocks.
 */
final class RangeReads {
    static final int THREADS = 8;

    /** A read counts as hanging at the second check that finds it running. */
    private static final int CHECK_EVERY_MILLIS = 125;

    private final ChunkDisk disk;
    private final ChunkIndex index;
    private final ChunkReads wholeChunks;
    private final Executor threads = ChunkThreads.pool("chunk-range-reader", THREADS);
    private final Executor nextCheck = CompletableFuture.delayedExecutor(
            CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS, ChunkThreads.pool("chunk-range-timer", 1));
    private final Runnable closeFilesSoon;
    private final AtomicLong readBytes = new AtomicLong();

    // Guarded by this.
    private final Queue<Read> waiting = new ArrayDeque<>();
    private final List<Read> running = new ArrayList<>();
    private int readers;
    private boolean checking;

    private record Range(ChunkName chunk, int offset, int length, int crc) {
        boolean isInsideChunk() {
            return offset >= 0 && length >= 0 && length <= chunk.length() - offset;
        }
    }

    private static final class Read {
        final Range range;
        final Place place;
        final CompletableFuture<byte[]> result = new CompletableFuture<>();
        int checks;

        Read(Range range, Place place) {
            this.range = range;
            this.place = place;
        }

        boolean hangs() {
            return checks >= 2;
        }
    }

    RangeReads(ChunkDisk disk, ChunkIndex index, ChunkReads wholeChunks) {
        this.disk = disk;
        this.index = index;
        this.wholeChunks = wholeChunks;
        this.closeFilesSoon = ChunkThreads.trigger("chunk-closer", disk::closeKeptFiles);
    }

    /** Returns a part of a chunk that has this CRC32C; fails as {@link ChunkReads#read} does. Callbacks must not block. */
    CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        Range range = new Range(name, offset, length, crc);
        Place place = index.find(name);
        if (place == null || place.isDamaged() || !range.isInsideChunk() || wholeChunks.cached(name) != null) {
            return fromWholeChunk(range);
        }
        if (length == 0 && crc == 0) {
            return CompletableFuture.completedFuture(new byte[0]);
        }
        Read read = new Read(range, place);
        return enqueue(read) ? read.result : fromWholeChunk(range);
    }

    /** Returns the length of all parts that were read from files. */
    long readBytes() {
        return readBytes.get();
    }

    private synchronized boolean enqueue(Read read) {
        if (wouldHang(read)) {
            return false;
        }
        waiting.add(read);
        // A reader that is not at the disk is starting or runs callbacks, and takes a waiting read next.
        if (readers < THREADS && waiting.size() > readers - running.size()) {
            threads.execute(this::readAll);
            readers++;
        }
        if (!checking) {
            checking = true;
            nextCheck.execute(this::check);
        }
        return true;
    }

    private boolean wouldHang(Read read) {
        int hanging = 0;
        for (Read other : running) {
            if (other.hangs() && (++hanging == THREADS || other.place.file() == read.place.file())) {
                return true;
            }
        }
        return false;
    }

    private void readAll() {
        for (Read read = next(); read != null; read = next()) {
            byte[] bytes = intactBytes(read);
            synchronized (this) {
                running.remove(read);
            }
            if (bytes == null) {
                fallBack(read);
            } else {
                read.result.complete(bytes);
            }
        }
    }

    private synchronized @Nullable Read next() {
        Read read = waiting.poll();
        if (read == null) {
            readers--;
        } else {
            running.add(read);
        }
        return read;
    }

    private byte @Nullable [] intactBytes(Read read) {
        Range range = read.range;
        try {
            byte[] bytes = disk.readAndKeepOpen(
                    read.place.file(), (long) read.place.offset() + range.offset(), range.length());
            readBytes.addAndGet(bytes.length);
            return ChunkName.crcOf(bytes, 0, bytes.length) == range.crc() ? bytes : null;
        } catch (IOException | RuntimeException | Error reportedForTheWholeChunk) {
            return null;
        }
    }

    private void check() {
        List<Read> late = new ArrayList<>();
        synchronized (this) {
            for (Read read : running) {
                if (!read.hangs()) {
                    read.checks++;
                    if (read.hangs()) {
                        late.add(read);
                    }
                }
            }
            waiting.stream().filter(this::wouldHang).forEach(late::add);
            waiting.removeIf(this::wouldHang);
            checking = readers > 0;
            if (checking) {
                nextCheck.execute(this::check);
            }
        }
        closeFilesSoon.run();
        late.forEach(this::fallBack);
    }

    private void fallBack(Read read) {
        CompletableFuture<?> unused = fromWholeChunk(read.range).whenComplete((bytes, failure) -> {
            if (failure == null) {
                read.result.complete(bytes);
            } else {
                read.result.completeExceptionally(failure);
            }
        });
    }

    private CompletableFuture<byte[]> fromWholeChunk(Range range) {
        int offset = range.offset();
        int length = range.length();
        return wholeChunks
                .read(range.chunk())
                .thenCompose(bytes -> range.isInsideChunk() && ChunkName.crcOf(bytes, offset, length) == range.crc()
                        ? CompletableFuture.completedFuture(Arrays.copyOfRange(bytes, offset, offset + length))
                        : CompletableFuture.failedFuture(new IOException("chunk " + range.chunk() + " has no " + length
                                + " bytes with that CRC32C at byte " + offset)));
    }
}
