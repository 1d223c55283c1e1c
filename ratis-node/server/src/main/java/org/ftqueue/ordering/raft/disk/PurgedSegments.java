package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Takes the slow part of a purge off the thread that writes the log. Ratis deletes segments there, and no entry is written meanwhile.
 * A file that is still open only loses its name; its blocks and cached pages are freed by the thread that closes it.
 */
public final class PurgedSegments {
    /** Bounds the open files. Further segments are freed by Ratis itself. */
    private static final int MOST_OPEN = 128;
    /** A log that was closed never answers. */
    private static final int MOST_SECONDS = 10;

    private PurgedSegments() {}

    /** Starts a purge through this index, and keeps its segments open until it has ended. Blocks only to open them. */
    public static void freeInBackground(RaftDirectory directory, long through, Supplier<CompletableFuture<?>> purge) {
        List<FileChannel> held = open(directory, through);
        CompletableFuture<?> ended = CompletableFuture.completedFuture(null);
        try {
            ended = purge.get().copy().orTimeout(MOST_SECONDS, TimeUnit.SECONDS);
        } finally {
            if (!held.isEmpty()) {
                var unused = ended.whenComplete((index, failure) ->
                        DaemonThreads.start("log-purge", () -> held.forEach(PurgedSegments::close)));
            }
        }
    }

    private static List<FileChannel> open(RaftDirectory directory, long through) {
        List<FileChannel> held = new ArrayList<>();
        try {
            for (SegmentFile segment : directory.segments()) {
                if (held.size() < MOST_OPEN && !segment.open() && segment.last().getAsLong() <= through) {
                    held.add(FileChannel.open(segment.path()));
                }
            }
        } catch (IOException goneOrTooManyFiles) {
            // The purge only takes longer.
        }
        return held;
    }

    private static void close(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            // Nothing was written to it.
        }
    }
}
