package org.ftqueue.lab.causal.config;

import java.time.Duration;
import org.ftqueue.internal.text.Durations;

/**
 * How long messages of one link are held back: each for a time between two bounds, drawn anew.
 *
 * @param min at least this, in whole milliseconds
 * @param max at most this, no more than {@link #LONGEST}; equal to {@code min} for always the same
 */
public record LinkDelay(Duration min, Duration max) {
    public static final Duration LONGEST = Duration.ofHours(1);
    public static final LinkDelay NONE = new LinkDelay(Duration.ZERO, Duration.ZERO);

    private static final int MILLIS_PER_SECOND = 1_000;

    public LinkDelay {
        if (min.isNegative() || max.compareTo(min) < 0 || max.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("a delay is from 0s to " + LONGEST.toSeconds()
                    + "s, the smaller bound first, not " + text(min) + ".." + text(max));
        }
    }

    /**
     * Reads {@code 0s}, {@code 250ms}, {@code 1.5s} or, for a random one, {@code 1s..5s}.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public static LinkDelay parse(String text) {
        String[] bounds = text.split("\\.\\.", 2);
        return new LinkDelay(bound(bounds[0], text), bound(bounds[bounds.length - 1], text));
    }

    private static Duration bound(String bound, String whole) {
        return Durations.withUnit(bound)
                .map(Durations::rounded)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + whole + "' is not a delay; one looks like 250ms, 5s or 1s..5s"));
    }

    /** What {@link #parse} reads. */
    @Override
    public String toString() {
        return min.equals(max) ? text(min) : text(min) + ".." + text(max);
    }

    private static String text(Duration duration) {
        return duration.toMillis() % MILLIS_PER_SECOND == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }
}
