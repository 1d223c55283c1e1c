package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueCommand.Query.ListDetails;
import org.ftqueue.api.QueueCommand.Query.ListQueues;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;

/** Guards {@code queue destroy}. A healthy queue is usually empty, and its workers exit when it is gone. */
final class WaitingWorkers {
    private WaitingWorkers() {}

    /**
     * Returns unless workers wait at the leader for this queue. Blocks.
     *
     * @throws Failure if they do, or the cluster is unavailable
     */
    static void requireNone(QueueArgument queue, Operations operations) {
        int waiting = count(queue.queue(), operations);
        if (waiting > 0) {
            throw Failure.usage(
                    "queue " + queue.display() + " has " + waiting
                            + (waiting == 1 ? " waiting worker" : " waiting workers")
                            + ", and a worker exits when one of its queues is destroyed; stop the workers first, or add --force");
        }
    }

    /** Returns 0 if the queue cannot be read, or will be rejected as not empty. Unlike a description, a listing counts as no denied request. */
    private static int count(QueueRef queue, Operations operations) {
        ListQueues one = queue instanceof QueueRef.ById byId
                ? new ListQueues("*", byId.id() - 1, 1)
                : new ListQueues(((QueueRef.ByLabel) queue).label().toString().replaceAll("[*?\\\\]", "\\\\$0"), 0, 1);
        try {
            byte[] reply = operations.readNow(new ListDetails(one)).applied().reply();
            return ManagementOps.LIST_DETAILS.decodeReply(reply).queues().stream()
                    .filter(found -> !(queue instanceof QueueRef.ById byId)
                            || found.summary().id() == byId.id())
                    .filter(found -> found.summary().size()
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
