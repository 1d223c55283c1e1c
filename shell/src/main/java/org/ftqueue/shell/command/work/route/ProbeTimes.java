package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when to send a probe for which no job waits. While the application is away, each pause is twice as long as the last. A 429 asks for
 * one probe, at least a second after the last one. That interval doubles too, until a job gets an outcome: a rate limiter counts probes, and
 * at a steady interval they could take each request that it allows. Not thread-safe.
 */
final class ProbeTimes {
    private static final long FIRST_MILLIS = 100;
    private static final long LONGEST_MILLIS = 5_000;
    private static final long LONGEST_RETRY_AFTER_MILLIS = 60_000;
    private static final long AFTER_A_429_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanos;
    private long nextMillis = FIRST_MILLIS;
    private long intervalNanos = AFTER_A_429_NANOS;
    private long pauseEndNanos;
    private long probedNanos;
    private boolean rateLimited;

    ProbeTimes(LongSupplier nanos) {
        this.nanos = nanos;
        pauseEndNanos = nanos.getAsLong();
        probedNanos = pauseEndNanos;
    }

    /** Returns zero or less if a probe is due, and {@link Long#MAX_VALUE} if none is needed. */
    long nanosUntilDue(boolean away) {
        long sinceProbe = nanos.getAsLong() - probedNanos;
        if (away) {
            return Math.max(pauseLeftNanos(), rateLimited ? AFTER_A_429_NANOS - sinceProbe : 0);
        }
        return rateLimited ? intervalNanos - sinceProbe : Long.MAX_VALUE;
    }

    /** Notes the start of any probe. */
    void probeBegins(boolean away) {
        if (!away && nanosUntilDue(false) <= 0) {
            intervalNanos *= 2;
        }
        probedNanos = nanos.getAsLong();
        rateLimited = false;
    }

    /** Notes that a job or a probe has got 429. */
    void rateLimited() {
        rateLimited = true;
    }

    /** Begins a pause unless one lasts, and makes it as long as the application has asked. */
    void probeFailed(Optional<Duration> retryAfter) {
        long millis = Math.min(retryAfter.orElse(Duration.ZERO).toMillis(), LONGEST_RETRY_AFTER_MILLIS);
        if (pauseLeftNanos() <= 0) {
            millis = Math.max(millis, nextMillis);
            nextMillis = Math.min(2 * nextMillis, LONGEST_MILLIS);
        }
        pauseEndNanos = nanos.getAsLong() + Math.max(pauseLeftNanos(), TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Notes that a job has got an outcome, so the next pause and interval are the shortest again. */
    void jobAnswered() {
        nextMillis = FIRST_MILLIS;
        intervalNanos = AFTER_A_429_NANOS;
    }

    private long pauseLeftNanos() {
        return pauseEndNanos - nanos.getAsLong();
    }
}
