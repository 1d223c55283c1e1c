package org.ftqueue.schedule;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;

/**
 * How the two fields of days of a cron line combine. A typed line that restricts both says so before its weekday: {@code +} for both,
 * and {@code |} for either. A stored line has no {@code |}, since either is the reading of every release. Replicas may use these
 * methods, which look only at the text.
 */
public final class CronDays {
    static final String BOTH = "+";
    static final String EITHER = "|";

    private static final Pattern LINE = Pattern.compile("^( *+\\S++ ++\\S++ ++)(\\S++)( ++\\S++ ++)([+|]?)(\\S++ *+)");

    private CronDays() {}

    private static Optional<Matcher> parts(Timetable timetable) {
        return timetable instanceof Timetable.Cron cron
                ? Optional.of(LINE.matcher(cron.expression())).filter(Matcher::matches)
                : Optional.empty();
    }

    private static Timetable with(Timetable timetable, Matcher line, String day, String mark) {
        String expression = line.group(1) + day + line.group(3) + mark + line.group(5);
        return expression.length() > Timetable.Cron.MAX_LENGTH
                ? timetable
                : new Timetable.Cron(expression, ((Timetable.Cron) timetable).zone());
    }

    static boolean restricts(String field) {
        return !field.startsWith("*") && !field.startsWith("?");
    }

    static boolean hasNumber(String weekday) {
        return weekday.replaceAll("/[0-9]+", "").chars().anyMatch(Character::isDigit);
    }

    private static boolean isUnmarked(Matcher line) {
        return line.group(4).isEmpty() && restricts(line.group(2)) && restricts(line.group(5));
    }

    /** Returns why other schedulers read this typed line differently, with the remedy; empty if it has one reading. */
    public static Optional<String> doubt(Timetable typed) {
        return parts(typed).flatMap(line -> {
            String weekday = line.group(5).strip();
            String quoted = "'" + line.group().strip() + "'";
            if (isUnmarked(line)) {
                return Optional.of(quoted + " has two readings: write " + BOTH + weekday
                        + " for days that match both fields, as in Celery and Spring, or " + EITHER + weekday
                        + " for days that match either, as in a crontab");
            }
            return line.group(2).equals("?") && hasNumber(weekday)
                    ? Optional.of(
                            quoted
                                    + " has two readings, since 1 is Sunday in Quartz and Monday here; name the weekdays, as in MON-FRI")
                    : Optional.empty();
        });
    }

    /** Returns whether the line has a {@code +}, which nodes below level 10 cannot read. */
    static boolean needsBoth(Timetable timetable) {
        return parts(timetable).filter(line -> line.group(4).equals(BOTH)).isPresent();
    }

    /** Returns the timetable as the state has it. */
    public static Timetable stored(Timetable typed) {
        return parts(typed)
                .map(line -> with(
                        typed,
                        line,
                        line.group(2).replace('?', '*'),
                        line.group(4).replace(EITHER, "")))
                .orElse(typed);
    }

    /** Returns the schedule with another spelling of its times. */
    public static ScheduleDefinition withTimes(ScheduleDefinition schedule, Timetable times) {
        return new ScheduleDefinition(schedule.name(), times, schedule.queue(), schedule.item(), schedule.options());
    }

    /** Returns a stored timetable in the spelling that a user can add again. */
    public static Timetable listed(Timetable stored) {
        return parts(stored)
                .filter(CronDays::isUnmarked)
                .map(line -> with(stored, line, line.group(2), EITHER))
                .orElse(stored);
    }
}
