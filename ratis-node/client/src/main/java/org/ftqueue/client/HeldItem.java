package org.ftqueue.client;

import static org.ftqueue.client.Answers.isRefused;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.env.EventThread;
import org.ftqueue.wire.queue.JobOps;

/** An item from when a worker got it until it is known what became of it. Confined to the client's thread. */
final class HeldItem {
    /** A lease is extended so many times within its length, so that a failed attempt or two end none. */
    private static final int EXTENSIONS = 3;

    private static final JobInterruptedError STOP = new JobInterruptedError("the worker stops");

    /** No limit on deliveries ends the returns of an item that goes back uncounted, so its delay is never shorter. */
    private static final Duration SHORTEST_UNCOUNTED_DELAY = Duration.ofSeconds(1);

    /** Oversized results fail in the same way until somebody acts, so the delay doubles from the first to the longest. */
    private static final Duration FIRST_OVERSIZED_DELAY = Duration.ofMinutes(1);

    private static final Duration LONGEST_OVERSIZED_DELAY = Duration.ofDays(1);

    /** So long after its timeout, a handler is no longer expected to end. */
    private static final long STUCK_MILLIS = 60_000;

    private enum State {
        /** The handler decides. */
        RUNNING,
        /** The run has ended at a checkpoint. The give-back waits for the handler, so that the next delivery does not run beside it. */
        ENDING,
        /** An acknowledgement or a give-back is in flight. */
        SETTLING,
        /** The work is done, and its results wait for their next attempt. */
        BLOCKED,
        /** {@link WorkerFaults} has it. */
        SUSPECT,
        /** The listener knows its end. The handler may still run. */
        TOLD
    }

    private final WorkLoop loop;
    private final EventThread thread;
    private final WorkItem item;

    /** The number of the take that delivered it. */
    private final long take;

    /** The {@link Session#cluster} that gave the lease. */
    private final int cluster;

    private final HandlerCall call;
    private final ItemSaves saves;
    private State state = State.RUNNING;
    private EventThread.Timer extension = () -> {};

    /** The limit of the handler, or the next attempt at its results or its checkpoint. */
    private EventThread.Timer timer = () -> {};

    private boolean handled;
    private boolean overdue;
    private boolean cancelled;
    private boolean done;
    private boolean resultRefused;

    /** Why the lease cannot be extended: the worker has lost its right. */
    private Optional<RuntimeException> denied = Optional.empty();

    /** Why the item is blocked or a suspect. */
    private Optional<RuntimeException> obstacle = Optional.empty();

    /** The give-back of an {@link State#ENDING} run. */
    private Runnable pendingGiveBack = () -> {};

    /** When the handler began, or stored its last checkpoint. */
    private long startedNanos;

    private long runMillis;
    private RefusalPauses pauses = new RefusalPauses();

    HeldItem(WorkLoop loop, EventThread thread, WorkItem item, long take) {
        this.loop = loop;
        this.thread = thread;
        this.item = item;
        this.take = take;
        this.cluster = loop.client().dispatcher().session().cluster();
        this.call = new HandlerCall(loop.handler(), item);
        this.saves = new ItemSaves(loop, this, cluster);
    }

    WorkItem item() {
        return item;
    }

    void start(Executor handlers) {
        if (loop.options().sameGroup()) {
            item.passGroupOn();
        }
        item.run().steps().heldBy(saves);
        extendLater();
        restartTimeout();
        call.ended().whenCompleteAsync(this::handled, thread);
        handlers.execute(call);
    }

    // ---- the lease

    private void extendLater() {
        extension = thread.schedule(loop.options().lease().toMillis() / EXTENSIONS, this::extend);
    }

    private void extend() {
        long millis = loop.options().lease().toMillis();
        loop.client().submit(new Extend(lease(), millis), cluster).thenAcceptAsync(this::extended, thread);
        extension.cancel();
        extendLater();
    }

    private void extended(Answer answer) {
        if (isRefused(answer.outcome(), Reason.LEASE_LOST)) {
            leaseLost(answer.outcome());
        } else if (isRefused(answer.outcome(), Reason.ACCESS_DENIED) && denied.isEmpty()) {
            denied = Optional.of(Answers.failure(answer));
            loop.fail(denied.get());
            hurry();
            thread.schedule(WorkLoop.GRACE_MILLIS, this::takeBack);
        }
    }

    /** Ends a run whose extension, checkpoint or progress has got this refusal. */
    void leaseLost(Outcome refusal) {
        if (state == State.RUNNING) {
            cancelled = Answers.isCancelled(refusal);
            tell(cancelled ? listener -> listener.cancelled(item) : listener -> listener.lost(item));
            call.interrupt();
            if (saves.isWaiting()) {
                restartTimeout();
            }
            saves.end(new JobInterruptedError(cancelled ? "the job was cancelled" : "the job's lease was lost"));
        }
    }

    // ---- while the handler runs

    /** Also for a handler that outlasts its run, so that it is reported if it is stuck. */
    void restartTimeout() {
        timer.cancel();
        startedNanos = loop.client().dispatcher().nowNanos();
        timer = thread.schedule(loop.options().limit().toMillis(), this::takesTooLong);
    }

    void restartTimeoutUnlessOverdue() {
        if (!overdue) {
            restartTimeout();
        }
    }

    /** Suspends the timeout for a checkpoint. If that has passed, ends the run and returns false. */
    boolean beginSave() {
        if (overdue) {
            failed(new JobInterruptedError("the handler was interrupted"));
        } else {
            beginWait();
        }
        return !overdue;
    }

    private void beginWait() {
        timer.cancel();
        runMillis = TimeUnit.NANOSECONDS.toMillis(loop.client().dispatcher().nowNanos() - startedNanos);
        pauses = new RefusalPauses();
    }

    /** Ends the run at a checkpoint or step. */
    void handOver() {
        if (overdue || denied.isPresent()) {
            failed(STOP);
        } else {
            returnUncounted(STOP);
        }
    }

    /** The lease is kept for a moment, so that the next delivery does not run beside a handler that is ending. */
    private void takesTooLong() {
        overdue = true;
        timer = thread.schedule(WorkLoop.GRACE_MILLIS, () -> {
            extension.cancel();
            timer = thread.schedule(STUCK_MILLIS - WorkLoop.GRACE_MILLIS, () -> loop.stuck(this));
        });
        if (state == State.RUNNING) {
            loop.tell(listener -> listener.overdue(item));
        }
        call.interrupt();
    }

    /** The handler is to end now, and results are to wait no longer. */
    void hurry() {
        call.interrupt();
        if (state == State.BLOCKED) {
            returnUncounted(obstacle.orElseThrow());
        } else if (saves.isWaiting()) {
            handOver();
        }
    }

    /** Settles the item if its handler is what ends the JVM. As an ordinary stop, that would repeat the job without limit. */
    void failIfExiting() {
        if (!handled && call.isExiting()) {
            leaveHandler();
            if (state == State.RUNNING) {
                postponeOrCount(new WorkerFaultException("the handler called System.exit"));
            }
            loop.handled(this, state == State.TOLD);
        }
    }

    /** Gives the item back without its handler, which does not end. */
    void takeBack() {
        if (!handled) {
            leaveHandler();
            if (state == State.RUNNING) {
                returnUncounted(
                        denied.isPresent() ? denied.get() : new InterruptedException("its handler did not finish"));
            }
            loop.handled(this, state == State.TOLD);
        }
    }

    private void handled(QueueCommand acknowledgement, Throwable thrown) {
        if (handled) {
            return;
        }
        leaveHandler();
        extension.cancel();
        if (state == State.RUNNING && thrown == null) {
            beginWait();
            state = State.SETTLING;
            loop.acknowledge(acknowledgement, cluster, outcome -> acknowledged(acknowledgement, outcome));
        } else if (state == State.RUNNING) {
            failed(thrown);
        }
        loop.handled(this, state == State.TOLD);
    }

    private void leaveHandler() {
        handled = true;
        timer.cancel();
        saves.end();
        if (state == State.ENDING) {
            pendingGiveBack.run();
        } else if (state == State.TOLD) {
            pushWithoutLease();
        }
    }

    private void pushWithoutLease() {
        CompletableFuture<Void> sent = saves.pushCommitted(cancelled ? LastPushes.Job.CANCELLED : LastPushes.Job.LEFT);
        if (!sent.isDone()) {
            loop.endAfter(sent);
        }
    }

    // ---- after a failure

    /** What fails while the worker stops may have failed because of that: a signal reached it, or what it uses was closed. */
    void failed(Throwable thrown) {
        if (denied.isPresent()) {
            returnUncounted(denied.get());
        } else if (thrown instanceof RemoteWork.AttemptFailure remote) {
            failedRemotely(remote);
        } else if (thrown instanceof WorkerFaultException fault) {
            suspect(fault);
        } else if (thrown instanceof LinkageError) {
            postponeOrCount(thrown);
        } else if (thrown instanceof PermanentFailureException) {
            count(How.REJECT, thrown);
        } else if (loop.isStopped() && !overdue) {
            returnUncounted(thrown);
        } else {
            count(How.RELEASE, thrown);
        }
    }

    private void failedRemotely(RemoteWork.AttemptFailure why) {
        Duration shortest = why.delay
                .filter(delay -> delay.compareTo(SHORTEST_UNCOUNTED_DELAY) > 0)
                .orElse(SHORTEST_UNCOUNTED_DELAY);
        if (why.mayStillRun && !overdue) {
            leaveLeased();
        } else if (loop.isStopped() && !overdue) {
            long delayMillis = why.delay.orElse(Duration.ZERO).toMillis();
            giveBack(new GiveBack(lease(), How.UNCOUNTED, delayMillis, ""), why);
        } else if (why.blame == RemoteWork.Blame.JOB) {
            Duration delay = why.delay.orElseGet(() -> loop.delayAfter(item.deliveries()));
            giveBack(new GiveBack(lease(), How.RELEASE, delay.toMillis(), FailureText.of(why)), why);
        } else if (why.blame == RemoteWork.Blame.NOBODY
                || (why.blame == RemoteWork.Blame.APPLICATION && loop.excuses().hasExcusesLeft(item))) {
            postpone(why, shortest);
        } else {
            postponeOrCount(why, shortest);
        }
    }

    /** Lets the lease expire at the handler's timeout, so that no delivery runs beside work that cannot be interrupted. */
    private void leaveLeased() {
        state = State.SETTLING;
        long leftMillis = loop.options()
                .limit()
                .minusNanos(loop.client().dispatcher().nowNanos() - startedNanos)
                .toMillis();
        loop.requests()
                .send(new Extend(lease(), Math.max(1, Math.min(leftMillis, Lease.MAX_MILLIS))), cluster)
                .thenAccept(outcome -> tell(listener -> listener.unsettled(item)))
                .exceptionally(loop::broken);
    }

    private void count(How how, Throwable why) {
        count(how, why, Duration.ZERO);
        loop.worked();
    }

    private void count(How how, Throwable why, Duration shortest) {
        String timeout = overdue ? "timeout after " + loop.options().limit().toMillis() + " ms: " : "";
        long delayMillis = Math.max(loop.delayAfter(item.deliveries()).toMillis(), shortest.toMillis());
        giveBack(new GiveBack(lease(), how, delayMillis, FailureText.of(timeout, why)), why);
    }

    void returnUncounted(Throwable why) {
        giveBack(WorkRequests.untouched(lease()), why);
    }

    private void suspect(WorkerFaultException fault) {
        if (loop.isStopped()) {
            returnUncounted(fault);
            return;
        }
        Excuses excuses = loop.excuses();
        if (!(fault.isIntermittent() ? excuses.hasExcusesLeft(item) : excuses.excuse(item, loop.newestTake()))) {
            count(How.RELEASE, fault, Duration.ZERO);
            return;
        }
        state = State.SUSPECT;
        obstacle = Optional.of(fault);
        extend();
        loop.suspect(this, fault);
    }

    /** Gives a suspect back uncounted, with the fault as its failure. */
    void returnSuspect(boolean delayed) {
        RuntimeException fault = obstacle.orElseThrow();
        if (delayed) {
            postpone(fault, SHORTEST_UNCOUNTED_DELAY);
        } else {
            giveBack(new GiveBack(lease(), How.UNCOUNTED, 0, FailureText.of(fault)), fault);
        }
    }

    /** Gives the item back with a backoff. The worker goes on, since other items may not meet this fault. */
    void postponeOrCount(Throwable why) {
        postponeOrCount(why, SHORTEST_UNCOUNTED_DELAY);
    }

    private void postponeOrCount(Throwable why, Duration shortest) {
        if (loop.excuses().excuse(item, loop.newestTake())) {
            postpone(why, shortest);
        } else {
            count(How.RELEASE, why, shortest);
        }
    }

    private void postpone(Throwable why, Duration shortest) {
        long delayMillis =
                Math.max(loop.delayAfter(lease().delivery() - item.handovers()).toMillis(), shortest.toMillis());
        giveBack(new GiveBack(lease(), How.UNCOUNTED, delayMillis, FailureText.of(why)), why);
    }

    private void giveBack(GiveBack back, Throwable why) {
        timer.cancel();
        if (handled) {
            sendGiveBack(back, why);
            return;
        }
        state = State.ENDING;
        pendingGiveBack = () -> sendGiveBack(back, why);
        timer = thread.schedule(WorkLoop.GRACE_MILLIS, () -> {
            call.interrupt();
            pendingGiveBack.run();
            restartTimeout();
        });
        saves.end(why);
    }

    private void sendGiveBack(GiveBack back, Throwable why) {
        state = State.SETTLING;
        extension.cancel();
        saves.progress().flush();
        boolean stopped = why.equals(STOP);
        boolean handsOver =
                saves.hasAdvanced() && (stopped || loop.isStopped()) && back.equals(WorkRequests.untouched(lease()));
        saves.pushCommitted(LastPushes.Job.HELD)
                .thenCompose(sent -> handsOver
                        ? loop.requests().handOver(item, cluster)
                        : loop.requests().giveBack(back, cluster))
                .thenAccept(returned -> returned.how()
                        .ifPresentOrElse(
                                how -> tell(listener -> {
                                    switch (how) {
                                        case RELEASE -> listener.failed(item, why, returned.delay());
                                        case UNCOUNTED -> {
                                            if (stopped) {
                                                listener.stopped(item);
                                            } else {
                                                listener.returned(item, why, returned.delay());
                                            }
                                        }
                                        case REJECT -> listener.dead(item, why, returned.deadLetters());
                                    }
                                    if (returned.refused()) {
                                        listener.unsettled(item);
                                    }
                                }),
                                () -> tooLate(why, returned.cancelled())))
                .exceptionally(loop::broken);
    }

    // ---- after a success

    private void acknowledged(QueueCommand acknowledgement, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            if (resultRefused) {
                loop.resultNotKept(item, KeptResults.BELOW_LEVEL);
            } else if (KeptResults.wasDropped(acknowledgement, applied.reply())) {
                loop.resultNotKept(item, KeptResults.DROPPED);
            }
            loop.excuses().succeeded(item, take);
            loop.fullGroups().succeeded(item.group());
            loop.worked();
            done = true;
            tell(listener -> listener.done(item));
        } else {
            refused(acknowledgement, outcome);
        }
    }

    /** Handles any outcome of an acknowledgement or a checkpoint but its success. */
    void refused(QueueCommand request, Outcome outcome) {
        RuntimeException why = FailureText.withoutFrames(Answers.failure(new Answer(Optional.empty(), outcome)));
        if (!(outcome instanceof Outcome.Rejected refusal)) {
            returnUncounted(why);
            return;
        }
        switch (refusal.reason()) {
            case LEASE_LOST ->
                tooLate(
                        new TimeoutException("its handler returned after the lease had expired"),
                        Answers.isCancelled(refusal));
            case LIMIT_EXCEEDED -> {
                if (OversizedResults.neverFit(request, refusal)) {
                    postponeOrCount(why, oversizedDelay());
                } else {
                    blockOrPostpone(request, refusal, why);
                }
            }
            case NO_SPACE, ACCESS_DENIED -> blockOrPostpone(request, refusal, why);
            case TOO_LARGE, NO_SUCH_BATCH, BATCH_CLOSED, BATCH_CONFLICT -> count(How.RELEASE, why);
            case NOT_YET, MALFORMED ->
                KeptResults.withoutResult(request)
                        .ifPresentOrElse(this::acknowledgeWithoutResult, () -> postponeOrCount(why));
            default -> postponeOrCount(why);
        }
    }

    /** A redelivered item keeps its place. With delays that are shorter than their runs, two items would take turns for ever. */
    private Duration oversizedDelay() {
        Duration doubled = FIRST_OVERSIZED_DELAY.multipliedBy(1L << Math.min(item.uncountedDeliveries(), Integer.SIZE));
        return doubled.compareTo(LONGEST_OVERSIZED_DELAY) < 0 ? doubled : LONGEST_OVERSIZED_DELAY;
    }

    private void blockOrPostpone(QueueCommand request, Outcome.Rejected refusal, RuntimeException why) {
        // In the test kit, nothing can free space while a handler waits.
        boolean cannotWait = !handled
                && (pauses.endTheWaitOfAHandler(runMillis)
                        || item.run().testKit().isPresent());
        if (cannotWait || loop.fullGroups().endsTheWait(item.group(), refusal, pauses.totalMillis(), runMillis)) {
            postpone(why, FullGroups.delayOf(item));
        } else {
            block(request, why);
        }
    }

    /** Keeps the lease and the results, so that the work is not done twice. A worker that stops waits only a moment longer. */
    private void block(QueueCommand request, RuntimeException why) {
        if (denied.isPresent() || loop.isLeaving() || pauses.holdUpTheStop()) {
            returnUncounted(denied.orElse(why));
            return;
        }
        boolean first = pauses.totalMillis() == 0;
        long pauseMillis = pauses.next(loop.isStopped());
        if (pauses.isTimeToTell()) {
            String name = saves.name();
            loop.tell(
                    handled
                            ? listener -> listener.blocked(item, why)
                            : listener -> listener.checkpointBlocked(item, name, why));
        }
        if (!handled) {
            timer = thread.schedule(pauseMillis, () -> saves.send(request));
            return;
        }
        if (first) {
            loop.blocked(this);
            extend();
        }
        state = State.BLOCKED;
        obstacle = Optional.of(why);
        timer = thread.schedule(pauseMillis, () -> {
            state = State.SETTLING;
            acknowledgeAgain(request);
        });
    }

    /** The work is done, and a cluster below level 4 would refuse its result in every delivery. */
    private void acknowledgeWithoutResult(QueueCommand plain) {
        resultRefused = true;
        acknowledgeAgain(plain);
    }

    private void acknowledgeAgain(QueueCommand acknowledgement) {
        loop.requests().send(acknowledgement, cluster).thenAccept(outcome -> acknowledged(acknowledgement, outcome));
    }

    /** The cluster makes the dead letter itself if a handler outlasts its timeout and then its last lease. */
    private void tooLate(Throwable why, boolean wasCancelled) {
        cancelled = wasCancelled;
        if (cancelled) {
            tell(listener -> listener.cancelled(item));
            return;
        }
        if (!overdue) {
            tell(listener -> listener.lost(item));
            return;
        }
        loop.client()
                .read(new QueueCommand.Query.Status(item.queue(), item.id()))
                .thenApply(answer -> deadLettersOfThisDelivery(answer.outcome()))
                .thenAcceptAsync(
                        queue -> tell(
                                queue.isPresent()
                                        ? listener -> listener.dead(item, why, queue)
                                        : listener -> listener.lost(item)),
                        thread)
                .exceptionally(loop::broken);
    }

    private Optional<Label> deadLettersOfThisDelivery(Outcome status) {
        return status instanceof Outcome.Applied applied
                ? Optional.of(JobOps.STATUS.decodeReply(applied.reply()))
                        .filter(stored -> stored.state() == ItemState.DEAD
                                && !stored.cancelled()
                                && stored.deliveries() == item.deliveries())
                        .map(QueuedItem::queue)
                : Optional.empty();
    }

    private void tell(Consumer<WorkListener> end) {
        state = State.TOLD;
        saves.progress().close();
        extension.cancel();
        loop.tell(end);
        if (handled) {
            if (!done) {
                pushWithoutLease();
            }
            loop.settled(this);
        }
    }

    private Lease lease() {
        return item.lease();
    }
}
