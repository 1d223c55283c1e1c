package org.ftqueue.internal.connection;

import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;

/**
 * The pause before a client sends refused requests again. It doubles while the cluster answers {@link Reason#BUSY}, so that refusing
 * does not take the time that serving needs. Confined to the client's thread.
 */
final class RetryPause {
    private static final long SHORTEST_MILLIS = 10;
    private static final long LONGEST_MILLIS = 500;

    private long millis = SHORTEST_MILLIS;
    private boolean busy;

    /** Notes the outcome of an attempt. */
    void heard(Outcome outcome) {
        Reason reason = outcome instanceof Outcome.Rejected refusal ? refusal.reason() : null;
        // The commands after a refused one are out of order, which says nothing new.
        if (reason != Reason.OUT_OF_ORDER) {
            busy = reason == Reason.BUSY;
            millis = busy ? millis : SHORTEST_MILLIS;
        }
    }

    /** Returns whether the last answer was {@link Reason#BUSY}. */
    boolean isBusy() {
        return busy;
    }

    /** Returns the length of a pause that begins now. */
    long nextMillis() {
        long pause = millis;
        millis = busy ? Math.min(2 * pause, LONGEST_MILLIS) : pause;
        return pause;
    }
}
