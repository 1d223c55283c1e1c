package org.ftqueue.shell.command.definitions.file;

import java.math.BigDecimal;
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
import org.ftqueue.config.YamlValue;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.command.queue.VisibilityTimeout;

/** The keys of a queue in a file: the rows of the {@link SettingTable}, and the visibility timeout. Thread-safe. */
public final class QueueKeys {
    /** The rows by their keys, in the order in which they are printed. */
    public static final Map<String, OptionRow> ROWS = rows();

    /** Has a fraction only with an exponent, since 10.000 may mean ten thousand. */
    private static final Pattern NUMBER =
            Pattern.compile("[0-9][0-9_]{0,30}+(?:(?:\\.[0-9]{1,20}+)?[eE][-+]?[0-9]{1,2}+)?+(?![0-9.,])");

    private QueueKeys() {}

    /** A value has its unit, so its key has none. */
    private static Map<String, OptionRow> rows() {
        Map<String, OptionRow> rows = new LinkedHashMap<>();
        Stream.concat(SettingTable.rows().stream(), Stream.of(VisibilityTimeout.ROW))
                .forEach(row -> rows.put(row.name().replace("Millis", ""), row));
        return Collections.unmodifiableMap(rows);
    }

    /** Returns the given values by their keys, in the form that a file has. */
    public static Map<String, Written> written(SettingValues values) {
        Map<String, Written> written = new LinkedHashMap<>();
        ROWS.forEach((key, row) -> {
            if (values.has(row)) {
                boolean isZeroTimeout = isVisibility(row) && values.numberOrZero(row) == 0;
                written.put(
                        key, new Written(isZeroTimeout ? "0s" : values.text(row), row.kind() == OptionRow.Kind.LABEL));
            }
        });
        return written;
    }

    /** Returns the value of a row; throws {@link IllegalArgumentException} with the right form if the text is wrong. */
    static Object parse(OptionRow row, YamlValue.Scalar given) {
        if (isVisibility(row)) {
            long millis = Durations.parse(given.text()).toMillis();
            if (millis % 1_000 != 0 || millis > row.most()) {
                throw new IllegalArgumentException("it is whole seconds from 0s to 12h");
            }
            return millis;
        } else if (row.kind() == OptionRow.Kind.LABEL
                && !given.quoted()
                && List.of("none", "off", "false").contains(given.text().toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("this would be a queue named '" + given.text()
                    + "'; to retry forever, write 'maxDeliveries: none'; for such a queue, put its label in quotes");
        }
        Object value = RowOptions.parseSetting(
                row, row.kind() == OptionRow.Kind.LABEL ? given.text() : inDigits(given.text()));
        if (row.kind() != OptionRow.Kind.MILLIS
                && given.text().contains("0")
                && SettingValues.NONE.with(row, value).text(row).equals("none")) {
            throw new IllegalArgumentException(
                    "0 would mean no limit; write 'none' for that, or a limit above 0; 'ftq queue pause' stops deliveries");
        }
        // The command checks the bounds.
        var unused = SettingTable.change(QueueRef.of(1), Optional.empty(), SettingValues.NONE.with(row, value));
        return value;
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

    private static boolean isVisibility(OptionRow row) {
        return row.name().equals(VisibilityTimeout.ROW.name());
    }
}
