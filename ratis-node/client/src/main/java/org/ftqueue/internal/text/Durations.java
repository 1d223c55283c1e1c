package org.ftqueue.internal.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes durations as people type them: {@code 500ms}, {@code 5min}, {@code 2 h}, {@code 1h30m}, {@code PT10M}. */
public final class Durations {
    private static final int MAX_LENGTH = 64;
    private static final Duration LONGEST = Duration.ofDays(1_000_000_000);
    private static final String NUMBER = "[0-9]{1,12}(?:\\.[0-9]*)?|\\.[0-9]+";
    private static final Pattern BARE = Pattern.compile(NUMBER);
    private static final Pattern PART = Pattern.compile("\\G\\h*(" + NUMBER + ")\\h*(\\p{L}+)");

    private Durations() {}

    /**
     * Returns the duration, rounded to a millisecond. A number without a unit means seconds.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public static Duration parse(String text) {
        String plain = Numbers.ungrouped(text.strip());
        return withUnit(BARE.matcher(plain).matches() ? plain + "s" : plain)
                .map(Durations::rounded)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a duration; one looks like 500ms, 10s or 2m"));
    }

    /** As {@link #parse}, but refuses zero. */
    public static Duration parsePositive(String text) {
        Duration duration = parse(text);
        if (duration.isZero()) {
            throw new IllegalArgumentException("'" + text + "' is too short; 1ms is the shortest");
        }
        return duration;
    }

    /** Returns the nearest whole number of milliseconds. */
    public static Duration rounded(Duration exact) {
        return Duration.ofMillis(exact.plusNanos(500_000).toMillis());
    }

    /** Returns the exact duration; empty if the text is none, or lacks a unit. */
    public static Optional<Duration> withUnit(String text) {
        String plain = Numbers.ungrouped(text.strip());
        if (plain.isEmpty() || plain.length() > MAX_LENGTH || plain.contains("-")) {
            return Optional.empty();
        }
        return (Character.toUpperCase(plain.charAt(0)) == 'P' ? iso(plain) : sum(plain))
                .filter(duration -> duration.compareTo(LONGEST) <= 0);
    }

    private static Optional<Duration> iso(String text) {
        try {
            return Optional.of(Duration.parse(text));
        } catch (DateTimeParseException notOne) {
            return Optional.empty();
        }
    }

    /** Units must descend: {@code 1m2d} probably means a month. */
    private static Optional<Duration> sum(String text) {
        Matcher part = PART.matcher(text);
        Duration sum = Duration.ZERO;
        Duration previous = LONGEST;
        for (int end = 0; end < text.length(); end = part.end()) {
            Duration unit = part.find() ? unit(part.group(2)) : null;
            if (unit == null || unit.compareTo(previous) >= 0) {
                return Optional.empty();
            }
            BigDecimal nanos = new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.toNanos()));
            BigDecimal[] seconds = nanos.divideAndRemainder(BigDecimal.valueOf(1_000_000_000));
            sum = sum.plusSeconds(seconds[0].longValue()).plusNanos(seconds[1].longValue());
            previous = unit;
        }
        return Optional.of(sum);
    }

    /** Returns whether this word is a unit of time. */
    public static boolean isUnit(String word) {
        return unit(word) != null;
    }

    /** A capital M is a month in other programs, so it is no unit. */
    private static @Nullable Duration unit(String word) {
        return switch (word.equals("M") ? "" : word.toLowerCase(Locale.ROOT)) {
            case "ns" -> Duration.ofNanos(1);
            case "us", "µs", "μs" -> Duration.ofNanos(1_000);
            case "ms", "msec", "millis", "millisecond", "milliseconds" -> Duration.ofMillis(1);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            default -> null;
        };
    }

    /** Returns one word that {@link #parse} reads, in the largest unit up to days that gives a whole number: {@code 1500ms}, {@code 2h}. */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        for (String name : List.of("d", "h", "m", "s")) {
            long unit = Objects.requireNonNull(unit(name)).toMillis();
            if (millis != 0 && millis % unit == 0) {
                return millis / unit + name;
            }
        }
        return millis + "ms";
    }
}
