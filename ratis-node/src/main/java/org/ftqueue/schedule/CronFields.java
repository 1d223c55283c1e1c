package org.ftqueue.schedule;

import com.cronutils.model.Cron;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.Always;
import com.cronutils.model.field.expression.And;
import com.cronutils.model.field.expression.Between;
import com.cronutils.model.field.expression.Every;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.On;
import com.cronutils.model.field.value.IntegerFieldValue;
import com.cronutils.parser.CronParser;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The local times that a cron expression names, as in crontab(5). cron-utils parses it. The search is here, because it must be short
 * for every expression that a client sends. Immutable.
 */
final class CronFields {
    private static final int SUNDAY = 7;
    private static final int HOURS = 24;

    private static final String PART = "(?:[0-9]{1,2}|[A-Z]{3})";

    private static final String RANGE = "(?:(?:\\*|" + PART + "-" + PART + ")(?:/[0-9]{1,2})?|" + PART + ")";

    /** The library also accepts parts of other dialects, such as a step without a range. */
    private static final Pattern FIELD = Pattern.compile(RANGE + "(?:," + RANGE + ")*");

    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.defineCron()
            .withMinutes()
            .and()
            .withHours()
            .and()
            .withDayOfMonth()
            .and()
            .withMonth()
            .and()
            .withDayOfWeek()
            .withValidRange(0, SUNDAY)
            .withMondayDoWValue(1)
            .and()
            .instance());

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet daysOfMonth;
    private final BitSet months;
    private final BitSet daysOfWeek;

    /** If neither field of days begins with a star, a day matches when one of them does. */
    private final boolean eitherDay;

    /** @throws IllegalArgumentException with one line that has an example */
    CronFields(String expression) {
        String[] fields = expression.strip().toUpperCase(Locale.ROOT).split(" +");
        if (fields.length != 5) {
            throw wrong(expression, "it has " + fields.length + (fields.length == 1 ? " field" : " fields"));
        }
        minutes = values(expression, fields, 0, CronFieldName.MINUTE, 0, 59);
        hours = values(expression, fields, 1, CronFieldName.HOUR, 0, HOURS - 1);
        daysOfMonth = values(expression, fields, 2, CronFieldName.DAY_OF_MONTH, 1, 31);
        months = values(expression, fields, 3, CronFieldName.MONTH, 1, 12);
        daysOfWeek = values(expression, fields, 4, CronFieldName.DAY_OF_WEEK, 0, SUNDAY);
        eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        int firstDay = daysOfMonth.nextSetBit(0);
        if (!eitherDay && months.stream().allMatch(month -> Month.of(month).maxLength() < firstDay)) {
            throw wrong(expression, "none of its months has a day " + firstDay);
        }
    }

    private static IllegalArgumentException wrong(String expression, String why) {
        return new IllegalArgumentException("'" + expression + "' is not a cron expression: " + why
                + "; write minute, hour, day, month and weekday, such as '0 9 * * MON-FRI'");
    }

    /** Parses one field among stars, so that an error can name it. */
    private static BitSet values(String expression, String[] fields, int at, CronFieldName name, int least, int most) {
        String[] alone = {"*", "*", "*", "*", "*"};
        alone[at] = fields[at];
        String why = "its " + name.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " is '" + fields[at]
                + "', not values or rising ranges of " + least + " to " + most;
        if (!FIELD.matcher(fields[at]).matches()) {
            throw wrong(expression, why);
        }
        BitSet values = new BitSet();
        try {
            Cron cron = PARSER.parse(String.join(" ", alone));
            add(values, cron.retrieve(name).getExpression(), 1, least, most);
        } catch (IllegalArgumentException e) {
            throw wrong(expression, why);
        }
        if (values.nextSetBit(0) < least || values.length() > most + 1) {
            throw wrong(expression, why);
        }
        return values;
    }

    private static void add(BitSet values, FieldExpression field, int step, int least, int most) {
        if (field instanceof And list) {
            list.getExpressions().forEach(each -> add(values, each, 1, least, most));
        } else if (field instanceof Every every) {
            add(values, every.getExpression(), every.getPeriod().getValue(), least, most);
        } else if (field instanceof On on) {
            addRange(values, on.getTime().getValue(), on.getTime().getValue(), 1);
        } else if (field instanceof Between range
                && range.getFrom() instanceof IntegerFieldValue from
                && range.getTo() instanceof IntegerFieldValue to) {
            // SUN is 7, also at the start of SUN-THU.
            boolean fromSunday = most == SUNDAY && from.getValue() == SUNDAY && to.getValue() < SUNDAY;
            addRange(values, fromSunday ? 0 : from.getValue(), to.getValue(), step);
        } else if (field instanceof Always) {
            addRange(values, least, most, step);
        } else {
            throw new IllegalArgumentException("crontab has no such field");
        }
    }

    private static void addRange(BitSet values, int from, int to, int step) {
        if (from < 0 || from > to || step < 1) {
            throw new IllegalArgumentException("the range is empty");
        }
        for (int value = from; value <= to; value += step) {
            values.set(value);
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
