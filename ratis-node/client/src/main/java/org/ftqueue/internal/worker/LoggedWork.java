package org.ftqueue.internal.worker;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.internal.connection.ClientLog;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.wire.OneLine;

/** For a program that does not listen: what went wrong is in its log all the same. */
public final class LoggedWork implements WorkListener {
    private static final ClientLog LOG = new ClientLog("org.ftqueue.client.Worker");

    @Override
    public void failed(WorkItem item, Throwable why, Duration delay) {
        LOG.log(Level.WARNING, name(item) + " failed and is ready again in " + delay.toMillis() + " ms", why);
    }

    @Override
    public void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
        String where = deadLetters.map(label -> " in '" + label + "'").orElse("");
        LOG.log(
                Level.ERROR,
                name(item) + " failed and is now a dead letter" + where + GroupHoldText.afterDeath(item.groupHold()),
                why);
    }

    @Override
    public void returned(WorkItem item, Throwable why, Duration delay) {
        LOG.log(
                Level.WARNING,
                name(item) + " went back uncounted and is ready again in " + delay.toMillis() + " ms",
                why);
    }

    @Override
    public void blocked(WorkItem item, Throwable why) {
        LOG.log(levelOfWait(why), name(item) + " is done, but its results cannot be pushed yet: " + why.getMessage());
    }

    @Override
    public void checkpointBlocked(WorkItem item, String name, Throwable why) {
        LOG.log(
                levelOfWait(why),
                "checkpoint '" + OneLine.of(name) + "' of " + name(item) + " cannot be stored yet: "
                        + why.getMessage());
    }

    /** Space may come by itself, and a right does not. */
    private static Level levelOfWait(Throwable why) {
        return why instanceof RejectedException refusal && refusal.reason() == Reason.ACCESS_DENIED
                ? Level.ERROR
                : Level.WARNING;
    }

    @Override
    public void queueHeldBack(String why, boolean forSpace) {
        LOG.log(forSpace ? Level.WARNING : Level.ERROR, why);
    }

    @Override
    public void leftInQueue(String why) {
        LOG.log(Level.WARNING, why);
    }

    @Override
    public void deploymentBroken(String why, Throwable fault) {
        LOG.log(Level.ERROR, why, fault);
    }

    @Override
    public void stopped(WorkItem item) {
        LOG.log(Level.INFO, name(item) + " has stopped with its worker, and goes on from its checkpoints");
    }

    @Override
    public void cancelled(WorkItem item) {
        LOG.log(
                item.group().isPresent() ? Level.WARNING : Level.INFO,
                name(item) + item.run().cancellation());
    }

    @Override
    public void resultNotKept(WorkItem item, String why) {
        LOG.log(Level.WARNING, "the result of " + name(item) + " was not kept: " + why);
    }

    @Override
    public void lost(WorkItem item) {
        LOG.log(Level.WARNING, "the work on " + name(item) + " is discarded: its lease was lost");
    }

    @Override
    public void unsettled(WorkItem item) {
        LOG.log(Level.WARNING, name(item) + " may be delivered again: the cluster has not confirmed its settlement");
    }

    @Override
    public void overdue(WorkItem item) {
        LOG.log(Level.WARNING, "the handler of " + name(item) + " has timed out; its lease is no longer extended");
    }

    @Override
    public void disconnected(String why) {
        LOG.log(Level.WARNING, "no answer: " + why);
    }

    @Override
    public void stalled(String why) {
        LOG.log(Level.WARNING, why);
    }

    @Override
    public void connected() {
        LOG.log(Level.INFO, "connected again");
    }

    @Override
    public void workerFailed(RuntimeException why) {
        LOG.log(Level.ERROR, "the worker has ended, and takes no more items: " + why.getMessage(), why);
    }

    private static String name(WorkItem item) {
        return "item " + item.id()
                + (item.queue() instanceof QueueRef.ByLabel queue
                        ? " of queue '" + OneLine.of(queue.label().toString()) + "'"
                        : "");
    }

    /** Explains a rejection that has left the item in its queue. The cluster's reply does not name the cause. */
    static String notDeadLettered(WorkItem item) {
        return name(item) + " was rejected, but will run again: its dead-letter queue is full, cannot be created, or is"
                + " its own queue; make space there, or delete the item";
    }

    /** Returns how a suspect runs, as in "runs alone after 2 possible crashes". */
    static String company(int mostJobs, int crashes) {
        return (mostJobs == 1 ? "alone" : "among at most " + mostJobs + " jobs") + " after " + crashes
                + (crashes == 1 ? " possible crash" : " possible crashes");
    }

    static String stopsTakes(WorkItem item, String company, long waitMillis, long limitMillis) {
        return name(item) + " runs " + company + ": the process takes no other job while it waits up to "
                + waitMillis / 1_000 + " s for the running ones, and then until its end, its first checkpoint, or for "
                + limitMillis / 1_000 + " s";
    }

    static String startsBesideOthers(WorkItem item, int returns) {
        return name(item) + " has gone back " + returns + " times, and now starts beside the jobs that still run,"
                + " since they may be waiting for it";
    }

    static void outlastsCancellation(WorkItem item) {
        LOG.log(
                Level.WARNING,
                "the handler of " + name(item) + " ignores its cancellation, and keeps its slot until it returns;"
                        + " if it hangs, restart the process");
    }

    /** Logs a handler that ignores its timeout, and how many of all handlers do. */
    static void stuck(WorkItem item, int stuck, int parallel) {
        LOG.log(
                Level.ERROR,
                "the handler of " + name(item) + " ignores the interrupt at its timeout; " + stuck + " of " + parallel
                        + " handlers are stuck");
    }

    static String ignoresTimeout(WorkItem item) {
        return "the handler of " + name(item) + " ignores its timeout; restart the process to end its thread, and give"
                + " its blocking calls timeouts of their own";
    }

    /** Logs a failure after which the item may be retried or a dead letter. */
    public static void unheard(WorkItem item, Throwable why) {
        LOG.log(Level.WARNING, name(item) + " failed", why);
    }
}
