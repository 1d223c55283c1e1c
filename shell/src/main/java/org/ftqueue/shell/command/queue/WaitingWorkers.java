package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueCommand.Query.ListDetails;
import org.ftqueue.api.QueueCommand.Query.ListQueues;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.wire.queue.ManagementOps;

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

    /** Returns 0 if the queue cannot be read, or will be rejected as not empty. Unlike a description, a listing counts as no denied request. */
    private static int count(QueueRef queue, boolean withItems, Operations operations) {
        ListQueues one = queue instanceof QueueRef.ById byId
                ? new ListQueues("*", byId.id() - 1, 1)
                : new ListQueues(((QueueRef.ByLabel) queue).label().toString().replaceAll("[*?\\\\]", "\\\\$0"), 0, 1);
        try {
            byte[] reply = operations.readNow(new ListDetails(one)).applied().reply();
            return ManagementOps.LIST_DETAILS.decodeReply(reply).queues().stream()
                    .filter(found -> !(queue instanceof QueueRef.ById byId)
                            || found.summary().id() == byId.id())
                    .filter(found -> withItems
                            || found.summary().size()
                                            + found.leased()
                                            + found.delayed()
                                            + found.outcomes().done()
                                    == 0)
                    .mapToInt(found -> found.traffic().waiting())
                    .sum();
        } catch (Failure failure) {
            if (failure.code() == ExitCode.REJECTED || failure.code() == ExitCode.AUTHENTICATION) {
                return 0;
            }
            throw failure;
        }
    }
}
