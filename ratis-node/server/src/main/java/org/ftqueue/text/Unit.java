package org.ftqueue.text;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.Numbers;

/** The unit of an option or a configuration key that holds a whole number. Its value may also be typed in another unit. */
public enum Unit {
    MICROSECONDS("µs", 1_000),
    MILLISECONDS("ms", 1_000_000),
    SECONDS("s", 1_000_000_000),
    DAYS("d", 86_400_000_000_000L),
    BYTES("bytes", 1),
    KIBIBYTES("KiB", 1 << 10),
    MEBIBYTES("MiB", 1 << 20);

    private final String symbol;
    private final long nanosOrBytes;

    Unit(String symbol, long nanosOrBytes) {
        this.symbol = symbol;
        this.nanosOrBytes = nanosOrBytes;
    }

    /** Returns the unit with this symbol; empty for a word such as {@code entries}. */
    public static Optional<Unit> withSymbol(String symbol) {
        return Arrays.stream(values())
                .filter(unit -> unit.symbol.equals(symbol))
                .findFirst();
    }

    /** Returns whether it measures time. */
    public boolean isOfTime() {
        return Durations.isUnit(symbol);
    }

    /**
     * Returns how many of this unit the text means. A size is rounded up. The caller checks the range, since a number without a unit may
     * be negative.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public long parse(String text) {
        try {
            return Long.parseLong(Numbers.ungrouped(text.strip()));
        } catch (NumberFormatException hasUnit) {
            return isOfTime() ? ofDuration(text) : -Math.floorDiv(-Sizes.parse(text), nanosOrBytes);
        }
    }

    private long ofDuration(String text) {
        Duration unit = Duration.ofNanos(nanosOrBytes);
        return Durations.withUnit(text)
                .filter(typed -> typed.dividedBy(Long.MAX_VALUE).compareTo(unit) < 0)
                .filter(typed -> unit.multipliedBy(typed.dividedBy(unit)).equals(typed))
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a whole number of "
                        + name().toLowerCase(Locale.ROOT) + "; one looks like 30 or 30" + symbol))
                .dividedBy(unit);
    }
}
