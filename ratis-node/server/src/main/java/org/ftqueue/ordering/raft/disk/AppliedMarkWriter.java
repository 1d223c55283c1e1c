package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Advances the {@link AppliedMark} of a running node, on a thread of its own, so that no entry waits for it. The mark is
 * written every 100 ms if it has changed. Every second it is written and fsynced in any case, so that an idle node also notices
 * a disk that hangs or has failed.
 */
public final class AppliedMarkWriter implements AutoCloseable {
    private static final long WRITE_MILLIS = 100;
    private static final int WRITES_PER_FSYNC = 10;

    private final RaftDirectory directory;
    private final LongSupplier appliedIndex;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-applied"));

    private final FsyncTimes fsyncs = new FsyncTimes();
    private final Clock clock = Clock.system();
    private long written;
    private final AtomicLong ticks = new AtomicLong();
    private volatile boolean readOnly;

    private AppliedMarkWriter(RaftDirectory directory, LongSupplier appliedIndex) throws IOException {
        this.directory = directory;
        this.appliedIndex = appliedIndex;
        this.written = AppliedMark.read(directory);
    }

    /**
     * Starts the thread. The mark never moves back while a restarted node replays its log.
     *
     * @param appliedIndex returns the index of the last applied entry, -1 before the first; called on any thread
     */
    public static AppliedMarkWriter start(RaftDirectory directory, LongSupplier appliedIndex) throws IOException {
        AppliedMarkWriter writer = new AppliedMarkWriter(directory, appliedIndex);
        var unused =
                writer.thread.scheduleWithFixedDelay(writer::tick, WRITE_MILLIS, WRITE_MILLIS, TimeUnit.MILLISECONDS);
        return writer;
    }

    /** Returns a number that grows every 100 ms, except while a write is unfinished. Any thread; never blocks. */
    public long ticks() {
        return ticks.get();
    }

    /** See {@link FsyncTimes#typicalNanos}. Any thread; never blocks. */
    public long fsyncNanos() {
        return fsyncs.typicalNanos();
    }

    /** Returns whether a write found the file system read-only. After an error, ext4 can be so and still report writable directories. */
    public boolean foundReadOnly() {
        return readOnly;
    }

    private synchronized void tick() {
        advance(ticks.incrementAndGet() % WRITES_PER_FSYNC == 0);
    }

    private synchronized void advance(boolean fsync) {
        long index = Math.max(written, appliedIndex.getAsLong());
        if (index == written && !fsync) {
            return;
        }
        try {
            long began = clock.monotonicNanos();
            AppliedMark.write(directory, index, fsync);
            if (fsync) {
                fsyncs.add(clock.monotonicNanos() - began);
            }
            written = index;
        } catch (IOException e) {
            // Usually the disk is full, or the directory is being removed. The older mark stays true.
            if (FileErrors.isReadOnly(e)) {
                readOnly = true;
            }
        }
    }

    /** Stops the thread, and writes and fsyncs the mark for the last time. Any thread. */
    @Override
    public void close() {
        thread.shutdown();
        advance(true);
    }
}
