package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;

/** Guards {@code queue destroy}. A healthy queue is usually empty, and its workers exit when it is gone. */
final class WaitingWorkers {
    private WaitingWorkers() {}

    /**
     * Asks at the prompt, and warns elsewhere, if workers wait at the leader for this queue. Blocks.
     *
     * @param withItems whether the queue is destroyed even if it has items
     * @throws Failure if the answer is no, or the cluster is unavailable
     */
    static void beforeDestroying(QueueArgument queue, boolean withItems, Invocation shell, Operations operations) {
        // A repeated request only asks for its outcome.
        int waiting = shell.options().requestId().isPresent() ? 0 : count(queue.queue(), withItems, operations);
        if (waiting == 0) {
            return;
        }
        String workers = waiting + (waiting == 1 ? " waiting worker" : " waiting workers");
        if (shell.inputUse() == Invocation.InputUse.PROMPT && shell.canAsk()) {
            shell.confirm("destroy the queue " + queue.display() + ", and stop " + workers);
        } else {
            shell.output()
                    .remark("ftq: warning: queue " + queue.display() + " has " + workers
                            + "; a worker exits when one of its queues is destroyed");
        }
    }

    /** Returns 0 if the queue cannot be read, or will be rejected as not empty. */
    private static int count(QueueRef queue, boolean withItems, Operations operations) {
        try {
            QueueDetails details = Replies.details(
                    operations.readNow(new QueueCommand.Query.Details(queue)).applied());
            long items = details.summary().size() + details.leased() + details.delayed();
            return withItems || items == 0 ? details.traffic().waiting() : 0;
        } catch (Failure failure) {
            if (failure.code() == ExitCode.REJECTED || failure.code() == ExitCode.AUTHENTICATION) {
                return 0;
            }
            throw failure;
        }
    }
}
