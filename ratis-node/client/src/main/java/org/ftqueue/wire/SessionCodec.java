package org.ftqueue.wire;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.SessionId;

/**
 * Marks an OPEN or a CLOSE that a leader orders while its heap is short. The mark is the command, which is otherwise empty.
 * Below level 3 replicas ignore it. Any thread.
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

    /** Returns whether this OPEN or CLOSE has the mark. */
    public static boolean isMarked(Envelope envelope) {
        return envelope.command().length == 1 && envelope.command()[0] == HEAP_SHORT;
    }

    private static Envelope marked(Envelope.Kind kind, SessionId session) {
        return new Envelope(kind, Machine.QUEUE, session, 0, 0, 0, new byte[] {HEAP_SHORT});
    }
}
