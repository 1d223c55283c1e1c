package org.ftqueue.schedule;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * The local times that a cron expression names, as in crontab(5). The search for the next one must be short
 * for every expression that a client sends. Immutable.
 */
final class CronFields {
    private static final int SUNDAY = 7;
    private static final int HOURS = 24;

    private static final Map<String, String> NICKNAMES = Map.of(
            "@YEARLY", "0 0 1 1 *",
            "@ANNUALLY", "0 0 1 1 *",
            "@MONTHLY", "0 0 1 * *",
            "@WEEKLY", "0 0 * * 0",
            "@DAILY", "0 0 * * *",
            "@MIDNIGHT", "0 0 * * *",
            "@HOURLY", "0 * * * *");

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet daysOfMonth;
    private final BitSet months;
    private final BitSet daysOfWeek;

    /** Whether a day matches when one of the two fields does; see {@link CronDays}. */
    private final boolean eitherDay;

    /** @throws IllegalArgumentException with one line that has an example */
    CronFields(String expression) {
        String[] fields = split(expression);
        List<BitSet> values = eachField(expression, CronField::values);
        minutes = values.get(0);
        hours = values.get(1);
        daysOfMonth = values.get(2);
        months = values.get(3);
        daysOfWeek = values.get(4);
        eitherDay = restrictsBoth(fields) && !fields[4].startsWith(CronDays.BOTH);
        int firstDay = daysOfMonth.nextSetBit(0);
        if (!eitherDay && months.stream().allMatch(month -> Month.of(month).maxLength() < firstDay)) {
            throw wrong(expression, "none of its months has a day " + firstDay);
        }
    }

    private static boolean restrictsBoth(String[] fields) {
        return CronDays.restricts(fields[2]) && CronDays.restricts(withoutMark(fields[4]));
    }

    private static String withoutMark(String weekday) {
        return weekday.replaceFirst("^[+|]", "");
    }

    private static IllegalArgumentException wrong(String expression, String why) {
        return new IllegalArgumentException("'" + expression + "' is not a cron expression: " + why
                + "; write minute, hour, day, month and weekday, such as '0 9 * * MON-FRI'");
    }

    /** Returns the expression to store for one that was typed; the same text if that is portable. Throws if a field is wrong. */
    static String portable(String typed) {
        String word = typed.strip().toUpperCase(Locale.ROOT);
        if (word.startsWith("@")) {
            return Optional.ofNullable(NICKNAMES.get(word))
                    .orElseThrow(() -> wrong(typed, "it is none of @hourly, @daily, @weekly, @monthly and @yearly"));
        }
        String[] given = split(typed);
        List<String> fields = new ArrayList<>(eachField(typed, CronField::portable));
        if (restrictsBoth(given)) {
            fields.set(4, given[4].replace(withoutMark(given[4]), "") + fields.get(4));
        } else if (given[4].startsWith(CronDays.EITHER)) {
            throw wrong(typed, "| needs two fields of days that do not begin with * or ?");
        } else if (given[2].equals("?") && CronDays.hasNumber(given[4])) {
            // Only the state knows whether this line is new.
            fields.set(2, "?");
        }
        return fields.equals(List.of(given)) ? typed : String.join(" ", fields);
    }

    private static String[] split(String expression) {
        String[] fields = expression.strip().toUpperCase(Locale.ROOT).split(" +");
        if (fields[0].matches("(CRON_)?TZ=.*")
                || (fields.length == 6 && fields[5].matches("UTC|GMT|[A-Z]{2,}/[A-Z].*"))) {
            throw wrong(expression, "a time zone is given apart from it, as with --zone Europe/Berlin");
        }
        if (fields.length != 5) {
            throw wrong(expression, "it has " + fields.length + (fields.length == 1 ? " field" : " fields"));
        }
        return fields;
    }

    private static <T> List<T> eachField(String expression, BiFunction<CronField, String, T> read) {
        String[] fields = split(expression);
        fields[2] = fields[2].equals("?") ? "*" : fields[2];
        fields[4] = withoutMark(fields[4]);
        try {
            return IntStream.range(0, fields.length)
                    .mapToObj(at -> read.apply(CronField.values()[at], fields[at]))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw wrong(expression, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether it names all 24 hours. */
    boolean isHourly() {
        return hours.cardinality() == HOURS;
    }

    /** Returns the first time after this one. Looks at the days of 40 years at most, for February 29 on one weekday. */
    LocalDateTime next(LocalDateTime after) {
        LocalDateTime from = after.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        LocalDate day = from.toLocalDate();
        if (matches(day)) {
            int minute = minutes.nextSetBit(from.getMinute());
            if (hours.get(from.getHour()) && minute >= 0) {
                return day.atTime(from.getHour(), minute);
            }
            int hour = hours.nextSetBit(from.getHour() + 1);
            if (hour >= 0) {
                return day.atTime(hour, minutes.nextSetBit(0));
            }
        }
        do {
            day = months.get(day.getMonthValue())
                    ? day.plusDays(1)
                    : day.withDayOfMonth(1).plusMonths(1);
        } while (!matches(day));
        return day.atTime(hours.nextSetBit(0), minutes.nextSetBit(0));
    }

    private boolean matches(LocalDate day) {
        int weekday = day.getDayOfWeek().getValue();
        boolean ofWeek = daysOfWeek.get(weekday) || daysOfWeek.get(weekday % SUNDAY);
        boolean ofMonth = daysOfMonth.get(day.getDayOfMonth());
        return months.get(day.getMonthValue()) && (eitherDay ? ofWeek || ofMonth : ofWeek && ofMonth);
    }
}
