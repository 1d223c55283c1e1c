package org.ftqueue.client;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.wire.queue.JobOps;
import org.ftqueue.wire.queue.QueueReplies;

/** Looks at the result in a worker's acknowledgement, which stands alone or is the first step of a transaction. Thread-safe. */
final class KeptResults {
    static final String DROPPED = "its queue keeps no done items, or space is short; see 'ftq queue set --keep-done'";

    private KeptResults() {}

    /** Returns whether the acknowledgement had a result, and its reply says that the cluster did not keep it. */
    static boolean wasDropped(QueueCommand acknowledgement, byte[] reply) {
        if (acknowledgement instanceof QueueCommand.Transaction all) {
            return all.operations().get(0) instanceof QueueCommand.AcknowledgeWith first
                    && wasDropped(first, QueueReplies.decodeReplies(reply).get(0));
        }
        return acknowledgement instanceof QueueCommand.AcknowledgeWith && JobOps.ACK_WITH.decodeReply(reply) == 0;
    }
}
