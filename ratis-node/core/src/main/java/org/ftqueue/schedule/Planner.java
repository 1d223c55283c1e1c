package org.ftqueue.schedule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the steps that a leader has to order. It keeps only what it could work out again. For one thread. */
public final class Planner {
    /** Replicas follow no time of day beyond the year 2200. */
    private static final long LAST_MILLIS = 7_258_118_400_000L;

    /** A clock that is less behind the cursor only differs from that of the previous leader. */
    private static final long JUMP_MILLIS = 60_000;

    private final Consumer<String> warnings;
    private Map<String, Plan> plans = new HashMap<>();

    /** @param times null if this node cannot work them out */
    private record Plan(StoredSchedule schedule, @Nullable DueTimes times, Progress.@Nullable Span next) {}

    /** @param warnings gets one line for each schedule whose zone this node does not know, or whose time jumps back */
    public Planner(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Returns at most one step for each schedule, by this node's time of day in milliseconds since 1970. */
    public List<Step> steps(Collection<StoredSchedule> schedules, long nowMillis) {
        Map<String, Plan> current = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        for (StoredSchedule schedule : schedules) {
            if (schedule.paused()) {
                continue;
            }
            Plan plan = plan(schedule, plans.get(schedule.definition().name()));
            current.put(schedule.definition().name(), plan);
            Step step = step(plan, Math.max(0, Math.min(nowMillis, LAST_MILLIS)));
            if (step != null) {
                steps.add(step);
            }
        }
        plans = current;
        return steps;
    }

    private Plan plan(StoredSchedule schedule, @Nullable Plan known) {
        if (known != null && known.schedule().equals(schedule)) {
            return known;
        }
        try {
            DueTimes times = DueTimes.of(schedule.definition().timetable());
            return new Plan(
                    schedule,
                    times,
                    schedule.progress().next(times, schedule.progress().cursorMillis()));
        } catch (IllegalArgumentException e) {
            warnings.accept("schedule '" + schedule.definition().name() + "' does not run while this node leads: "
                    + e.getMessage());
            return new Plan(schedule, null, null);
        }
    }

    private @Nullable Step step(Plan plan, long nowMillis) {
        StoredSchedule schedule = plan.schedule();
        DueTimes times = plan.times();
        Progress.Span next = plan.next();
        if (nowMillis < schedule.progress().cursorMillis() - JUMP_MILLIS) {
            warnings.accept("schedule '" + schedule.definition().name() + "' was at "
                    + Instant.ofEpochMilli(schedule.progress().cursorMillis()) + ", and this node's clock says "
                    + Instant.ofEpochMilli(nowMillis) + "; check the clocks of all nodes");
            // The true times that passed under a clock that was ahead count as an outage.
            return step(schedule, schedule.progress().lastDoneUpTo(nowMillis), null);
        } else if (nowMillis < schedule.progress().cursorMillis()) {
            return step(schedule, nowMillis, null);
        } else if (times == null || next == null || nowMillis < next.toMillis()) {
            return null;
        }
        long due = times.latest(next.toMillis(), nowMillis);
        if (schedule.progress().doneWithin(due, nowMillis) != null) {
            // The clock is back from a jump into the past, and has missed nothing.
            return step(schedule, nowMillis, null);
        }
        // Missed times stay open: if this clock is ahead, they are still to come.
        return step(schedule, due, due == next.toMillis() ? next : new Progress.Span(due, due));
    }

    private static Step step(StoredSchedule schedule, long cursorMillis, Progress.@Nullable Span run) {
        return new Step(
                schedule.definition().name(),
                schedule.addedNanos(),
                schedule.progress().cursorMillis(),
                cursorMillis,
                Optional.ofNullable(run));
    }
}
