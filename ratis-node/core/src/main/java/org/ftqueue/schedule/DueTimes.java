package org.ftqueue.schedule;

import org.ftqueue.api.Timetable;

/**
 * The due times of a {@link Timetable}, in milliseconds since 1970. They depend on the time zone rules of this JDK, so they must never
 * be worked out while an entry is applied. Immutable.
 */
@FunctionalInterface
public interface DueTimes {

    /**
     * Returns the due times of a timetable.
     *
     * @throws IllegalArgumentException if the expression or the zone is wrong, with one line that has an example
     */
    static DueTimes of(Timetable timetable) {
        if (timetable instanceof Timetable.Cron cron) {
            return new ZonedCron(
                    new CronFields(cron.expression()), Zones.parse(cron.zone()).getRules());
        }
        long interval = ((Timetable.Every) timetable).millis();
        return afterMillis -> (Math.floorDiv(afterMillis, interval) + 1) * interval;
    }

    /**
     * Returns the timetable to send for one that was typed. {@link CronDays#stored} makes the stored one of it.
     *
     * @throws IllegalArgumentException if a field of the expression or the zone is wrong
     */
    static Timetable portable(Timetable typed) {
        return typed instanceof Timetable.Cron cron
                ? new Timetable.Cron(
                        CronFields.portable(cron.expression()),
                        Zones.parse(cron.zone()).getId())
                : typed;
    }

    /** Returns the first due time after this time. There always is one. */
    long next(long afterMillis);

    /**
     * Returns the last due time that is not after {@code nowMillis}. Takes steps in the logarithm of the due times between the two.
     *
     * @param dueMillis a due time that is not after {@code nowMillis}
     */
    default long latest(long dueMillis, long nowMillis) {
        long latest = dueMillis;
        long bound = nowMillis;
        for (long next = next(latest); next <= bound; next = next(latest)) {
            long middle = next + (bound - next) / 2;
            long later = next(middle);
            if (later <= bound) {
                latest = later;
            } else {
                latest = next;
                bound = middle;
            }
        }
        return latest;
    }
}
