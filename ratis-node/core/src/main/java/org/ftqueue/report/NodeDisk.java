package org.ftqueue.report;

import java.util.concurrent.TimeUnit;

/**
 * How fast a node's disk is. The node measures one fsync a second.
 *
 * @param fsyncNanos the median of the last three; 0 just after the start
 * @param slow       whether the fsyncs have taken 200 ms or more for some seconds
 */
public record NodeDisk(long fsyncNanos, boolean slow) {
    /** Of a disk that was not measured. */
    public static final NodeDisk UNKNOWN = new NodeDisk(0, false);

    /** Returns {@link #fsyncNanos} in whole milliseconds. */
    public long fsyncMillis() {
        return TimeUnit.NANOSECONDS.toMillis(fsyncNanos);
    }
}
