package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;

/**
 * Replicated time, as this node stamps it on its entries while it leads: it goes on from the last entry of the leaders before,
 * as fast as time passes here. Time without a leader does not count, since leases and sessions must not end while nobody can
 * renew them; nor does a pause of this process, in which the others may have had none. Thread-safe.
 */
public final class EntryClock {
    private final Clock clock;
    private final long pauseNanos;

    private long term = -1;
    private long stampNanos;
    private long readNanos;

    /** @param pauseMillis what is longer between two readings is a pause. It must be read several times as often */
    EntryClock(Clock clock, long pauseMillis) {
        this.clock = clock;
        this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    }

    /**
     * This node leads, and has applied everything from the leaders before. To be called again and again, and in each term before
     * anything is stamped.
     *
     * @param lastNanos stamp of the last entry that was applied here
     */
    public synchronized void leads(long inTerm, long lastNanos) {
        if (inTerm == term) {
            next();
        } else {
            term = inTerm;
            stampNanos = lastNanos;
            readNanos = clock.monotonicNanos();
        }
    }

    /** Returns the last term in which this node has led. */
    synchronized long term() {
        return term;
    }

    /** The stamp of the next entry, in nanoseconds of replicated time. */
    synchronized long next() {
        long now = clock.monotonicNanos();
        stampNanos += Math.min(now - readNanos, pauseNanos);
        readNanos = now;
        return stampNanos;
    }
}
