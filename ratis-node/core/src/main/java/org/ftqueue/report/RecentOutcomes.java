package org.ftqueue.report;

/**
 * What went wrong in a queue in the last 5 to 10 minutes.
 *
 * @param failureRatio failed attempts, divided by those that failed or were acknowledged; 0 if none failed
 */
public record RecentOutcomes(double failureRatio, long deadLettered, long dropped) {
    /** Of a healthy or idle queue. */
    public static final RecentOutcomes NONE = new RecentOutcomes(0, 0, 0);

    /** Returns the figures of two queues: the sums, and the higher ratio, so that a busy queue cannot hide a failing one. */
    public RecentOutcomes and(RecentOutcomes other) {
        return new RecentOutcomes(
                Math.max(failureRatio, other.failureRatio), deadLettered + other.deadLettered, dropped + other.dropped);
    }
}
