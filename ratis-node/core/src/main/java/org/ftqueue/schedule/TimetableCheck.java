package org.ftqueue.schedule;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;

/** Rejects a schedule whose cron expression or zone is wrong. Replicas cannot do that: two JDKs may know different zones. */
public final class TimetableCheck {
    private TimetableCheck() {}

    /** Returns the rejection; empty if the request may be ordered. Any thread; does not block. */
    public static Optional<Outcome> refusal(Envelope envelope) {
        try {
            addOf(envelope)
                    .ifPresent(
                            add -> DueTimes.of(DueTimes.portable(add.schedule().timetable())));
            return Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of(Outcome.rejected(Reason.MALFORMED, String.valueOf(wrong.getMessage())));
        }
    }

    /** Returns the request with its timetable in the stored spelling. It must have passed {@link #refusal}. */
    public static Envelope portable(Envelope envelope) {
        Optional<AddSchedule> add = addOf(envelope);
        if (add.isEmpty()) {
            return envelope;
        }
        ScheduleDefinition typed = add.get().schedule();
        ScheduleDefinition stored = new ScheduleDefinition(
                typed.name(), DueTimes.portable(typed.timetable()), typed.queue(), typed.item(), typed.options());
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
