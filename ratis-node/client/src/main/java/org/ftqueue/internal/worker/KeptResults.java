package org.ftqueue.internal.worker;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** Looks at the result in a worker's acknowledgement, which stands alone or is the first step of a transaction. Thread-safe. */
final class KeptResults {
    static final String DROPPED = "the cluster has no space for done jobs";

    private KeptResults() {}

    /** Returns whether the acknowledgement had a result, and its reply says that the cluster did not keep it. */
    static boolean wasDropped(QueueCommand acknowledgement, byte[] reply) {
        if (acknowledgement instanceof QueueCommand.Transaction all) {
            return all.operations().get(0) instanceof QueueCommand.AcknowledgeAndKeep first
                    && wasDropped(first, QueueReplies.decodeReplies(reply).get(0));
        }
        return acknowledgement instanceof QueueCommand.AcknowledgeAndKeep
                && JobOps.ACK_AND_KEEP.decodeReply(reply) == 0;
    }
}
