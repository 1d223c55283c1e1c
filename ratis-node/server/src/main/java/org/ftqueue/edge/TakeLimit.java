package org.ftqueue.edge;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the answer to a take within one frame below level 3. Replicas at level 2 count only the bytes of the items and not those of
 * their leases, so they could remove items whose answer no client can receive. From level 3 on, they count both.
 */
final class TakeLimit {
    private TakeLimit() {}

    /**
     * Returns the envelope with a count that is safe at this level. The fingerprint stays, so a retry finds the first answer. Any
     * thread.
     */
    static Envelope at(Level level, Envelope request) {
        if (level.isAbove(Level.SECOND)
                || request.kind() != Envelope.Kind.COMMAND
                || request.machine() != Machine.QUEUE) {
            return request;
        }
        Take take = take(request.command());
        if (take == null || take.count() <= QueueReplies.ALWAYS_FITTING_LEASES) {
            return request;
        }
        return request.withCommand(
                QueueOps.encode(new Take(take.queues(), QueueReplies.ALWAYS_FITTING_LEASES, take.leaseMillis())));
    }

    /** Returns null if the bytes are another command, or malformed. */
    private static @Nullable Take take(byte[] command) {
        try {
            return DeliveryOps.TAKE.begins(command) ? (Take) QueueOps.decodeCommand(command) : null;
        } catch (WireException malformed) {
            return null;
        }
    }
}
