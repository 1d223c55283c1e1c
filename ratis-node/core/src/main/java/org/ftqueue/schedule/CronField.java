package org.ftqueue.schedule;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of the five fields of a cron expression. Its text is in upper case.
 *
 * <p>Stored expressions use only the portable spellings, which FTQueue 0.3.0 reads: numbers of two digits, rising ranges, and steps that
 * follow a range and do not exceed it. {@link #portable} translates the others.
 */
enum CronField {
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY_OF_MONTH(1, 31, ""),
    MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    DAY_OF_WEEK(0, 7, "MON TUE WED THU FRI SAT SUN");

    private static final String VALUE = "([0-9]{1,9}|[A-Z]{3})";
    private static final Pattern PART = Pattern.compile("(?:\\*|" + VALUE + "(?:-" + VALUE + ")?)(?:/([0-9]{1,9}))?");

    private final int least;
    private final int most;

    /** Of the values from 1 on; four characters each. */
    private final String names;

    CronField(int least, int most, String names) {
        this.least = least;
        this.most = most;
        this.names = names;
    }

    /** One element of a list. It wraps around if {@code from > to}. */
    private record Range(int from, int to, int step) {}

    /**
     * Returns the values of a stored field.
     *
     * @throws IllegalArgumentException with a clause that says what would be right
     */
    BitSet values(String field) {
        BitSet values = new BitSet();
        for (String part : field.split(",", -1)) {
            valuesOf(range(part)).forEach(values::set);
        }
        return values;
    }

    /** Returns the portable spelling of a typed field, which is the field itself if possible. Throws as {@link #values} does. */
    String portable(String field) {
        return isOfDays() && field.equals("?")
                ? "*"
                : Arrays.stream(field.split(",", -1)).map(this::portablePart).collect(Collectors.joining(","));
    }

    private String portablePart(String typed) {
        String part = typed.replaceAll("\\b0+(?=[0-9]{2})", "");
        if (this == DAY_OF_WEEK) {
            // A crontab reads SUN as 0. In these two ranges, a stored expression reads it as 7.
            part = part.replaceFirst("^0+-SUN", "0-0").replaceFirst("^SUN-0?7", "0-7");
        }
        Range range = range(part);
        boolean star = part.startsWith("*");
        if (range.step() > most && star && isOfDays()) {
            // The star decides how the two fields of days combine, so it stays.
            return "*/" + most;
        } else if (range.from() > range.to() && range.step() == 1) {
            return span(range.from(), this == DAY_OF_WEEK ? most - 1 : most) + "," + span(least, range.to());
        } else if (range.from() > range.to() || range.step() > most) {
            return valuesOf(range).mapToObj(Integer::toString).collect(Collectors.joining(","));
        }
        return star || part.contains("-")
                ? part
                : part.replace("/", "-" + most + "/").replace("SUN-", "0-");
    }

    private static String span(int from, int to) {
        return from == to ? Integer.toString(from) : from + "-" + to;
    }

    private boolean isOfDays() {
        return this == DAY_OF_MONTH || this == DAY_OF_WEEK;
    }

    private IntStream valuesOf(Range range) {
        int cycle = this == DAY_OF_WEEK ? most : most - least + 1;
        int end = range.from() > range.to() ? range.to() + cycle : range.to();
        return IntStream.iterate(range.from(), value -> value <= end, value -> value + range.step())
                .map(value -> value > most ? value - cycle : value);
    }

    private Range range(String part) {
        Matcher form = PART.matcher(part);
        if (!form.matches()) {
            throw wrong(part);
        }
        boolean stepped = form.group(3) != null;
        int step = stepped ? Integer.parseInt(form.group(3)) : 1;
        if (step == 0) {
            throw wrong(part);
        } else if (form.group(1) == null) {
            return new Range(least, most, step);
        }
        int from = value(form.group(1), part);
        int to = form.group(2) != null ? value(form.group(2), part) : stepped ? most : from;
        boolean fromSunday = this == DAY_OF_WEEK && from == most && to < most;
        return new Range(fromSunday ? 0 : from, to, step);
    }

    private int value(String text, String part) {
        int value = Character.isDigit(text.charAt(0))
                ? Integer.parseInt(text)
                : names.contains(text) ? names.indexOf(text) / 4 + 1 : -1;
        if (value < least || value > most) {
            throw wrong(part);
        }
        return value;
    }

    private IllegalArgumentException wrong(String part) {
        return new IllegalArgumentException(
                "its " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + " is '" + part
                        + "', not values or ranges of " + least + " to " + most
                        + (names.isEmpty() ? "" : " or " + names.replaceFirst(" .* ", " to ")));
    }
}
