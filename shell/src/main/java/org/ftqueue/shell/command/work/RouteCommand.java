package org.ftqueue.shell.command.work;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.RemoteWork.AttemptFailure;
import org.ftqueue.internal.worker.RemoteWork.Blame;
import org.ftqueue.shell.command.work.route.RouteHost;

/** Gives the worker of a route the options and the output of {@code ftq work}. */
record RouteCommand(OutputUse use, WorkReport report) implements RouteHost {
    @Override
    public void begin(WorkItem item) throws InterruptedException {
        // Unread lines must not pile up.
        report.awaitWritten();
        report.started(item);
    }

    @Override
    public void addResult(WorkItem item, byte[] result) throws AttemptFailure {
        if (use.to().isEmpty()) {
            if (result.length > QueueCommand.AcknowledgeWith.MAX_RESULT_BYTES) {
                // Each retry would repeat the work, and fail in the same way.
                throw new PermanentFailureException("the result has " + result.length
                        + " bytes, and the limit is 64 KiB; store it elsewhere, and return its address");
            }
            try {
                item.result(result);
            } catch (IllegalArgumentException besidePushes) {
                throw new PermanentFailureException(String.valueOf(besidePushes.getMessage()));
            }
            return;
        }
        try {
            Results results = use.newResults();
            results.add(result, result.length);
            use.addTo(item, results);
        } catch (ProgramFailure tooLarge) {
            throw new AttemptFailure("the result is too large: " + tooLarge, Blame.JOB);
        }
    }

    @Override
    public boolean pushesJoinTheBatch() {
        return use.sameBatch();
    }

    @Override
    public void remark(String line) {
        report.remark(line);
    }
}
