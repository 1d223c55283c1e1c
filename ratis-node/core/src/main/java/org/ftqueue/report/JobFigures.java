package org.ftqueue.report;

import org.ftqueue.api.QueueOutcomes;

/**
 * The outcomes, schedules and batches of all queues, as one node has them.
 *
 * @param outcomes          since the node was ready, also below level 4; {@code done} is the number of items that are kept now
 * @param uncountedReturns  items that were given back without using up a delivery, since the node was ready
 * @param failingSchedules  schedules that are not paused, and whose last push was rejected
 * @param unfinishedBatches batches that are open, closed or blocked
 */
public record JobFigures(
        QueueOutcomes outcomes,
        long uncountedReturns,
        long failingSchedules,
        int unfinishedBatches,
        int blockedBatches) {
    /** Creates figures without uncounted returns. */
    public JobFigures(QueueOutcomes outcomes, long failingSchedules, int unfinishedBatches, int blockedBatches) {
        this(outcomes, 0, failingSchedules, unfinishedBatches, blockedBatches);
    }
}
