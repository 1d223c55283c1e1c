package org.ftqueue.statemachine.queue;

import java.util.concurrent.TimeUnit;

/** Finds the outages for the {@link QueueModel}: how far the time of day of an entry is ahead of what the entries before predict. */
final class ModelOutages {
    /** The sum of all outages. */
    long totalNanos;

    /** What the last entry predicted for its own time of day; 0 if it had none. */
    private long expectedMillis;

    private long lastStampMillis;
    private long behindSinceNanos = ModelItem.NEVER;

    /** Returns the length of the outage before an entry, in nanoseconds. */
    long before(long stampNanos, long dayMillis) {
        long stampMillis = TimeUnit.NANOSECONDS.toMillis(stampNanos);
        long predicted =
                expectedMillis == 0 || dayMillis == 0 ? dayMillis : expectedMillis + stampMillis - lastStampMillis;
        lastStampMillis = stampMillis;
        behindSinceNanos = predicted - dayMillis < 60_000 ? ModelItem.NEVER : Math.min(behindSinceNanos, stampNanos);
        if (stampNanos - behindSinceNanos >= TimeUnit.DAYS.toNanos(1)) {
            predicted = dayMillis;
            behindSinceNanos = ModelItem.NEVER;
        }
        long outageMillis = dayMillis - predicted > 1 ? dayMillis - predicted : 0;
        expectedMillis = predicted + outageMillis;
        totalNanos += TimeUnit.MILLISECONDS.toNanos(outageMillis);
        return TimeUnit.MILLISECONDS.toNanos(outageMillis);
    }
}
