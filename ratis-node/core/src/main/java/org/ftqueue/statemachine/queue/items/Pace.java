package org.ftqueue.statemachine.queue.items;

import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Rate;

/**
 * Holds the deliveries of one queue or group to its {@link Rate}, in replicated time (the generic cell rate algorithm, ITU-T I.371). Immutable.
 *
 * @param evenNanos   when the next delivery is due if all are evenly spaced; it may come {@link Rate#BURST_MILLIS} earlier
 * @param wakeAtNanos when waiting consumers are to be woken, since the last delivery used the rate up; or {@link Deadline#NEVER}
 */
public record Pace(long evenNanos, long wakeAtNanos) {
    /** Of a queue without a rate. */
    public static final Pace FREE = new Pace(0, Deadline.NEVER);

    private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(Rate.BURST_MILLIS);

    /** Returns one whose timer is set if {@code waits}. */
    static Pace of(long evenNanos, boolean waits) {
        Pace pace = new Pace(evenNanos, waits ? evenNanos - EARLY_NANOS : Deadline.NEVER);
        return pace.equals(FREE) ? FREE : pace;
    }

    /** Returns how many deliveries the rate allows now. */
    public long allowed(Rate rate, long stampNanos) {
        if (!rate.limits()) {
            return Long.MAX_VALUE;
        }
        long spareNanos = stampNanos + EARLY_NANOS - Math.max(evenNanos, stampNanos);
        return spareNanos < 0 ? 0 : 1 + spareNanos / spacingNanos(rate);
    }

    /** Returns it after one delivery. */
    public Pace delivered(Rate rate, long stampNanos) {
        return rate.limits() ? at(Math.max(evenNanos, stampNanos) + spacingNanos(rate), stampNanos) : this;
    }

    /** Returns it for a rate that was just set. A higher rate counts at once, and setting one again allows nothing more. */
    public Pace changedTo(Rate rate, long stampNanos) {
        return rate.limits()
                ? at(Math.min(evenNanos, stampNanos + EARLY_NANOS + spacingNanos(rate)), stampNanos)
                : FREE;
    }

    /** Returns it after {@link #wakeAtNanos} has come. */
    public Pace woken() {
        return new Pace(evenNanos, Deadline.NEVER);
    }

    private static Pace at(long evenNanos, long stampNanos) {
        long openNanos = evenNanos - EARLY_NANOS;
        return new Pace(evenNanos, openNanos > stampNanos ? openNanos : Deadline.NEVER);
    }

    private static long spacingNanos(Rate rate) {
        return (TimeUnit.MILLISECONDS.toNanos(rate.periodMillis()) + rate.count() - 1) / rate.count();
    }
}
