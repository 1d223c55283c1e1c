package org.ftqueue.edge;

import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.level.CommandLevels;

/**
 * Keeps out of the order what some node of the cluster may not know. Only for a node that leads: it has applied every change
 * of the level, while others may not have heard of the last one.
 */
final class LevelCheck {
    private static final Outcome NOT_FOUNDED =
            Outcome.rejected(Reason.NO_LEADER, "the cluster is still starting; ask again");

    private final Supplier<Optional<Level>> level;

    /** @param level of the cluster; empty until it is founded */
    LevelCheck(Supplier<Optional<Level>> level) {
        this.level = level;
    }

    /** Null if it may be ordered. Any thread; does not block. */
    Outcome refusal(Envelope envelope) {
        int begins = CommandLevels.of(envelope);
        if (begins <= Level.FIRST.number() || envelope.isAcknowledgement()) {
            return null;
        }
        Optional<Level> now = level.get();
        if (now.isEmpty()) {
            return NOT_FOUNDED;
        }
        if (begins <= now.get().number()) {
            return LaterOptions.refusal(envelope, now.get());
        }
        if (begins != CommandLevels.UNKNOWN) {
            return CommandLevels.notYet(
                    envelope,
                    "this cluster is at level " + now.get().number() + "; once all its nodes run FTQueue "
                            + Level.NEWEST.since() + ", 'ftq cluster upgrade' raises it");
        }
        // The replicas of a first level answer to that themselves, whoever leads.
        return now.get().isAbove(Level.FIRST)
                ? Outcome.rejected(Reason.MALFORMED, CommandLevels.unknown(envelope))
                : null;
    }
}
