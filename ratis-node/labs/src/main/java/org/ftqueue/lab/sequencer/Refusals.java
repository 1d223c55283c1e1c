package org.ftqueue.lab.sequencer;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;

/**
 * Which attempts of which frames this member has refused. A copy of a refused attempt that arrives late is refused as
 * well. So a client to whom every member has refused every attempt knows that they will not be ordered, and may put
 * something else into the next attempt.
 */
final class Refusals {
    /** No datagram travels longer; a refusal is remembered at least so long. */
    private static final long LONGEST_JOURNEY_NANOS = 60_000_000_000L;

    private record Refused(int attempt, long nanos) {}

    private final int most;
    private final Rules rules;
    private final Map<FrameId, Refused> refused = new LinkedHashMap<>();

    Refusals(int most, Rules rules) {
        this.most = most;
        this.rules = rules;
    }

    boolean cover(FrameId frame, int attempt) {
        Refused last = refused.get(frame);
        return last != null && rules.isRefused(attempt, last.attempt());
    }

    /** False if there is no room to remember it: then the client must not be told that it was refused. */
    boolean remember(FrameId frame, int attempt, long nowNanos) {
        Refused last = refused.remove(frame);
        if (last == null && refused.size() >= most && !forgetEldest(nowNanos)) {
            return false;
        }
        refused.put(frame, new Refused(last == null ? attempt : Math.max(attempt, last.attempt()), nowNanos));
        return true;
    }

    private boolean forgetEldest(long nowNanos) {
        Iterator<Refused> eldest = refused.values().iterator();
        boolean old = eldest.hasNext() && nowNanos - eldest.next().nanos() >= LONGEST_JOURNEY_NANOS;
        if (old) {
            eldest.remove();
        }
        return old;
    }

    /** The frame was delivered: no copy of it is kept any more, whichever it is. */
    void forget(FrameId frame) {
        if (!refused.isEmpty()) {
            refused.remove(frame);
        }
    }
}
