package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Seen;

/** Makes the requests of commands that list jobs and then change them. Thread-safe. */
final class ListedJobs {
    private ListedJobs() {}

    /** A retry from the start deletes checkpoints, so it leaves alone a job that has run since the listing. A plain retry loses nothing. */
    static QueueCommand retry(QueueRef queue, List<Seen.Job> jobs, boolean fromStart) {
        Seen.Jobs seen = new Seen.Jobs(jobs);
        return fromStart
                ? new JobCommand.IfUnchanged(seen, new JobCommand.RetryFromStart(queue, seen.ids()))
                : new QueueCommand.RetryItems(queue, seen.ids());
    }
}
