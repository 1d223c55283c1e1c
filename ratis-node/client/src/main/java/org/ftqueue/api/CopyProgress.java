package org.ftqueue.api;

import java.util.Optional;

/**
 * How much of the backlog a node has that is being added. It travels as the hint of a {@link Reason#BUSY}. The copy goes in rounds,
 * and each round counts from 0.
 *
 * @param doneBytes  bytes that the node has of this round
 * @param totalBytes bytes of this round; 0 before the first
 */
public record CopyProgress(long doneBytes, long totalBytes) implements RejectionDetail {

    /** Returns the line that {@link #ofHint} reads. */
    public String hint() {
        return RejectionHints.of(this);
    }

    /** Returns the progress that a hint reports; empty for any other hint. */
    public static Optional<CopyProgress> ofHint(String hint) {
        return RejectionHints.read(Reason.BUSY, hint).map(CopyProgress.class::cast);
    }
}
