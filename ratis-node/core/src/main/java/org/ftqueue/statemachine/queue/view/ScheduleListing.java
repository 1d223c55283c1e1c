package org.ftqueue.statemachine.queue.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.ftqueue.api.Right;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.wire.queue.ScheduleCodec;
import org.ftqueue.schedule.CronDays;
import org.ftqueue.schedule.DueTimes;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.access.Permissions;

/**
 * Makes one page of schedules from a frozen state. It may use this node's calendars, because it runs after its entry was applied, and
 * replicas do not compare pages.
 *
 * @param schedules those after the previous page
 * @param nowMillis the cluster's time of day
 * @param marksDays whether the cluster's level demands {@link CronDays#listed}
 */
record ScheduleListing(Collection<StoredSchedule> schedules, Permissions caller, long nowMillis, boolean marksDays) {

    byte[] page() {
        int most = ScheduleInfo.Page.MAX_SCHEDULES;
        List<StoredSchedule> visible = schedules.stream()
                .filter(schedule -> caller.has(Right.READ, schedule.definition().queue()))
                .limit(most + 1L)
                .toList();
        return ScheduleCodec.page(new ScheduleInfo.Page(
                visible.stream().limit(most).map(this::info).toList(), visible.size() > most));
    }

    private ScheduleInfo info(StoredSchedule schedule) {
        ScheduleDefinition stored = schedule.definition();
        return new ScheduleInfo(
                marksDays ? CronDays.withTimes(stored, CronDays.listed(stored.timetable())) : stored,
                schedule.creator().name(),
                schedule.pushes(),
                schedule.failures(),
                schedule.paused() ? List.of() : nextTimes(schedule),
                schedule.last(),
                schedule.fromFile(),
                schedule.paused());
    }

    /** The first is in the past while the schedule is overdue. */
    private List<Instant> nextTimes(StoredSchedule schedule) {
        DueTimes times;
        try {
            times = DueTimes.of(schedule.definition().timetable());
        } catch (IllegalArgumentException unknownZone) {
            return List.of();
        }
        List<Instant> next = new ArrayList<>();
        long after = Math.min(schedule.progress().cursorMillis(), nowMillis);
        while (next.size() < ScheduleInfo.NEXT_TIMES) {
            long due = schedule.progress().next(times, after).toMillis();
            next.add(Instant.ofEpochMilli(due));
            after = Math.max(due, nowMillis);
        }
        return next;
    }
}
