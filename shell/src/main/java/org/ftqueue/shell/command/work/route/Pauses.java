package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The pauses of an application or a queue that accepts no jobs. Each is twice as long as the last, until a reset. Thread-safe. */
final class Pauses {
    private static final long FIRST_MILLIS = 100;
    private static final long LONGEST_MILLIS = 5_000;
    private static final long LONGEST_RETRY_AFTER_MILLIS = 60_000;

    private long nextMillis = FIRST_MILLIS;
    private long endNanos = System.nanoTime();

    /** Begins a pause unless one lasts, makes it as long as the application has asked, and returns what is left of it. */
    synchronized Duration begin(Optional<Duration> retryAfter) {
        long millis = Math.min(retryAfter.orElse(Duration.ZERO).toMillis(), LONGEST_RETRY_AFTER_MILLIS);
        if (leftNanos() <= 0) {
            millis = Math.max(millis, nextMillis);
            nextMillis = Math.min(2 * nextMillis, LONGEST_MILLIS);
        }
        long nanos = Math.max(leftNanos(), TimeUnit.MILLISECONDS.toNanos(millis));
        endNanos = System.nanoTime() + nanos;
        return Duration.ofNanos(nanos);
    }

    /** Returns zero or less if no pause lasts. */
    synchronized long leftNanos() {
        return endNanos - System.nanoTime();
    }

    synchronized void reset() {
        nextMillis = FIRST_MILLIS;
    }
}
