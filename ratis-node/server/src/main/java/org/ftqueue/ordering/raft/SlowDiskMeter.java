package org.ftqueue.ordering.raft;

import java.util.concurrent.TimeUnit;
import org.ftqueue.report.NodeDisk;

/** Decides whether a disk counts as slow. Short spells do not count, and neither do short recoveries. Confined to one thread. */
final class SlowDiskMeter {
    static final long SLOW_FSYNC_MILLIS = 200;

    /** A slow disk counts as slow until its fsyncs are shorter than this. */
    static final long FAST_FSYNC_MILLIS = 100;

    /** How long the fsyncs must contradict the verdict before it changes. */
    static final long STEADY_MILLIS = 5_000;

    private boolean slow;
    private long contraryMillis;

    /** Returns the state of the disk, {@code elapsedMillis} after the last look. */
    NodeDisk look(long elapsedMillis, long fsyncNanos) {
        long fsyncMillis = TimeUnit.NANOSECONDS.toMillis(fsyncNanos);
        boolean contrary = slow ? fsyncMillis < FAST_FSYNC_MILLIS : fsyncMillis >= SLOW_FSYNC_MILLIS;
        contraryMillis = contrary ? contraryMillis + elapsedMillis : 0;
        if (contraryMillis >= STEADY_MILLIS) {
            slow = !slow;
            contraryMillis = 0;
        }
        return new NodeDisk(fsyncNanos, slow);
    }
}
