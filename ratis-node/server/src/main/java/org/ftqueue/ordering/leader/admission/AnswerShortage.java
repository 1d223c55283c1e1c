package org.ftqueue.ordering.leader.admission;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;

/**
 * Tells a passing lack of heap for answers from a lasting one. Live consumers free their answers with their next request, so another
 * consumer only has to wait. Those of dead consumers stay until their sessions are closed, and a request that waited so long would hold
 * up the later commands of its session. Thread-safe.
 */
final class AnswerShortage {
    /** Half of a client's default timeout. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clock clock;
    private boolean refusing;
    private long firstNanos;
    private long lastNanos;

    AnswerShortage(Clock clock) {
        this.clock = clock;
    }

    /** Records that the heap has space for an answer with items. */
    synchronized void end() {
        refusing = false;
    }

    /** Records a refusal, and returns whether all such answers have been refused for 5 s. */
    synchronized boolean lastsAfterRefusal() {
        long nowNanos = clock.monotonicNanos();
        // Nothing is known about a long time without requests: another node may have been the leader.
        if (!refusing || nowNanos - lastNanos > 2 * LASTING_NANOS) {
            refusing = true;
            firstNanos = nowNanos;
        }
        lastNanos = nowNanos;
        return nowNanos - firstNanos >= LASTING_NANOS;
    }
}
