package org.ftqueue.shell.command.test;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.shell.environment.Failure;

/** The range that {@code expect --at-least} and {@code --at-most} require of a number. Both ends belong to it. */
public record Bounds(Optional<BigDecimal> least, Optional<BigDecimal> most) {
    /** Requires nothing, not even a number. */
    public static final Bounds NONE = new Bounds(Optional.empty(), Optional.empty());

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,100}(\\.[0-9]{1,100})?([eE][-+]?[0-9]{1,3})?");

    /** Reads the values of the two options. Throws a {@link Failure} if one is no number, or if no number is in the range. */
    public static Bounds of(Optional<String> least, Optional<String> most) {
        Bounds bounds =
                new Bounds(least.map(text -> bound("--at-least", text)), most.map(text -> bound("--at-most", text)));
        if (bounds.least().isPresent() && !bounds.contains(least.orElseThrow())) {
            throw Failure.usage("no number is " + bounds + "; swap the two values");
        }
        return bounds;
    }

    private static BigDecimal bound(String option, String text) {
        return number(text)
                .orElseThrow(
                        () -> Failure.usage(option + " '" + text + "' is not a number; write one such as 3 or 0.5"));
    }

    private static Optional<BigDecimal> number(String text) {
        return Optional.of(text.strip()).filter(NUMBER.asMatchPredicate()).map(BigDecimal::new);
    }

    /** Returns whether there is a bound. */
    boolean isPresent() {
        return least.isPresent() || most.isPresent();
    }

    /** Returns whether the text is one number in the range; any text will do without a bound. */
    boolean contains(String text) {
        return !isPresent()
                || number(text)
                        .filter(value -> value.compareTo(least.orElse(value)) >= 0)
                        .filter(value -> value.compareTo(most.orElse(value)) <= 0)
                        .isPresent();
    }

    /** Returns the range in words, such as {@code at least 1 and at most 3}. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        least.ifPresent(value -> parts.add("at least " + value));
        most.ifPresent(value -> parts.add("at most " + value));
        return String.join(" and ", parts);
    }
}
