package org.ftqueue.edge;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** Recognises a known operation with an option that begins above the cluster's level. Replicas would only call it malformed. */
final class LaterOptions {
    private LaterOptions() {}

    /** Returns null unless the request has such an option. Any thread. */
    static @Nullable Outcome refusal(Envelope request, Level level) {
        Op<?, ?> op = Level.NEWEST.isAbove(level) && request.machine() == Machine.QUEUE
                ? QueueOps.find(request.command())
                : null;
        if (op == null || decodes(op, request, level)) {
            return null;
        }
        return Level.KNOWN.stream()
                .filter(needed -> needed.isAbove(level) && decodes(op, request, needed))
                .findFirst()
                .map(needed -> notYet(op, needed, level))
                .orElse(null);
    }

    private static Outcome notYet(Op<?, ?> op, Level needed, Level level) {
        return Outcome.rejected(
                Reason.NOT_YET,
                "an option of this '" + op.name() + "' needs level " + needed.number() + ", and "
                        + LevelCheck.remedy(level));
    }

    private static boolean decodes(Op<?, ?> op, Envelope request, Level level) {
        try {
            if (op.isQuery()) {
                QueueOps.decodeQuery(request.command(), level);
            } else {
                QueueOps.decodeCommand(request.command(), level);
            }
            return true;
        } catch (WireException malformed) {
            return false;
        }
    }
}
