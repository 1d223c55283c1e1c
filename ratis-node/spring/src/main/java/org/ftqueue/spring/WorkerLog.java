package org.ftqueue.spring;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.wire.OneLine;
import org.ftqueue.internal.worker.JobRun;

/**
 * Writes a worker's events to the application's log. The client's own lines pass through the JDK's logging, which ends at SIGTERM.
 *
 * @param worker names the method and its queue
 * @param countReturn is called for each job that goes back uncounted
 * @param ended hears why the worker cannot go on
 */
record WorkerLog(String worker, JobScopes scopes, Runnable countReturn, Consumer<RuntimeException> ended)
        implements WorkListener {
    private static final Log LOG = LogFactory.getLog(Worker.class);

    @Override
    public void failed(WorkItem item, Throwable why, Duration delay) {
        scopes.logLast(
                item, () -> LOG.warn(about(item) + " failed and is ready again in " + delay.toMillis() + " ms", why));
    }

    @Override
    public void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
        String where = deadLetters.map(label -> " in '" + label + "'").orElse("");
        scopes.logLast(
                item,
                () -> LOG.error(
                        about(item) + " is now a dead letter" + where + GroupHoldText.afterDeath(item.groupHold()),
                        why));
    }

    @Override
    public void returned(WorkItem item, Throwable why, Duration delay) {
        countReturn.run();
        scopes.logLast(
                item,
                () -> LOG.warn(
                        about(item) + " went back uncounted and is ready again in " + delay.toMillis() + " ms", why));
    }

    @Override
    public void resultNotKept(WorkItem item, String why) {
        scopes.logLast(item, () -> LOG.warn(about(item) + " is done, but its result was not kept: " + why));
    }

    @Override
    public void blocked(WorkItem item, Throwable why) {
        waits(item, " is done, but its results cannot be pushed yet: ", why);
    }

    @Override
    public void checkpointBlocked(WorkItem item, String name, Throwable why) {
        waits(item, " waits, since checkpoint '" + OneLine.of(name) + "' cannot be stored yet: ", why);
    }

    private void waits(WorkItem item, String what, Throwable why) {
        String line = about(item) + what + why.getMessage();
        boolean lacksRight = why instanceof RejectedException refusal && refusal.reason() == Reason.ACCESS_DENIED;
        scopes.log(item, lacksRight ? () -> LOG.error(line) : () -> LOG.warn(line));
    }

    @Override
    public void queueHeldBack(String why, boolean forSpace) {
        if (forSpace) {
            LOG.warn(worker + ": " + why);
        } else {
            LOG.error(worker + ": " + why);
        }
    }

    @Override
    public void leftInQueue(String why) {
        LOG.warn(worker + ": " + why);
    }

    @Override
    public void stopped(WorkItem item) {
        scopes.logLast(
                item, () -> LOG.info(about(item) + " has stopped with its worker, and goes on from its checkpoints"));
    }

    @Override
    public void cancelled(WorkItem item) {
        String line = about(item) + JobRun.of(item).cancellation();
        scopes.logLast(item, item.group().isPresent() ? () -> LOG.warn(line) : () -> LOG.info(line));
    }

    @Override
    public void lost(WorkItem item) {
        scopes.logLast(item, () -> LOG.warn(about(item) + " has lost its lease, so its results are discarded"));
    }

    @Override
    public void unsettled(WorkItem item) {
        scopes.logLast(
                item,
                () -> LOG.warn(about(item) + " may be delivered again: the cluster has not confirmed its settlement"));
    }

    @Override
    public void overdue(WorkItem item) {
        scopes.log(item, () -> LOG.warn(about(item) + " has timed out; its lease is no longer extended"));
    }

    @Override
    public void disconnected(String why) {
        LOG.warn(worker + ": no answer: " + why);
    }

    @Override
    public void stalled(String why) {
        LOG.warn(worker + ": " + why);
    }

    @Override
    public void connected() {
        LOG.info(worker + ": connected again");
    }

    @Override
    public void workerFailed(RuntimeException why) {
        ended.accept(why);
    }

    private String about(WorkItem item) {
        return worker + ": item " + item.id();
    }
}
