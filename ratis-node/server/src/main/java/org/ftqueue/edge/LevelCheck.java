package org.ftqueue.edge;

import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueOps;

/**
 * Keeps out of the order what some node of the cluster may not know. Only for a node that leads: it has applied every change
 * of the level, while others may not have heard of the last one.
 */
final class LevelCheck {
    private static final Outcome NOT_FOUNDED =
            Outcome.rejected(Reason.NO_LEADER, "the cluster is still starting; ask again");

    /** Level 4 does not know fair queues, and level 6 makes any queue fair. */
    private static final String FAIR_WITH_ITEMS =
            "making a queue with items fair needs level 6, and " + remedy(Level.FIFTH);

    private final Supplier<Optional<Level>> level;

    /** @param level of the cluster; empty until it is founded */
    LevelCheck(Supplier<Optional<Level>> level) {
        this.level = level;
    }

    /** Null if it may be ordered. Any thread; does not block. */
    Outcome refusal(Envelope envelope) {
        Optional<Level> now = level.get();
        if (now.isEmpty()) {
            // Whatever its level: the founding decides whether the caller needs rights.
            return NOT_FOUNDED;
        }
        int begins = CommandLevels.of(envelope);
        if (begins <= Level.FIRST.number() || envelope.isAcknowledgement()) {
            return null;
        }
        if (begins <= now.get().number()) {
            return LaterOptions.refusal(envelope, now.get());
        }
        if (begins != CommandLevels.UNKNOWN) {
            return CommandLevels.notYet(envelope, remedy(now.get()));
        }
        // The replicas of a first level answer to that themselves, whoever leads.
        return now.get().isAbove(Level.FIRST)
                ? Outcome.rejected(Reason.MALFORMED, CommandLevels.unknown(envelope))
                : null;
    }

    /**
     * Returns a replica's outcome, with {@link Reason#NOT_YET} if the level has caused its rejection. Replicas cannot say that
     * themselves, because their answers at a released level never change. Any thread; does not block.
     */
    Outcome explained(Envelope request, Outcome outcome) {
        if (!(outcome instanceof Outcome.Rejected rejected)) {
            return outcome;
        }
        if (rejected.reason() == Reason.MALFORMED
                && refusal(request) instanceof Outcome.Rejected early
                && early.reason() == Reason.NOT_YET) {
            // The position tells the client that the request's number is used.
            return new Outcome.Rejected(rejected.position(), Reason.NOT_YET, early.hint());
        }
        return rejected.reason() == Reason.QUEUE_NOT_EMPTY && makesFair(request)
                ? new Outcome.Rejected(rejected.position(), Reason.NOT_YET, FAIR_WITH_ITEMS)
                : outcome;
    }

    private static boolean makesFair(Envelope request) {
        try {
            return request.machine() == Machine.QUEUE
                    && QueueOps.decodeCommand(request.command()) instanceof QueueCommand.Configure change
                    && change.fairness().fair().orElse(false);
        } catch (WireException malformed) {
            // A session repeats its answer for the same fingerprint, whatever bytes come with it.
            return false;
        }
    }

    /** Returns the end of a hint, which names the cluster's level and the command that raises it. */
    static String remedy(Level level) {
        return "this cluster is at level " + level.number() + "; once all its nodes run FTQueue " + Level.NEWEST.since()
                + " or newer, 'ftq cluster upgrade' raises it";
    }
}
