package org.ftqueue.internal.udp;

import org.ftqueue.internal.env.Randomness;

/**
 * How long to wait for an answer before sending again. The first wait follows the round trips that were seen, as
 * RFC 6298 (section 2) computes it, so that a group that is slow is not made slower by copies. Each next one is a
 * quarter longer: under heavy loss several copies in a row get lost, and the few that meet it must not wait for long.
 * All in nanoseconds.
 */
final class ResendTimer {
    static final long SHORTEST = 20_000_000;
    static final long LONGEST = 1_000_000_000;

    private final Randomness randomness;
    private long smoothed;
    private long deviation;

    ResendTimer(Randomness randomness) {
        this.randomness = randomness;
    }

    long firstWait() {
        return Math.max(SHORTEST, Math.min(smoothed + 4 * deviation, LONGEST));
    }

    long next(long wait) {
        return Math.min(wait + wait / 4, LONGEST);
    }

    /** Up to a quarter longer, so that clients that began together do not go on together. */
    long jittered(long wait) {
        return wait + randomness.below((int) (wait / 4) + 1);
    }

    /** What was sent only once was answered after so long; of what was sent twice nobody knows which copy it was. */
    void answered(long roundTrip) {
        if (smoothed == 0) {
            smoothed = roundTrip;
            deviation = roundTrip / 2;
        } else {
            deviation += (Math.abs(roundTrip - smoothed) - deviation) / 4;
            smoothed += (roundTrip - smoothed) / 8;
        }
    }
}
