package org.ftqueue.report;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;

/**
 * The wait and run times of the jobs that one node has ordered as the leader. The counts only grow.
 *
 * @param queue empty for all queues together that have no histograms of their own
 */
public record JobHistograms(Optional<Label> queue, Buckets waitTime, Buckets runTime) {
    /** The inclusive upper bounds of the buckets. One more bucket has no bound. */
    public static final List<Long> BOUNDS_MILLIS = List.of(
            10L,
            25L,
            50L,
            100L,
            250L,
            500L,
            1_000L,
            2_500L,
            5_000L,
            10_000L,
            30_000L,
            60_000L,
            300_000L,
            900_000L,
            3_600_000L,
            21_600_000L,
            86_400_000L);

    /**
     * One histogram.
     *
     * @param counts one for each bucket; not cumulative
     */
    public record Buckets(List<Long> counts, long sumMillis) {}
}
