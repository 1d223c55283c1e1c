package org.ftqueue.schedule;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * A cron expression in a time zone. At a change of daylight saving, an expression for every hour follows the time
 * that passes. For any other, a local time that is skipped is due at the change, and one that occurs twice is due the first time.
 */
record ZonedCron(CronFields fields, ZoneRules rules) implements DueTimes {

    @Override
    public long next(long afterMillis) {
        Instant after = Instant.ofEpochMilli(afterMillis);
        return (fields.isHourly() ? byPassingTime(after) : byLocalTime(after)).toEpochMilli();
    }

    private Instant byPassingTime(Instant start) {
        Instant after = start;
        while (true) {
            Instant first = after.plusMillis(1);
            ZoneOffset offset = rules.getOffset(first);
            Instant due = fields.next(LocalDateTime.ofInstant(after, offset)).toInstant(offset);
            ZoneOffsetTransition change = rules.nextTransition(first);
            if (change == null || due.isBefore(change.getInstant())) {
                return due;
            }
            after = change.getInstant().minusMillis(1);
        }
    }

    private Instant byLocalTime(Instant after) {
        LocalDateTime local = LocalDateTime.ofInstant(after, rules.getOffset(after));
        ZoneOffsetTransition repeated = rules.getTransition(local);
        if (repeated != null && !after.isBefore(repeated.getInstant())) {
            local = repeated.getDateTimeBefore().minusSeconds(1);
        }
        LocalDateTime due = fields.next(local);
        ZoneOffsetTransition change = rules.getTransition(due);
        // For a local time that occurs twice, this is the earlier offset.
        return change != null && change.isGap() ? change.getInstant() : due.toInstant(rules.getOffset(due));
    }
}
