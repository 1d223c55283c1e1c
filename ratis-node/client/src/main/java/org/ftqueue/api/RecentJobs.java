package org.ftqueue.api;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * The jobs of one queue in the last 5 to 10 minutes, as the answering node has measured them. Only deliveries under a lease count.
 *
 * @param waitTime       from the moment an item was ready until its delivery
 * @param drainPerSecond how fast the queue has shrunk since it was largest in that time, in items
 * @param tasks          the busiest first; empty in a listing of queues, and if no job was a task
 * @param workers        those that ended an attempt in the last minute, the busiest first; empty in a listing of queues
 */
public record RecentJobs(
        Percentiles waitTime, Attempts attempts, double drainPerSecond, List<Task> tasks, List<Worker> workers) {

    /** Of a queue without recent jobs. */
    public static final RecentJobs NONE = new RecentJobs(Percentiles.NONE, Attempts.NONE, 0, List.of(), List.of());

    public RecentJobs {
        tasks = List.copyOf(tasks);
        workers = List.copyOf(workers);
    }

    /**
     * A summary of durations. Each percentile is within 7 % of the true one.
     *
     * @param count how many durations were measured; if it is 0, so are the others
     */
    public record Percentiles(long count, long p50Millis, long p95Millis, long p99Millis, long maxMillis) {
        public static final Percentiles NONE = new Percentiles(0, 0, 0, 0, 0);

        /** Returns one of its figures; empty if nothing was measured. */
        public OptionalLong known(ToLongFunction<Percentiles> figure) {
            return count == 0 ? OptionalLong.empty() : OptionalLong.of(figure.applyAsLong(this));
        }
    }

    /**
     * Attempts that have ended.
     *
     * @param failed    as in {@link QueueOutcomes}
     * @param perSecond the mean rate of acknowledged and failed ones together
     * @param runTime   from the delivery until the worker settled the item; an expired lease has no run time
     */
    public record Attempts(long acknowledged, long failed, double perSecond, Percentiles runTime) {
        public static final Attempts NONE = new Attempts(0, 0, 0, Percentiles.NONE);

        /** Returns how many have ended, in either way. */
        public long count() {
            return acknowledged + failed;
        }
    }

    /**
     * The attempts of one task.
     *
     * @param name empty for all other jobs: those that are no tasks, and those beyond the limit on names
     */
    public record Task(String name, Attempts attempts) {}

    /**
     * The attempts of one worker, whose identity and name are as in {@link QueuedItem.Holder}.
     *
     * @param idleMillis time since it last ended an attempt
     */
    public record Worker(String identity, String name, long idleMillis, Attempts attempts) {}
}
