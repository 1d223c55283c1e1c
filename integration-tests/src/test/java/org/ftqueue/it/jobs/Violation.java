package org.ftqueue.it.jobs;

/** A broken promise, with the write, push or run that shows it. */
record Violation(Kind kind, String subject) {
    enum Kind {
        DOUBLED,
        /** A write or push of a once that has not committed, of a savepoint that was rolled back, or of a step that has failed. */
        LEFT_BEHIND,
        /** A committed effect lacks a push. */
        MISSING,
        OUT_OF_ORDER,
        /** A done job lacks a write, or a push outside once. */
        SKIPPED,
        /** A run has not ended, or has not finished its job although nothing kept it from that. */
        STUCK,
        ONCE_AFTER_INTERRUPT
    }

    @Override
    public String toString() {
        return kind + " " + subject;
    }
}
