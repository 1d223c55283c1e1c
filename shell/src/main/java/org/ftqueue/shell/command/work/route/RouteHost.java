package org.ftqueue.shell.command.work.route;

import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.RemoteWork.AttemptFailure;

/** The command around a {@link RouteWorker}. Called on several threads at once. */
public interface RouteHost {
    /** Notes the start of a delivery. May block. */
    void begin(WorkItem item) throws InterruptedException;

    /** Adds the route's result to the item's acknowledgement. */
    void addResult(WorkItem item, byte[] result) throws AttemptFailure;

    /** Returns whether a job's pushes become members of its batch. */
    boolean pushesJoinTheBatch();

    /** Tells the operator. Must not block. */
    void remark(String line);
}
