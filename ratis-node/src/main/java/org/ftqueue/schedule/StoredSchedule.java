package org.ftqueue.schedule;

import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;

/**
 * A schedule in the replicated state. Immutable.
 *
 * @param creator    whose right to push it uses; {@link Identity#UNKNOWN} if access control was off
 * @param addedNanos replicated time at which it was added or replaced
 * @param fromFile   whether a file of definitions has declared it; a replacement keeps that
 * @param paused     whether it skips its due times; a replacement keeps that too
 */
public record StoredSchedule(
        ScheduleDefinition definition,
        Identity creator,
        long addedNanos,
        Progress progress,
        long pushes,
        long failures,
        Optional<ScheduleInfo.Run> last,
        boolean fromFile,
        boolean paused) {

    /** Returns whether the step was planned for this state, and has no due time that is done. */
    public boolean accepts(Step step) {
        return !paused
                && step.addedNanos() == addedNanos
                && step.fromCursorMillis() == progress.cursorMillis()
                && step.run().stream().allMatch(run -> progress.doneWithin(run.toMillis(), run.toMillis()) == null);
    }

    /**
     * Returns the schedule after a step.
     *
     * @param result of the step's push; empty if it has none
     */
    public StoredSchedule after(Step step, Optional<ScheduleInfo.Run> result) {
        boolean pushed = result.flatMap(ScheduleInfo.Run::item).isPresent();
        return new StoredSchedule(
                definition,
                creator,
                addedNanos,
                progress.after(step),
                pushes + (pushed ? 1 : 0),
                failures + (result.isPresent() && !pushed ? 1 : 0),
                result.or(() -> last),
                fromFile,
                paused);
    }

    /** Returns the schedule paused. */
    public StoredSchedule pause() {
        return new StoredSchedule(definition, creator, addedNanos, progress, pushes, failures, last, fromFile, true);
    }

    /** Returns the schedule resumed at this time of day, in milliseconds since 1970. */
    public StoredSchedule resumeAt(long nowMillis) {
        Progress skipped = progress.resumedAt(nowMillis);
        return new StoredSchedule(definition, creator, addedNanos, skipped, pushes, failures, last, fromFile, false);
    }

    /** Returns whether it runs, and its last push was rejected. */
    public boolean isFailing() {
        return !paused && last.filter(run -> run.item().isEmpty()).isPresent();
    }
}
