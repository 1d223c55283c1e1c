package org.ftqueue.api;

import java.time.Duration;
import org.ftqueue.internal.text.Durations;

/** Says when a schedule is due. Only the form is checked here; a node checks an expression and its zone. */
public sealed interface Timetable {

    /** Returns the times that a cron expression names in a time zone, such as {@code 0 9 * * MON-FRI} in {@code Europe/Berlin}. */
    static Timetable cron(String expression, String zone) {
        return new Cron(expression.replace('\t', ' '), zone);
    }

    /** Returns the multiples of an interval since 1970-01-01T00:00Z. */
    static Timetable every(Duration interval) {
        return new Every(interval.toMillis());
    }

    /**
     * The times that a cron expression names.
     *
     * @param expression five fields: minute, hour, day of the month, month, day of the week
     * @param zone       {@code UTC}, or a name of the IANA database
     */
    record Cron(String expression, String zone) implements Timetable {
        /** Most characters of an expression, and of a zone. */
        public static final int MAX_LENGTH = 255;

        public Cron {
            if (!isPlain(expression)) {
                throw new IllegalArgumentException("a cron expression has 1 to " + MAX_LENGTH
                        + " printable ASCII characters; one looks like '0 9 * * MON-FRI'");
            }
            if (!isPlain(zone)) {
                throw new IllegalArgumentException("the name of a time zone has 1 to " + MAX_LENGTH
                        + " printable ASCII characters; one looks like Europe/Berlin");
            }
        }

        private static boolean isPlain(String text) {
            return !text.isBlank()
                    && text.length() <= MAX_LENGTH
                    && text.chars().allMatch(c -> c >= ' ' && c <= '~');
        }

        @Override
        public String toString() {
            return expression + " (" + zone + ")";
        }
    }

    /** The multiples of an interval since 1970-01-01T00:00Z. */
    record Every(long millis) implements Timetable {
        /** The shortest interval. */
        public static final long MIN_MILLIS = 1_000;

        public Every {
            if (millis < MIN_MILLIS || millis > PushOptions.MAX_MILLIS) {
                throw new IllegalArgumentException("the interval of a schedule is 1 second to 366 days, such as 5m");
            }
        }

        /** Returns {@code every 5m}, with the largest unit that gives a whole number. */
        @Override
        public String toString() {
            return "every " + Durations.format(Duration.ofMillis(millis));
        }
    }
}
