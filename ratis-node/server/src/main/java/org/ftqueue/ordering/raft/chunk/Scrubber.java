package org.ftqueue.ordering.raft.chunk;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.FileUse;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.Place;

/**
 * Reads all chunks slowly, so that damage is found while other nodes still have good copies. A pass begins a minute after the start
 * and then once a day. It reads 1 MiB a second, or as much more as ends it within a week.
 */
final class Scrubber {
    static final long FIRST_PASS_SECONDS = 60;
    static final long PASS_EVERY_SECONDS = TimeUnit.DAYS.toSeconds(1);
    static final long BYTES_A_SECOND = 1 << 20;

    private static final long LONGEST_PASS_SECONDS = TimeUnit.DAYS.toSeconds(7);

    private final ChunkIndex index;
    private final LocalReads local;
    private final AtomicLong seconds = new AtomicLong();
    private final Runnable start = ChunkThreads.trigger("chunk-scrubber", this::step);
    private final Queue<Place> restOfFile = new ArrayDeque<>();
    private volatile long nextStepSeconds = FIRST_PASS_SECONDS;
    private long passBeganSeconds;

    /** The file that is being read; 0 between passes. */
    private long file;

    /** A pass does not follow the writer: it ends with the file that was the last when it began. */
    private long lastFile;

    Scrubber(ChunkIndex index, LocalReads local) {
        this.index = index;
        this.local = local;
    }

    /** To be called every second; reads in the background. Any thread. */
    void tick() {
        if (seconds.incrementAndGet() >= nextStepSeconds && index.count() > 0) {
            start.run();
        }
    }

    /** Reads the share of one second. */
    synchronized void step() {
        if (file == 0) {
            passBeganSeconds = seconds.get();
            lastFile = index.files().stream().mapToLong(FileUse::number).max().orElse(0);
        }
        long left = Math.max(BYTES_A_SECOND, index.chunkBytes() / LONGEST_PASS_SECONDS);
        while (left > 0) {
            Place place = restOfFile.poll();
            if (place != null) {
                left -= place.name().length();
                // The read notes what is damaged.
                local.soon(place.name()).exceptionally(noted -> null).join();
            } else if (!nextFile()) {
                file = 0;
                nextStepSeconds = passBeganSeconds + PASS_EVERY_SECONDS;
                return;
            }
        }
    }

    private boolean nextFile() {
        Optional<Long> next = index.files().stream()
                .map(FileUse::number)
                .filter(number -> number > file && number <= lastFile)
                .findFirst();
        if (next.isPresent()) {
            file = next.get();
            index.places().stream()
                    .filter(place -> place.file() == file)
                    .sorted(Comparator.comparingInt(Place::offset))
                    .forEach(restOfFile::add);
        }
        return next.isPresent();
    }
}
