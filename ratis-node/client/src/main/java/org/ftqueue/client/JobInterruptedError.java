package org.ftqueue.client;

/**
 * Ends a handler at a {@link WorkItem#checkpoint}, a {@link WorkItem#step} or a once: its worker stops, its timeout has passed, or its job is
 * cancelled or no longer leased to it. It is an {@link Error} so that {@code catch (Exception e)} lets it pass. A handler that catches it
 * is not acknowledged.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class JobInterruptedError extends Error {
    private static final long serialVersionUID = 1L;

    /** @hidden */
    public JobInterruptedError(String why) {
        super(why, null, false, false);
    }
}
