package org.ftqueue.records;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.Numbers;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.text.Excerpts;
import org.ftqueue.text.Unit;

/**
 * Reads the settings of a queue as people write them: in options, files of definitions and the JSON API. A wrong text is an
 * {@link IllegalArgumentException} with the right form. Thread-safe.
 */
public final class SettingWords {
    /** The rows by their keys, in the order in which they are printed. */
    public static final Map<String, OptionRow> ROWS = rows();

    /** Has a fraction only with an exponent, since 10.000 may mean ten thousand. */
    private static final Pattern NUMBER =
            Pattern.compile("[0-9][0-9_]{0,30}+(?:(?:\\.[0-9]{1,20}+)?[eE][-+]?[0-9]{1,2}+)?+(?![0-9.,])");

    private SettingWords() {}

    /** A value has its unit, so its key has none. */
    private static Map<String, OptionRow> rows() {
        Map<String, OptionRow> rows = new LinkedHashMap<>();
        Stream.concat(SettingTable.rows().stream(), Stream.of(VisibilityTimeout.ROW))
                .forEach(row -> rows.put(row.name().replace("Millis", ""), row));
        return Collections.unmodifiableMap(rows);
    }

    /** Returns the value of one of the {@link #ROWS}. */
    public static Object parse(OptionRow row, String text) {
        if (isVisibility(row)) {
            long millis = Durations.parse(text).toMillis();
            if (millis % 1_000 != 0 || millis > row.most()) {
                throw new IllegalArgumentException("it is whole seconds from 0s to 12h");
            }
            return millis;
        }
        Object value = switch (row.kind()) {
            case SWITCH -> parseSwitch(text);
            case COUNT, BYTES ->
                inRange("it", limit(inDigits(text), row.kind() == OptionRow.Kind.BYTES, 0), row.most());
            case MILLIS -> durationOrNone(inDigits(text)).toMillis();
            case RATE -> Rate.parse(inDigits(text));
            case LABEL -> text;
            case KEY, TIME, ATTRIBUTES -> throw new IllegalStateException(row.name() + " is no setting");
        };
        SettingValues only = SettingValues.NONE.with(row, value);
        if (row.kind() != OptionRow.Kind.MILLIS
                && text.contains("0")
                && only.text(row).equals("none")) {
            throw new IllegalArgumentException(
                    "0 would mean no limit; write 'none' for that, or a limit above 0; 'ftq queue pause' stops deliveries");
        }
        // The command checks the bounds.
        var unused = SettingTable.change(QueueRef.of(1), Optional.empty(), only);
        return value;
    }

    /** Returns whether a word that turns other settings off would be the label of a queue. */
    public static boolean isMistakenForNone(OptionRow row, String text) {
        return row.kind() == OptionRow.Kind.LABEL
                && List.of("none", "off", "false").contains(text.toLowerCase(Locale.ROOT));
    }

    /** Reads true, false, on or off in any case. */
    public static boolean parseSwitch(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "on" -> true;
            case "false", "off" -> false;
            default -> throw new IllegalArgumentException("write true or false, not " + Excerpts.quote(text));
        };
    }

    /** Reads a whole number or a size. Returns {@code none} for that word. */
    public static long limit(String text, boolean ofBytes, long none) {
        if (text.equalsIgnoreCase("none") || text.equalsIgnoreCase("no limit")) {
            return none;
        }
        try {
            return ofBytes ? Unit.BYTES.parse(text) : Long.parseLong(Numbers.ungrouped(text));
        } catch (NumberFormatException other) {
            throw new IllegalArgumentException(Excerpts.quote(text) + " is not a whole number or 'none'", other);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(wrong.getMessage() + "; 'none' lifts the limit", wrong);
        }
    }

    /** Returns a limit if it is 0 to {@code most}; a refusal calls it {@code name}. */
    public static long inRange(String name, long value, long most) {
        if (value < 0 || value > most) {
            String range = most == Long.MAX_VALUE ? "upwards" : "to " + most;
            throw new IllegalArgumentException(name + " is a number from 1 " + range + ", or none, not " + value);
        }
        return value;
    }

    /** Reads a duration; {@code none} is zero. */
    public static Duration durationOrNone(String text) {
        try {
            return text.equalsIgnoreCase("none") ? Duration.ZERO : Durations.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(wrong.getMessage() + "; 'none' turns it off", wrong);
        }
    }

    /** Rewrites a leading number such as {@code 10_000}, or {@code 1e+06} as Go and Helm print a million. */
    private static String inDigits(String text) {
        Matcher number = NUMBER.matcher(text);
        return number.lookingAt()
                ? new BigDecimal(number.group().replace("_", ""))
                                .stripTrailingZeros()
                                .toPlainString()
                        + text.substring(number.end())
                : text;
    }

    /** Returns whether the row is that of the {@link VisibilityTimeout}. */
    public static boolean isVisibility(OptionRow row) {
        return row.name().equals(VisibilityTimeout.ROW.name());
    }
}
