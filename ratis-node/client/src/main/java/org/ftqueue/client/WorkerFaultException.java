package org.ftqueue.client;

/**
 * Thrown by a {@link WorkHandler} that cannot work for a reason of its own, such as a missing tool or a full disk. The item goes back
 * without using up a delivery.
 *
 * <p>The worker then tries other items. {@link Worker#ended} completes with this exception after three different items in a row, or
 * if no other item is ready and the handler has not worked yet. Below level 3 the first one ends the worker, and the delivery counts.
 */
public final class WorkerFaultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason what is wrong with the worker */
    public WorkerFaultException(String reason) {
        super(reason);
    }

    /** @param reason what is wrong with the worker */
    public WorkerFaultException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
