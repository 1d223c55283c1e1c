package org.ftqueue.edge;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.Reason;
import org.ftqueue.schedule.DueTimes;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.QueueOps;

/** Rejects a schedule whose cron expression or zone is wrong. Replicas cannot do that: two JDKs may know different zones. */
final class TimetableCheck {
    private TimetableCheck() {}

    /** Returns the rejection; empty if the request may be ordered. Any thread; does not block. */
    static Optional<Outcome> refusal(Envelope envelope) {
        if (envelope.kind() != Envelope.Kind.COMMAND
                || envelope.machine() != Machine.QUEUE
                || !QueueOps.ADD_SCHEDULE.begins(envelope.command())) {
            return Optional.empty();
        }
        AddSchedule add;
        try {
            add = (AddSchedule) QueueOps.decodeCommand(envelope.command());
        } catch (WireException malformed) {
            // The machine answers that, under the number of the request.
            return Optional.empty();
        }
        try {
            DueTimes.of(add.schedule().timetable());
            return Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of(Outcome.rejected(Reason.MALFORMED, String.valueOf(wrong.getMessage())));
        }
    }
}
