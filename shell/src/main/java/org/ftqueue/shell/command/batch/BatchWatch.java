package org.ftqueue.shell.command.batch;

import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.StaleReads;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.StatusLine;

/**
 * Shows a batch while a command waits for it: a bar on a terminal, and everywhere a line when its follow-up is rejected. It reads the state of
 * the connected node, which adds nothing to the log. For one thread.
 */
final class BatchWatch implements AutoCloseable {
    private final StaleReads reads;
    private final Output output;
    private final Optional<StatusLine> status;
    private boolean blockageTold;

    BatchWatch(Label name, Invocation shell) {
        this.reads = new StaleReads(shell.client(), new Query.ShowBatch(name));
        this.output = shell.output();
        this.status = shell.statusLine();
    }

    /** Shows the last answer and asks again, without waiting for the node. A failed read is left to the wait to report. */
    void refresh() {
        reads.poll().map(JobOps.SHOW_BATCH::decodeReply).ifPresent(this::show);
    }

    private void show(BatchInfo batch) {
        Optional<String> blockage = BatchColumns.blockage(batch);
        if (blockage.isPresent() && !batch.isBlockedByMembers() && !blockageTold) {
            blockageTold = true;
            status.ifPresent(StatusLine::clear);
            output.remark(blockage.get());
        }
        status.ifPresent(
                line -> line.show(BatchColumns.bar(batch) + " " + batch.state().word() + ": " + batch.pending()
                        + " pending, " + batch.done() + " done, " + batch.failed() + " failed"));
    }

    @Override
    public void close() {
        status.ifPresent(StatusLine::close);
    }
}
