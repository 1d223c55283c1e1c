package org.ftqueue.outbox;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a row of {@code ftq_once} that holds the pushes which one effect owes. The row has the key of the effect's job, and the
 * names of one job sort in the order of their commits.
 *
 * @param takenMillis when the effect's run began, by the cluster's clock
 * @param setId names the cluster
 */
record OwedName(long takenMillis, int delivery, long serial, long setId) {
    /** Begins all such names. */
    static final String FIRST = "ftq.pushes ";

    private static final Pattern FORM =
            Pattern.compile("ftq\\.pushes ([0-9a-f]{16}) ([0-9a-f]{8}) ([0-9a-f]{16}) ([0-9a-f]{16})");
    private static final HexFormat HEX = HexFormat.of();

    /** The names between these two. */
    record Range(String after, String before) {
        static final Range ALL = new Range(FIRST, "ftq.pushes!");

        static Range only(String name) {
            return new Range(name.substring(0, name.length() - 1), name + "!");
        }
    }

    /** Returns empty for any other name. */
    static Optional<OwedName> parse(String name) {
        return Optional.of(FORM.matcher(name))
                .filter(Matcher::matches)
                .map(parts -> new OwedName(
                        HexFormat.fromHexDigitsToLong(parts.group(1)),
                        HexFormat.fromHexDigits(parts.group(2)),
                        HexFormat.fromHexDigitsToLong(parts.group(3)),
                        HexFormat.fromHexDigitsToLong(parts.group(4))));
    }

    /** Returns a pattern of SQL's LIKE for the names of one cluster. */
    static String patternOf(long setId) {
        return FIRST + "% " + HEX.toHexDigits(setId);
    }

    @Override
    public String toString() {
        return FIRST
                + String.join(
                        " ",
                        HEX.toHexDigits(takenMillis),
                        HEX.toHexDigits(delivery),
                        HEX.toHexDigits(serial),
                        HEX.toHexDigits(setId));
    }
}
