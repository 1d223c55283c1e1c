package org.ftqueue.schedule;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;

/** Rejects a schedule whose cron expression or zone is wrong. Replicas cannot do that: two JDKs may know different zones. */
public final class TimetableCheck {
    private TimetableCheck() {}

    /** Returns the rejection; empty if the request may be ordered. Any thread; does not block. */
    public static Optional<Outcome> refusal(Envelope envelope, Level level) {
        try {
            Optional<Timetable> sent =
                    addOf(envelope).map(add -> DueTimes.portable(add.schedule().timetable()));
            sent.ifPresent(DueTimes::of);
            return sent.filter(times -> CronDays.needsBoth(times) && !level.isAtLeast(Level.TENTH))
                    .map(times -> Outcome.rejected(
                            Reason.NOT_YET, "+ in a cron line begins at level 10; run 'ftq cluster upgrade'"));
        } catch (IllegalArgumentException wrong) {
            return Optional.of(Outcome.rejected(Reason.MALFORMED, String.valueOf(wrong.getMessage())));
        }
    }

    /** Returns the request with its timetable in the spelling that the replicas of this level read. It must have passed {@link #refusal}. */
    public static Envelope portable(Envelope envelope, Level level) {
        Optional<AddSchedule> add = addOf(envelope);
        if (add.isEmpty()) {
            return envelope;
        }
        ScheduleDefinition typed = add.get().schedule();
        Timetable times = DueTimes.portable(typed.timetable());
        ScheduleDefinition stored =
                CronDays.withTimes(typed, level.isAtLeast(Level.TENTH) ? times : CronDays.stored(times));
        return stored.equals(typed)
                ? envelope
                : envelope.withCommand(QueueOps.encode(
                        new AddSchedule(stored, add.get().replace(), add.get().fromFile())));
    }

    private static Optional<AddSchedule> addOf(Envelope envelope) {
        if (envelope.kind() != Envelope.Kind.COMMAND
                || envelope.machine() != Machine.QUEUE
                || !ScheduleOps.ADD_SCHEDULE.begins(envelope.command())) {
            return Optional.empty();
        }
        try {
            return Optional.of((AddSchedule) QueueOps.decodeCommand(envelope.command()));
        } catch (WireException malformed) {
            // The machine answers that, under the number of the request.
            return Optional.empty();
        }
    }
}
