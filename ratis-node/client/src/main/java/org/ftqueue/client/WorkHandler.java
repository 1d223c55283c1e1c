package org.ftqueue.client;

/** Does the work of one item. */
@FunctionalInterface
public interface WorkHandler {

    /**
     * Returns when the work is done: the item is acknowledged then. If this throws, the item is given back, and comes again
     * after a delay. Called on a thread of the worker, so it may block; several threads at once if the worker is parallel. The
     * thread is interrupted when the work took too long, cannot count any more, or is to end at once. A handler that then
     * returns with the interrupt flag set is not acknowledged; one that has finished its work nevertheless clears the flag.
     *
     * @throws PermanentFailureException to make the item a dead letter now
     * @throws WorkerFaultException      to give the item back without using up a delivery; a {@link LinkageError} does so too,
     *                                   but never ends the worker
     */
    void handle(WorkItem item) throws Exception;
}
