package org.ftqueue.lab.sequencer;

/**
 * How long the core waits before it asks, all in nanoseconds. Each wait grows by a quarter up to its longest while nothing
 * changes.
 *
 * @param firstNack     for a packet that may merely be late; the group stands still for so long after each loss
 * @param longestNack   between two requests for the same thing
 * @param firstProbe    for a turn that others should take
 * @param longestProbe  between two probes
 * @param firstStatus   of no progress before saying where one stands
 * @param longestStatus between two of these, for ever
 * @param repairSpacing between two repairs of the same thing for the same member
 */
public record SequencerTimers(
        long firstNack,
        long longestNack,
        long firstProbe,
        long longestProbe,
        long firstStatus,
        long longestStatus,
        long repairSpacing) {
    private static final long MILLI = 1_000_000;

    public static final SequencerTimers SHIPPED =
            new SequencerTimers(MILLI / 10, 100 * MILLI, 4 * MILLI, 200 * MILLI, 10 * MILLI, 200 * MILLI, MILLI / 10);
}
