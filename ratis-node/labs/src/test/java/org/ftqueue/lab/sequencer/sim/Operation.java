package org.ftqueue.lab.sequencer.sim;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;

/** One request of a client: when it was first sent, and when and how it was answered. It may stand in several frames. */
final class Operation {
    private final Envelope envelope;
    private final long invokedNanos;
    private Outcome outcome;
    private long returnedNanos;

    Operation(Envelope envelope, long invokedNanos) {
        this.envelope = envelope;
        this.invokedNanos = invokedNanos;
    }

    Envelope envelope() {
        return envelope;
    }

    long invokedNanos() {
        return invokedNanos;
    }

    boolean answered() {
        return outcome != null;
    }

    Outcome outcome() {
        return outcome;
    }

    long returnedNanos() {
        return returnedNanos;
    }

    /** Only the first answer counts; a client that asked twice does not look at the second. */
    void answer(Outcome answer, long nowNanos) {
        if (outcome == null) {
            outcome = answer;
            returnedNanos = nowNanos;
        }
    }

    /** Where the state machine answered it. */
    static Position position(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied.position();
        }
        return ((Outcome.Rejected) outcome).position().orElseThrow(() -> new Violation("no position: " + outcome));
    }
}
