package org.ftqueue.api;

/**
 * The answer to one step of a purge or a move of a group. Each step is atomic and short, so other requests run in between.
 *
 * @param count how many items this step has deleted or moved
 * @param end   marks the end of the queue at the first step. The next step passes it on, so that later arrivals stay
 * @param more  whether another step is needed
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public record GroupStep(long count, long end, boolean more) {

    /** The {@code end} in the request for a first step. */
    public static final long FIRST = 0;

    /** Most items of one step. In a purge, a run of items on disk counts as one. Replicas must agree on it. */
    public static final int MAX_ITEMS = 250;

    static void requireEnd(long end) {
        if (end < 0) {
            throw new IllegalArgumentException(
                    "the end is 0, or comes from the answer to the previous step; not " + end);
        }
    }
}
