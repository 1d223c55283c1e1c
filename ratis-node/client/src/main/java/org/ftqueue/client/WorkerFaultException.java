package org.ftqueue.client;

import org.ftqueue.internal.worker.RemoteWork;

/**
 * Thrown by a {@link WorkHandler} that cannot work for a reason of its own, such as a missing tool or a full disk. The item goes back
 * without using up a delivery. If it fails so again although other jobs succeed on the worker, that counts.
 *
 * <p>The worker then tries other items. {@link Worker#ended} completes with this exception after three different items in a row, or
 * if no other item is ready and the handler has not worked yet.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class WorkerFaultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private RemoteWork.Blame blame = RemoteWork.Blame.UNCLEAR;

    /** @param reason what is wrong with the worker */
    public WorkerFaultException(String reason) {
        super(reason);
    }

    /** @param reason what is wrong with the worker */
    public WorkerFaultException(String reason, Throwable cause) {
        super(reason, cause);
    }

    /**
     * Marks a fault that comes and goes, so that the success of other jobs does not prove that the item is its cause. It counts only
     * after ten uncounted deliveries of the item.
     *
     * @return this exception
     */
    public WorkerFaultException intermittent() {
        blame = RemoteWork.Blame.APPLICATION;
        return this;
    }

    /**
     * Marks a fault that no item can cause, so that it never uses up a delivery. For FTQueue's own libraries, not for applications.
     *
     * @return this exception
     */
    public WorkerFaultException neverCounted() {
        blame = RemoteWork.Blame.NOBODY;
        return this;
    }

    /**
     * Returns who has caused the fault.
     *
     * @hidden
     */
    public RemoteWork.Blame blame() {
        return blame;
    }
}
