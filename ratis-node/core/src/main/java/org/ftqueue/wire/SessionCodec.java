package org.ftqueue.wire;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.SessionId;

/**
 * Makes the requests that a leader orders while its heap is short. An OPEN or a CLOSE has a mark as its command, which is otherwise
 * empty; below level 3 replicas ignore the mark. Any thread.
 */
public final class SessionCodec {
    private static final byte HEAP_SHORT = 1;

    private SessionCodec() {}

    /** Returns this OPEN, marked so that it replaces an idle session as it would in a full table. */
    public static Envelope replacingOpen(Envelope open) {
        return marked(Envelope.Kind.OPEN, SessionId.NONE).by(open.caller());
    }

    /** Returns a CLOSE that has no effect if the session was used in the last minute. */
    public static Envelope closeIfIdle(SessionId session) {
        return marked(Envelope.Kind.CLOSE, session);
    }

    /**
     * Returns a command that only acknowledges what this one does, at every level. No session reaches its number, so it is never
     * executed.
     */
    public static Envelope acknowledgementOf(Envelope command) {
        return Envelope.acknowledgement(command.session(), command.acknowledgedThrough())
                .by(command.caller());
    }

    /** Returns whether this OPEN or CLOSE has the mark. */
    public static boolean isMarked(Envelope envelope) {
        return envelope.command().length == 1 && envelope.command()[0] == HEAP_SHORT;
    }

    private static Envelope marked(Envelope.Kind kind, SessionId session) {
        return new Envelope(kind, Machine.QUEUE, session, 0, 0, 0, new byte[] {HEAP_SHORT});
    }
}
