package org.ftqueue.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.Numbers;

/**
 * A limit on the deliveries of a queue over all consumers. They are spread evenly over the period, apart from a {@link #burst}.
 *
 * @param count        deliveries in each period; 0 for no limit
 * @param periodMillis 1 second to 24 hours
 */
public record Rate(int count, long periodMillis) {
    /** The highest count. */
    public static final int MAX_COUNT = 1_000_000;

    private static final long SECOND = 1_000;
    private static final long DAY = 86_400 * SECOND;

    /** Deliveries that were not used are kept for so long, so that a consumer may be late without lowering the rate. */
    public static final long BURST_MILLIS = 250;

    private static final Pattern FORM = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,6})?) */ *(.+)");

    /** No limit. */
    public static final Rate NONE = new Rate(0, SECOND);

    /** @throws IllegalArgumentException if the count or the period is out of range */
    public Rate {
        if (count < 0 || count > MAX_COUNT || periodMillis < SECOND || periodMillis > DAY) {
            throw new IllegalArgumentException("a rate is at most " + MAX_COUNT
                    + " deliveries in a period of 1 second to 24 hours, such as 100/s");
        }
        periodMillis = count == 0 ? SECOND : periodMillis;
    }

    /** Returns the limit of so many deliveries a second. */
    public static Rate perSecond(int count) {
        return new Rate(count, SECOND);
    }

    /**
     * Reads a rate such as {@code 100/s}, {@code 5/m}, {@code 1000/h}, {@code 0.5/s} or {@code 1/10s}; {@code none} or {@code 0} for no limit.
     *
     * @throws IllegalArgumentException if the text is none of these
     */
    public static Rate parse(String text) {
        String plain = Numbers.ungrouped(text.strip()).toLowerCase(Locale.ROOT);
        if (plain.equals("none") || plain.equals("no limit") || plain.equals("0")) {
            return NONE;
        }
        Matcher form = FORM.matcher(plain);
        Optional<Duration> period = form.matches()
                ? Durations.withUnit((Durations.isUnit(form.group(2)) ? "1" : "") + form.group(2))
                : Optional.empty();
        if (period.isEmpty()) {
            throw new IllegalArgumentException(
                    "a rate is a count for a period, such as 100/s, 5/m, 1000/h or 1/10s; or none");
        }
        BigDecimal count = new BigDecimal(form.group(1));
        if (count.signum() == 0) {
            throw new IllegalArgumentException(
                    "a rate is at least 1 in its period; to deliver nothing, pause the queue or the group");
        }
        // A fraction becomes a whole count in several periods: 2.5/s is 5/2s.
        BigInteger denominator = BigInteger.TEN.pow(count.scale());
        long periods =
                denominator.divide(denominator.gcd(count.unscaledValue())).longValue();
        long whole = count.multiply(BigDecimal.valueOf(periods)).longValue();
        return new Rate(
                (int) Math.min(whole, Integer.MAX_VALUE), Math.min(period.get().toMillis(), DAY + 1) * periods);
    }

    /** Returns whether there is a limit. */
    public boolean limits() {
        return count > 0;
    }

    /** Returns how many deliveries a queue that was idle makes at once: one, and those of a quarter of a second. */
    public int burst() {
        return 1 + (int) (count * BURST_MILLIS / periodMillis);
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        if (!limits()) {
            return "none";
        }
        return count + "/" + Durations.format(Duration.ofMillis(periodMillis)).replaceFirst("^1(?=[a-z])", "");
    }
}
