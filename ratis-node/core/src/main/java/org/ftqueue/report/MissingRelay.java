package org.ftqueue.report;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.text.ShellWord;

/** Words the standstill of a database whose checkpoint no relay rewrites, for the doctor and the console. */
public record MissingRelay(OutboxReport.Entry checkpoint) {
    /** Returns the name of the database, or else the label of its checkpoint. */
    public String database() {
        return checkpoint.database().orElse(checkpoint.label()).toString();
    }

    /** Returns what is wrong. It does not name the database. */
    public String finding() {
        long minutes = TimeUnit.MILLISECONDS.toMinutes(checkpoint.ageMillis());
        String span = minutes < 120 ? minutes + " min" : TimeUnit.MINUTES.toHours(minutes) + " h";
        return "no relay has run for " + span + ", so committed jobs may wait in its outbox";
    }

    /** Returns what to do. */
    public String remedy() {
        return checkpoint.state() == OutboxReport.State.PAUSED
                ? "the restore has paused its relays; unless this is a rehearsal, run 'ftq outbox adopt --restored'"
                : "start a worker or relay for it, or read the error in its log; if the database is gone, run 'ftq outbox forget "
                        + ShellWord.of(checkpoint.label()) + "'";
    }
}
