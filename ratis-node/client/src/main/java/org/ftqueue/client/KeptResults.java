package org.ftqueue.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.wire.queue.JobOps;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

/** Looks at the result in a worker's acknowledgement, which stands alone or is the first step of a transaction. Thread-safe. */
final class KeptResults {
    static final String DROPPED = "its queue keeps no done items, or space is short; see 'ftq queue set --keep-done'";
    static final String BELOW_LEVEL = "results need level 4; see 'ftq cluster upgrade'";

    private KeptResults() {}

    /** Returns why the item's result is not stored after this acknowledgement; empty if it is, or if there is none. */
    static Optional<String> whyNotKept(WorkItem item, QueueCommand acknowledgement, byte[] reply) {
        if (item.run().output().result().isPresent()
                && QueueOps.steps(acknowledgement).get(0) instanceof QueueCommand.Acknowledge) {
            return Optional.of(BELOW_LEVEL);
        }
        return wasDropped(acknowledgement, reply) ? Optional.of(DROPPED) : Optional.empty();
    }

    /** Returns whether the acknowledgement had a result, and its reply says that the cluster did not keep it. */
    private static boolean wasDropped(QueueCommand acknowledgement, byte[] reply) {
        if (acknowledgement instanceof QueueCommand.Transaction all) {
            return all.operations().get(0) instanceof QueueCommand.AcknowledgeWith first
                    && wasDropped(first, QueueReplies.decodeReplies(reply).get(0));
        }
        return acknowledgement instanceof QueueCommand.AcknowledgeWith && JobOps.ACK_WITH.decodeReply(reply) == 0;
    }

    /** Returns the same acknowledgement without its result; empty if it has none. */
    static Optional<QueueCommand> withoutResult(QueueCommand acknowledgement) {
        if (acknowledgement instanceof QueueCommand.Transaction all) {
            return withoutResult(all.operations().get(0)).map(plain -> {
                List<QueueCommand> steps = new ArrayList<>(all.operations());
                steps.set(0, plain);
                return new QueueCommand.Transaction(steps);
            });
        }
        return acknowledgement instanceof QueueCommand.AcknowledgeWith with
                ? Optional.of(new QueueCommand.Acknowledge(with.lease()))
                : Optional.empty();
    }
}
