package org.ftqueue.statemachine.meter;

import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;

/** The attempts that a queue, a task or a worker has ended in this period and the one before. Times are on the node's monotonic clock. */
final class Tally {
    /** Stands for a run time that is not known. */
    static final long NO_RUN_TIME = -1;

    /** Over a shorter time, the first few jobs would look like a high rate. */
    private static final double FEWEST_SECONDS = 5;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int OBJECT_BYTES = 80;

    private final RecentDurations runTimes = new RecentDurations();
    private long ended;
    private long acknowledged;
    private long failed;
    private long endedBefore;
    private long acknowledgedBefore;
    private long failedBefore;
    private long sinceNanos;
    private long lastNanos;

    /** Creates a tally whose rate is the mean since this time. */
    Tally(long sinceNanos) {
        this.sinceNanos = sinceNanos;
    }

    void add(Ending ending, long runMillis, long nowNanos) {
        ended++;
        acknowledged += ending == Ending.ACKNOWLEDGED ? 1 : 0;
        failed += ending == Ending.FAILED ? 1 : 0;
        lastNanos = nowNanos;
        if (runMillis != NO_RUN_TIME) {
            runTimes.add(runMillis);
        }
    }

    /** Begins a period, and keeps only the one that began at this time. */
    void rotate(long keptFromNanos) {
        endedBefore = ended;
        acknowledgedBefore = acknowledged;
        failedBefore = failed;
        ended = 0;
        acknowledged = 0;
        failed = 0;
        sinceNanos = Math.max(sinceNanos, keptFromNanos);
        runTimes.rotate();
    }

    long count() {
        return ended + endedBefore;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    long lastNanos() {
        return lastNanos;
    }

    Attempts attempts(long nowNanos) {
        long allAcknowledged = acknowledged + acknowledgedBefore;
        long allFailed = failed + failedBefore;
        return new Attempts(
                allAcknowledged,
                allFailed,
                perSecond(allAcknowledged + allFailed, nowNanos - sinceNanos),
                runTimes.percentiles());
    }

    static double perSecond(long count, long nanos) {
        return count / Math.max(FEWEST_SECONDS, nanos / NANOS_PER_SECOND);
    }

    long heldBytes() {
        return OBJECT_BYTES + runTimes.heldBytes();
    }
}
