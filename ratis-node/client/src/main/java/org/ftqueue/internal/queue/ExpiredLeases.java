package org.ftqueue.internal.queue;

/**
 * The earlier attempts of a job that have ended by an expired lease. In each, the job may have killed its worker.
 *
 * @param count the cluster counts up to 15
 * @param lastAttempt whether the job becomes a dead letter if the present lease expires too
 */
public record ExpiredLeases(int count, boolean lastAttempt) {
    /** For a job without any, whichever attempt it is in. */
    public static final ExpiredLeases NONE = new ExpiredLeases(0, false);

    /** Returns {@link #NONE} for the count 0. */
    public static ExpiredLeases of(int count, boolean lastAttempt) {
        return count == 0 ? NONE : new ExpiredLeases(count, lastAttempt);
    }
}
