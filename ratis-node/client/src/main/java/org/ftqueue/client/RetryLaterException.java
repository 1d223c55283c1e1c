package org.ftqueue.client;

import java.time.Duration;
import org.ftqueue.api.PushOptions;
import org.ftqueue.internal.text.Durations;
import org.jspecify.annotations.Nullable;

/** Thrown by a {@link WorkHandler} to choose the delay of its retry. The attempt has failed, and counts like any other. */
public final class RetryLaterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Duration after;

    /** @param after at most 366 days; a negative time means at once */
    public RetryLaterException(Duration after) {
        this(after, null);
    }

    /** @param cause stored with the failure; null for none */
    public RetryLaterException(Duration after, @Nullable Throwable cause) {
        super("retry after " + Durations.format(checked(after)), cause);
        this.after = checked(after);
    }

    private static Duration checked(Duration after) {
        if (after.compareTo(Duration.ofMillis(PushOptions.MAX_MILLIS)) > 0) {
            throw new IllegalArgumentException("a retry must be at most 366 days ahead, not " + after);
        }
        return after.isNegative() ? Duration.ZERO : Duration.ofMillis(after.toMillis());
    }

    /** Returns the delay, in whole milliseconds. */
    public Duration after() {
        return after;
    }
}
