package org.ftqueue.shell.recording;

/**
 * Counts of jobs: in one queue since it was created, or in all queues during some time.
 *
 * @param finished acknowledged jobs
 * @param redelivered attempts that ended with a release or an expired lease, after which the job is delivered again
 * @param unfinished ready, leased and delayed jobs at the end of that time, without dead letters
 */
public record JobCounts(long finished, long redelivered, long deadLettered, long unfinished) {
    /** No jobs. */
    public static final JobCounts NONE = new JobCounts(0, 0, 0, 0);

    /** Returns the counts of this time and a later one together. */
    public JobCounts then(JobCounts later) {
        return new JobCounts(
                finished + later.finished,
                redelivered + later.redelivered,
                deadLettered + later.deadLettered,
                later.unfinished);
    }
}
