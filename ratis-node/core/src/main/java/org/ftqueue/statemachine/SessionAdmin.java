package org.ftqueue.statemachine;

import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;

/**
 * Executes the requests with which an admin lists and closes sessions. Pure, and confined to the thread of the table.
 *
 * <p>A leader of FTQueue 0.2.0 orders these requests without knowing them. Below level 3 they therefore get exactly the answer
 * that its replicas give.
 */
record SessionAdmin(SessionTable sessions, Level level, Position at, long stampNanos, Permissions caller) {

    /** Executes a {@link AccessCommand.CloseSessions}. */
    Outcome close(Envelope request) {
        Outcome refusal = caller.adminRefusal(at);
        if (refusal != null) {
            return refusal;
        }
        if (!LevelRule.SESSION_COMMANDS.appliesAt(level)) {
            return malformed(CommandLevels.unknown(request));
        }
        try {
            var close = (AccessCommand.CloseSessions) AccessCodec.decodeCommand(request.command());
            long closed = 0;
            for (var id : close.sessions()) {
                // The session of this request has to remember its answer.
                if (!id.equals(request.session()) && sessions.closeIfIdle(id, stampNanos, close.idleMillis())) {
                    closed++;
                }
            }
            return new Outcome.Applied(at, QueueReplies.number(closed));
        } catch (WireException e) {
            return malformed(String.valueOf(e.getMessage()));
        }
    }

    /** Answers a {@link AccessCommand.Query.Sessions}. */
    Outcome list(Envelope request) {
        if (!LevelRule.SESSION_COMMANDS.appliesAt(level)) {
            return malformed(CommandLevels.unknown(request));
        }
        Outcome refusal = caller.adminRefusal(at);
        if (refusal != null) {
            return refusal;
        }
        try {
            var list = (AccessCommand.Query.Sessions) AccessCodec.decodeQuery(request.command());
            return new Outcome.Applied(at, AccessCodec.sessions(sessions.page(list.after(), list.rows(), stampNanos)));
        } catch (WireException e) {
            return malformed(String.valueOf(e.getMessage()));
        }
    }

    private Outcome malformed(String hint) {
        return Outcome.rejected(at, Reason.MALFORMED, hint);
    }
}
