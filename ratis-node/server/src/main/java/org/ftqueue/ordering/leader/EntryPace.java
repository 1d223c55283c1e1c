package org.ftqueue.ordering.leader;

import java.util.function.LongSupplier;
import org.ftqueue.internal.env.Clock;

/**
 * Decides how many entries a leader has in flight, and how far apart it sends them. Thread-safe; no method blocks.
 *
 * <p>An entry takes one round trip to a majority, plus the time that CPUs and disks work on it. During the round trip these are free
 * for further entries, as many as fit. Under load the working time grows, so fewer fit and the batches get larger again. The entries
 * are spread evenly: sent in a burst, they would leave the next request a whole round trip to wait.
 */
public final class EntryPace {
    /** Below this round trip, one more entry in flight costs more CPU time than it saves in waiting. */
    public static final long FAR_NANOS = 500_000;

    /** With this many, a request waits for its entry a sixteenth of a round trip on average. */
    static final int MOST_PER_ROUND_TRIP = 8;

    private final int configured;
    private final LongSupplier roundTripNanos;
    private final Clock clock;

    /** Moving average of an entry's time beyond the round trip. Only the apply thread uses it. */
    private long workNanos;

    private volatile int paced = 1;
    private volatile long gapNanos;
    private volatile long lastSentNanos;
    private volatile long latestNanos;

    /**
     * @param configured entries that may always be in flight, without gaps between them
     * @param roundTripNanos to the nearest majority; 0 if it is not known
     */
    EntryPace(int configured, LongSupplier roundTripNanos, Clock clock) {
        this.configured = configured;
        this.roundTripNanos = roundTripNanos;
        this.clock = clock;
    }

    /** Returns how many entries may be in flight without gaps between them. */
    int configured() {
        return configured;
    }

    /** Returns how many entries may be in flight if each waits for {@link #waitNanos}. */
    int paced() {
        return paced;
    }

    /** Returns how long the next paced entry still has to wait; 0 or less if it is due. */
    long waitNanos() {
        return gapNanos - (clock.monotonicNanos() - lastSentNanos);
    }

    /** Returns how long the entry took that was applied last. */
    long latestNanos() {
        return latestNanos;
    }

    /** Records that an entry is sent now. Returns the time to pass to {@link #applied}. */
    long sent() {
        long now = clock.monotonicNanos();
        lastSentNanos = now;
        return now;
    }

    /** Learns from an entry that was applied just now. Apply thread only. */
    void applied(long sentNanos) {
        latestNanos = clock.monotonicNanos() - sentNanos;
        long roundTrip = roundTripNanos.getAsLong();
        if (roundTrip < FAR_NANOS) {
            paced = 1;
            return;
        }
        // Capped, so that one pause of a node does not stop the pipeline for long.
        long work = Math.max(0, Math.min(latestNanos - roundTrip, 2 * roundTrip));
        workNanos += (work - workNanos) / 8;
        int entries = 1 + (int) Math.min(MOST_PER_ROUND_TRIP, roundTrip / Math.max(1, workNanos));
        gapNanos = (roundTrip + workNanos) / entries;
        paced = entries;
    }
}
