package org.ftqueue.ordering;

import org.ftqueue.api.Label;

/**
 * A queue that needs a chunk.
 *
 * @param onlyDone whether only done items are in the chunk, so that no queue will ever stall at it
 */
public record ChunkOwner(Label queue, boolean onlyDone) {
    /** Returns how an operator gives the chunk up. */
    public String remedy() {
        return onlyDone
                ? "delete its done items with 'ftq queue set --keep-done 0'"
                : "run 'ftq queue skip-lost' once the queue has stalled at it";
    }
}
