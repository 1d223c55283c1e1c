package org.ftqueue.client;

import java.time.Duration;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.internal.worker.LoggedWork;

/**
 * Hears what becomes of the items of a {@link Worker}. Each ends with one of {@link #done}, {@link #failed}, {@link #dead},
 * {@link #returned}, {@link #stopped}, {@link #cancelled}, {@link #lost} and {@link #unsettled}.
 * No call follows the completion of {@link Worker#ended}. Called on a thread of the worker, one call at a time, so it may block; the work
 * goes on meanwhile. A failure whose method is not overridden is logged.
 */
public interface WorkListener {

    /** The item is acknowledged, and its results are pushed. */
    default void done(WorkItem item) {}

    /**
     * The item is acknowledged, but its {@link WorkItem#result} was not kept. Called before {@link #done}, for the first such item of a worker.
     *
     * @param why the cause and the remedy, in one line
     */
    default void resultNotKept(WorkItem item, String why) {
        new LoggedWork().resultNotKept(item, why);
    }

    /**
     * The item was given back.
     *
     * @param why   what the handler threw, or why the cluster refused its results
     * @param delay after which the item is ready again
     */
    default void failed(WorkItem item, Throwable why, Duration delay) {
        LoggedWork.unheard(item, why);
    }

    /**
     * The item failed for the last time, or was rejected, and is now a dead letter. By default this
     * logs an error, and calls {@link #failed}.
     *
     * @param deadLetters the queue in which it is now
     */
    default void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
        new LoggedWork().dead(item, why, deadLetters);
        failed(item, why, Duration.ZERO);
    }

    /**
     * The item went back without using up a delivery, because the worker is at fault, has lost a right, or stops, or because its
     * results exceed the limit of their queue. By default this calls {@link #failed}.
     *
     * @param delay after which the item is ready again
     */
    default void returned(WorkItem item, Throwable why, Duration delay) {
        failed(item, why, delay);
    }

    /**
     * The work is done, but the cluster has refused its results for more than a second: their queue is full, or a right is missing. The
     * worker keeps the lease, tries again, and runs other jobs meanwhile. In one delivery, it is called at most once for space, and once for each right.
     *
     * @param why the refusal
     */
    default void blocked(WorkItem item, Throwable why) {
        new LoggedWork().blocked(item, why);
    }

    /**
     * The cluster has refused a checkpoint or step for more than a second. The handler waits, and the worker keeps the lease and tries
     * again. In one such wait, it is called as often as {@link #blocked}.
     */
    default void checkpointBlocked(WorkItem item, String name, Throwable why) {
        new LoggedWork().checkpointBlocked(item, name, why);
    }

    /**
     * So many jobs of one queue wait that the worker takes no more from that queue.
     *
     * @param why the queue, the cause and the remedy, in one line
     * @param forSpace whether this is ordinary back pressure, which ends when the target has space
     */
    default void queueHeldBack(String why, boolean forSpace) {
        new LoggedWork().queueHeldBack(why, forSpace);
    }

    /**
     * Jobs stay in their queue against the worker's intent: a rejected job cannot become a dead letter, the cluster's level is too low, a
     * job that may have killed its worker runs alone, or a worker with {@link WorkOptions#untilEmpty} ends although jobs wait in a paused queue or group.
     *
     * @param why the cause and the remedy, in one line
     */
    default void leftInQueue(String why) {
        new LoggedWork().leftInQueue(why);
    }

    /**
     * The worker has finished no job, and has given jobs back three times for a fault of its own, such as a missing class. It goes on.
     * Called at most once. By default this logs an error.
     *
     * @param why the cause and the remedy, in one line
     * @param fault the last of these faults
     */
    default void deploymentBroken(String why, Throwable fault) {
        new LoggedWork().deploymentBroken(why, fault);
    }

    /** The worker stops, and has given the item back at a checkpoint or step. That uses up no delivery, and is no failure. */
    default void stopped(WorkItem item) {
        new LoggedWork().stopped(item);
    }

    /** The item was cancelled, and its handler interrupted. By default this calls {@link #lost}. */
    default void cancelled(WorkItem item) {
        lost(item);
    }

    /**
     * The work does not count: the item was delivered to another worker, deleted, purged or dead-lettered. No result of this handler
     * was pushed, except with its checkpoints.
     */
    default void lost(WorkItem item) {
        new LoggedWork().lost(item);
    }

    /**
     * The cluster has not confirmed the end of this delivery: the worker had to end first, or, after {@link #failed}, the item could not
     * be given back. It may be delivered again when its lease expires.
     */
    default void unsettled(WorkItem item) {
        new LoggedWork().unsettled(item);
    }

    /** The handler has run for {@link WorkOptions#limit}. It was interrupted; if it goes on, others may get the item. */
    default void overdue(WorkItem item) {
        new LoggedWork().overdue(item);
    }

    /**
     * Nothing can be taken or settled at the moment. The worker goes on trying.
     *
     * @param why in one line
     */
    default void disconnected(String why) {
        new LoggedWork().disconnected(why);
    }

    /** A queue has items that it cannot deliver, since their chunk is missing. The worker waits. Called once for a chunk. */
    default void stalled(String why) {
        new LoggedWork().stalled(why);
    }

    /** It works again. */
    default void connected() {}

    /** The worker has ended because it cannot go on. {@link Worker#ended} completes with the same cause after this call. */
    default void workerFailed(RuntimeException why) {
        new LoggedWork().workerFailed(why);
    }
}
