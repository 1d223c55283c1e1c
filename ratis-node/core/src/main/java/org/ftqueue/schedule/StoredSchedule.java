package org.ftqueue.schedule;

import java.time.Instant;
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

    /** Returns the due time whose push was rejected, unless a later due time or a pause has followed it. */
    public Optional<Instant> rejectedDue() {
        return last.filter(run -> isFailing())
                .map(ScheduleInfo.Run::due)
                .filter(due -> progress.cursorMillis() <= due.toEpochMilli());
    }

    /**
     * Returns the schedule after a further attempt for {@link #rejectedDue}. That due time counts as one failure, however often it is tried.
     *
     * @param stored whether the attempt has stored an item
     */
    public StoredSchedule afterRetry(ScheduleInfo.Run result, boolean stored) {
        return new StoredSchedule(
                definition,
                creator,
                addedNanos,
                progress,
                pushes + (stored ? 1 : 0),
                failures,
                Optional.of(result),
                fromFile,
                paused);
    }

    /** Returns whether it runs, and its last push was rejected. */
    public boolean isFailing() {
        return !paused && last.filter(run -> run.item().isEmpty()).isPresent();
    }
}
