package org.ftqueue.ordering.raft.tcp;

/**
 * Estimates the network's round trip to one follower, and from it how many appends are worth having in flight. The appender's thread
 * adds samples; any thread reads {@link #roundTripNanos}.
 *
 * <p>The round trip is the minimum of the recent samples, since a busy CPU at either end only ever adds to a sample.
 */
final class LinkTiming {
    /** The round trip while there is no sample. */
    static final long UNKNOWN = Long.MAX_VALUE;

    /** The minimum is taken over this period and the previous one. */
    static final long PERIOD_NANOS = 500_000_000;

    static final int MOST_APPENDS = 16;

    private long periodBeganNanos;
    private long shortestOfPeriodNanos = UNKNOWN;
    private long shortestBeforeNanos = UNKNOWN;
    private volatile long roundTripNanos = UNKNOWN;

    /** Moving average of the follower's time for entries, including their wait for earlier ones. */
    private long handlingNanos;

    /**
     * Adds the times of a successful append.
     *
     * @param waitedNanos from sending it to reading the reply
     * @param handledNanos the follower's part of that
     */
    void add(long nowNanos, long waitedNanos, long handledNanos, boolean hadEntries) {
        if (roundTripNanos == UNKNOWN || nowNanos - periodBeganNanos >= PERIOD_NANOS) {
            periodBeganNanos = nowNanos;
            shortestBeforeNanos = shortestOfPeriodNanos;
            shortestOfPeriodNanos = UNKNOWN;
        }
        long handled = Math.max(0, Math.min(handledNanos, waitedNanos));
        shortestOfPeriodNanos = Math.min(shortestOfPeriodNanos, waitedNanos - handled);
        roundTripNanos = Math.min(shortestOfPeriodNanos, shortestBeforeNanos);
        if (hadEntries) {
            handlingNanos += (handled - handlingNanos) / 8;
        }
    }

    /** Drops all samples: the next reply may come from another process, or over another route. */
    void forget() {
        shortestOfPeriodNanos = UNKNOWN;
        roundTripNanos = UNKNOWN;
        handlingNanos = 0;
    }

    /** Returns the round trip, or {@link #UNKNOWN}. */
    long roundTripNanos() {
        return roundTripNanos;
    }

    /**
     * Returns how many appends may be in flight: the one that the follower writes, and those that it can write in one round trip. More
     * would only queue there, each for an fsync of its own; held back, their entries go in one append.
     */
    int mostAppends() {
        long roundTrip = roundTripNanos;
        if (roundTrip == UNKNOWN || roundTrip < RoundTrips.FAR_NANOS) {
            return 1;
        }
        return (int) Math.min(MOST_APPENDS, 2 + roundTrip / Math.max(1, handlingNanos));
    }
}
