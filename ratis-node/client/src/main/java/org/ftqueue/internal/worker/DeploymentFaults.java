package org.ftqueue.internal.worker;

/**
 * Decides when a worker reports that its deployment is broken. Such a worker makes no dead letters, so no other error would reach an error
 * tracker. Python's {@code _deployment.py} has the same rule. Confined to the client's thread.
 */
final class DeploymentFaults {
    private static final int REPORTED_RETURNS = 3;

    static final String REPORT = "the worker has finished no job, and has given jobs back " + REPORTED_RETURNS
            + " times for a fault that may be its own; check its deployment";

    private long returns;
    private boolean finished;

    /** Notes that the cluster has accepted the acknowledgement of a job. */
    void jobFinished() {
        finished = true;
    }

    /** Notes that a job goes back uncounted for a fault of the worker. Returns true at most once, when the report is due. */
    boolean jobReturned() {
        return !finished && ++returns == REPORTED_RETURNS;
    }
}
