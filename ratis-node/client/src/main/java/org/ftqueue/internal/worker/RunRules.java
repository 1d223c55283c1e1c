package org.ftqueue.internal.worker;

import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.ftqueue.internal.queue.ExpiredLeases;

/**
 * Decides what becomes of a run. It is a pure function, and Python's {@code _rules.py} is the same. {@code run-rules.txt} has the cases of
 * both, and {@code workers.md} explains them.
 */
final class RunRules {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 3_200;
    private static final long WAIT_AT_A_STOP_MILLIS = 5_000;

    /** The jobs that would free the space may need the slot of the waiting handler. */
    private static final long CHECKPOINT_WAIT_MILLIS = 30_000;

    private static final long GROUP_WAIT_MILLIS = 1_500;

    /** A long job is expensive to repeat, so it waits at a full group for its run time divided by this. */
    private static final int RUN_TIME_DIVISOR = 10;

    /** No limit on deliveries ends the returns of a job that goes back uncounted, so its backoff is never shorter. */
    private static final long SHORTEST_UNCOUNTED_MILLIS = 1_000;

    /** One crash, such as a {@code kill -9}, is too common to suspect the jobs that it has hit. */
    static final int SUSPICIOUS_CRASHES = 2;

    private static final long FIRST_ALONE_MILLIS = 60_000;

    /** The jobs that still run may wait for the suspect. So it starts beside them after so many returns; each crash doubles that. */
    private static final long FIRST_MOST_RETURNS = 3;

    /** Without this bound, a healthy job could wait for days after a series of outages. */
    private static final long MOST_RETURNS = 12;

    /** Other jobs get so many times as long as a suspect has held them up. */
    private static final int OTHERS_SHARE = 4;

    private static final Doubling WAIT_TO_BE_ALONE = new Doubling(5_000, 40_000);
    private static final Doubling AFTER_A_WAIT = new Doubling(5_000, 600_000);
    private static final Doubling OVERSIZED = new Doubling(60_000, 86_400_000);

    /** Why a run needs a decision. */
    enum Cause {
        DONE,
        FAILED,
        TIMED_OUT,
        PERMANENT,
        /** The worker has cut the run short, or does not know what the cluster has stored. */
        INTERRUPTED,
        /** The deployment may be at fault, and not the job. */
        WORKER_FAULT,
        /** The pushes would not fit into their empty target. */
        OVERSIZED,
        /** The acknowledgement lacks space or a right. */
        BLOCKED,
        BLOCKED_CHECKPOINT,
        FULL_GROUP,
        /**
         * The job has not started, since its process would exceed its {@link #mostJobs}. Of its {@link Deliveries}, all counted
         * ones before this are crashes, and the uncounted ones are its returns for this cause.
         */
        NOT_ALONE
    }

    /** How far a worker is on its way out. It only moves forward. */
    enum Phase {
        WORKING,
        /** It takes no jobs, and lets its handlers finish. */
        STOPPING,
        /** It interrupts its handlers. */
        LEAVING
    }

    enum Action {
        ACKNOWLEDGE,
        /** Keep the lease, and try again after the delay. */
        WAIT,
        /** Without using up a delivery. */
        GIVE_BACK,
        COUNT,
        REJECT,
        /** Start the handler although other jobs run. No other suspect waits during the delay. */
        START
    }

    record Decision(Action action, long delayMillis) {}

    /**
     * The deliveries of a job, and their delays.
     *
     * @param counted includes this one
     * @param backoff gives the milliseconds after so many deliveries
     * @param askedMillis the delay that the handler has chosen
     * @param excused the verdict of {@link Excuses}
     */
    record Deliveries(
            int counted, int uncounted, IntToLongFunction backoff, OptionalLong askedMillis, boolean excused) {}

    /**
     * The wait of a refused request.
     *
     * @param runMillis the work that is repeated if the job goes back
     * @param futile whether a short wait is known not to help
     */
    record Wait(long waitedMillis, long runMillis, boolean futile) {}

    /** A redelivered job keeps its place. With delays that stay shorter than their runs, two jobs would take turns for ever. */
    private record Doubling(long firstMillis, long longestMillis) {
        long of(Deliveries job) {
            return Math.min(firstMillis << Math.min(job.uncounted, Integer.SIZE), longestMillis);
        }
    }

    private RunRules() {}

    static Decision decide(Cause cause, Phase worker, Deliveries job, Wait wait) {
        long askedMillis = job.askedMillis.orElse(0);
        // What fails while the worker stops may have failed because of that: a signal reached it, or what it uses was
        // closed.
        boolean stops = worker != Phase.WORKING;
        Decision forAnotherWorker = new Decision(Action.GIVE_BACK, askedMillis);
        return switch (cause) {
            case DONE -> new Decision(Action.ACKNOWLEDGE, 0);
            case PERMANENT -> new Decision(Action.REJECT, 0);
            case TIMED_OUT -> count(job);
            case INTERRUPTED -> forAnotherWorker;
            case FAILED -> stops ? forAnotherWorker : count(job);
            case WORKER_FAULT -> stops ? forAnotherWorker : countUnlessExcused(job, askedMillis);
            case OVERSIZED -> stops ? forAnotherWorker : countUnlessExcused(job, OVERSIZED.of(job));
            case BLOCKED -> waitAtMost(Long.MAX_VALUE, worker, job, wait);
            case BLOCKED_CHECKPOINT ->
                waitAtMost(limit(CHECKPOINT_WAIT_MILLIS, wait.runMillis, wait), worker, job, wait);
            case FULL_GROUP ->
                waitAtMost(limit(GROUP_WAIT_MILLIS, wait.runMillis / RUN_TIME_DIVISOR, wait), worker, job, wait);
            case NOT_ALONE -> stops ? forAnotherWorker : waitToBeAlone(job, wait);
        };
    }

    /** Returns how many jobs may run in a process with so many slots while this job runs, itself included; 0 if it sets no limit. */
    static int mostJobs(int slots, ExpiredLeases expired) {
        if (expired.count() > 0 && expired.lastAttempt()) {
            return 1;
        }
        return expired.count() < SUSPICIOUS_CRASHES
                ? 0
                : Math.max(1, slots >> Math.min(expired.count() - 1, Integer.SIZE - 1));
    }

    /** Returns how long a run keeps up its {@link #mostJobs} at most, after so many possible crashes of its process. */
    static long limitMillis(int crashes) {
        return FIRST_ALONE_MILLIS << doublings(crashes);
    }

    private static int doublings(int crashes) {
        return Math.max(0, Math.min(crashes - SUSPICIOUS_CRASHES, Short.SIZE));
    }

    private static Decision waitToBeAlone(Deliveries job, Wait wait) {
        long limitMillis = WAIT_TO_BE_ALONE.of(job);
        if (!wait.futile && wait.waitedMillis < limitMillis) {
            return new Decision(Action.WAIT, limitMillis - wait.waitedMillis);
        }
        return new Decision(
                job.uncounted < Math.min(FIRST_MOST_RETURNS << doublings(job.counted - 1), MOST_RETURNS)
                        ? Action.GIVE_BACK
                        : Action.START,
                Math.max(FIRST_ALONE_MILLIS, OTHERS_SHARE * limitMillis));
    }

    /**
     * Defers the decision on a failed run whose work may go on in another process for so many milliseconds. Never changes whether the
     * delivery counts. Python's workers have no such runs.
     */
    static Decision whileItMayRun(Decision verdict, Phase worker, long millis) {
        return millis > 0 && worker == Phase.WORKING
                ? new Decision(Action.WAIT, millis)
                : new Decision(verdict.action, Math.max(verdict.delayMillis, millis));
    }

    private static Decision count(Deliveries job) {
        return new Decision(Action.COUNT, job.askedMillis.orElseGet(() -> job.backoff.applyAsLong(job.counted)));
    }

    private static Decision countUnlessExcused(Deliveries job, long shortestMillis) {
        return job.excused
                ? postpone(job, shortestMillis)
                : new Decision(Action.COUNT, Math.max(job.backoff.applyAsLong(job.counted), shortestMillis));
    }

    private static Decision postpone(Deliveries job, long shortestMillis) {
        long backoffMillis = Math.max(job.backoff.applyAsLong(job.counted + job.uncounted), SHORTEST_UNCOUNTED_MILLIS);
        return new Decision(Action.GIVE_BACK, Math.max(backoffMillis, shortestMillis));
    }

    private static long limit(long shortMillis, long byRunTimeMillis, Wait wait) {
        if (byRunTimeMillis > shortMillis) {
            return byRunTimeMillis;
        }
        return wait.futile ? 0 : shortMillis;
    }

    private static Decision waitAtMost(long limitMillis, Phase worker, Deliveries job, Wait wait) {
        if (wait.waitedMillis >= limitMillis) {
            return postpone(job, AFTER_A_WAIT.of(job));
        } else if (worker == Phase.LEAVING
                || (worker == Phase.STOPPING && wait.waitedMillis >= WAIT_AT_A_STOP_MILLIS)) {
            return new Decision(Action.GIVE_BACK, 0);
        }
        return new Decision(Action.WAIT, Math.min(wait.waitedMillis + FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS));
    }
}
