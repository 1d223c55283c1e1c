package org.ftqueue.internal.worker;

import static org.ftqueue.internal.connection.Answers.isRefused;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.client.RetryLaterException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.Heartbeats;
import org.ftqueue.internal.connection.Session;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.worker.RunRules.Cause;
import org.ftqueue.internal.worker.RunRules.Decision;
import org.ftqueue.internal.worker.RunRules.Phase;
import org.jspecify.annotations.Nullable;

/**
 * An item from when a worker got it until it is known what became of it. This class keeps the lease and the timeout, and carries out what
 * {@link RunRules} decides. Confined to the client's thread.
 */
final class HeldItem {
    /** A lease is extended so many times within its length, so that a failed attempt or two end none. */
    private static final int EXTENSIONS = 3;

    /** The cluster checks rights before leases, so only an extension tells a waiting job of its cancellation. */
    private static final long EXTENSION_WHILE_WAITING_MILLIS = 5_000;

    /** A queue that is full for a shorter time is no news. */
    private static final long REPORTED_WAIT_MILLIS = 1_500;

    /** So long after its timeout, a handler is no longer expected to end. */
    private static final long STUCK_MILLIS = 60_000;

    @SuppressWarnings("StaticAssignmentOfThrowable") // It is recognised by its identity, and no log shows it.
    private static final JobInterruptedError STOP = new JobInterruptedError("the worker stops");

    private enum State {
        /** The handler decides. */
        RUNNING,
        /** The handler has ended. Its results wait for their next attempt, or its failure waits while the work may go on elsewhere. */
        WAITING,
        /** The acknowledgement is in flight, or the item is on its way back. */
        SETTLING,
        /** The listener knows its end. The handler may still run. */
        ENDED
    }

    /** The attempts to store one acknowledgement or checkpoint. */
    private static final class Attempts {
        final long runMillis;
        long waitedMillis;

        /** The hint of each missing right that the listener knows; an empty text for a lack of space. */
        final Set<String> reported = new HashSet<>();

        final QueueCommand request;
        Optional<Outcome.Rejected> refusal = Optional.empty();

        Attempts(QueueCommand request, long runMillis) {
            this.request = request;
            this.runMillis = runMillis;
        }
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
    private boolean started;
    private boolean handled;
    private boolean overdue;
    private EventThread.Timer extension = () -> {};

    /** The limit of the handler, or the next attempt at its results or its checkpoint. */
    private EventThread.Timer timer = () -> {};

    /** Why the lease cannot be extended: the worker has lost its right. */
    private Optional<RuntimeException> denied = Optional.empty();

    /** What is left to send for a run that has ended before its handler. */
    private Runnable afterHandler = () -> {};

    /** When the handler began, or stored its last checkpoint. */
    private long startedNanos;

    private Attempts attempts;

    /** Ends a pause of the state {@link State#WAITING}. */
    private Runnable resume = this::send;

    /** The handler has failed, and its work may go on in another process until the timeout. */
    private boolean mayStillRun;

    HeldItem(WorkLoop loop, EventThread thread, WorkItem item, long take) {
        this.loop = loop;
        this.thread = thread;
        this.item = item;
        this.take = take;
        this.cluster = loop.client().dispatcher().session().cluster();
        this.call = new HandlerCall(loop.handler(), item);
        this.attempts = new Attempts(new QueueCommand.Acknowledge(item.lease()), 0);
        this.saves = new ItemSaves(loop, this, cluster);
    }

    WorkItem item() {
        return item;
    }

    /** Returns whether the listener was told its end. The handler may still run. */
    boolean hasEnded() {
        return state == State.ENDED;
    }

    /**
     * Begins to extend the lease. That goes on until the cluster has confirmed the end of this delivery, or the timeout has passed.
     *
     * @param ageMillis the time since the take was sent. The lease may have run for that long, however late the answer is
     */
    void keepLease(long ageMillis) {
        extendLater(ageMillis);
    }

    void start(Executor handlers) {
        started = true;
        if (loop.options().sameGroup()) {
            item.passGroupOn();
        }
        item.run().heldBy(saves, loop.options().untilEmpty());
        restartTimeout();
        var unused = call.ended().whenCompleteAsync(this::handled, thread);
        handlers.execute(call);
    }

    // ---- the lease

    private void extendLater(long ageMillis) {
        long millis = Math.max(0, loop.options().lease().toMillis() / EXTENSIONS - ageMillis);
        extension = thread.schedule(handled ? Math.min(millis, EXTENSION_WHILE_WAITING_MILLIS) : millis, this::extend);
    }

    private void extend() {
        if (loop.over().isDone()) {
            return;
        }
        // Work in another process also outlasts a worker that is killed.
        long millis = Math.max(loop.options().lease().toMillis(), Math.min(mayRunMillis(), Lease.MAX_MILLIS));
        loop.client().dispatcher().heartbeats().send(new Extend(lease(), millis), cluster, this::extended);
        extension.cancel();
        extendLater(0);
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
        boolean cancelled = Answers.isCancelled(refusal);
        if (state == State.WAITING) {
            timer.cancel();
            state = State.SETTLING;
            acknowledged(refusal);
        } else if (state == State.RUNNING && !started) {
            leaveHandler(() -> endWithoutLease(cancelled));
        } else if (state == State.RUNNING) {
            endWithoutLease(cancelled);
            item.run().interrupt();
            if (item.run().policy().isInterruptible()) {
                call.interrupt();
                if (cancelled) {
                    thread.schedule(2 * WorkLoop.GRACE_MILLIS, this::warnIfRunning);
                }
            }
            if (saves.isWaiting()) {
                restartTimeout();
            }
            saves.end(new JobInterruptedError(cancelled ? "the job was cancelled" : "the job's lease was lost"));
        }
    }

    private void warnIfRunning() {
        if (!handled) {
            loop.log(() -> LoggedWork.outlastsCancellation(item));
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
    boolean beginSave(QueueCommand request) {
        if (overdue) {
            failed(new JobInterruptedError("the handler was interrupted"));
        } else {
            beginAttempts(request, QueueOps.encode(request).length);
        }
        return !overdue;
    }

    private void beginAttempts(QueueCommand request, int bytes) {
        timer.cancel();
        if (bytes >= Heartbeats.BULK_BYTES
                && !loop.client().dispatcher().heartbeats().expectBulk(cluster)) {
            // This precedes the request, and gives the second connection a whole lease to open.
            extend();
        }
        attempts = new Attempts(
                request,
                TimeUnit.NANOSECONDS.toMillis(loop.client().dispatcher().nowNanos() - startedNanos));
    }

    /** Ends the run at a checkpoint or step. */
    void handOver() {
        decide(new RunEvent(overdue ? Cause.TIMED_OUT : Cause.INTERRUPTED, STOP));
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

    /** Begins the last seconds for which a stopping worker waits for space. */
    void workerStops() {
        attempts.waitedMillis = 0;
        retryNow();
    }

    /** The handler is to end now, and results are to wait no longer. */
    void hurry() {
        call.interrupt();
        if (state == State.WAITING) {
            attempts.refusal.ifPresentOrElse(this::refused, this::retryNow);
        } else if (saves.isWaiting()) {
            handOver();
        }
    }

    /** Settles the item if its handler is what ends the JVM. As an ordinary stop, that would repeat the job without limit. */
    void failIfExiting() {
        if (!handled && call.isExiting()) {
            leaveHandler(() -> decide(
                    new RunEvent(Cause.WORKER_FAULT, new WorkerFaultException("the handler called System.exit")),
                    Phase.WORKING));
        }
    }

    /** Gives the item back without its handler, which does not end. */
    void takeBack() {
        leaveHandler(() -> interrupted(new InterruptedException("its handler did not finish")));
    }

    /** Counts the attempt of a handler that is stuck. */
    void failWithoutHandler() {
        leaveHandler(() -> failed(FailureText.withoutFrames(new TimeoutException("its handler did not finish"))));
    }

    /** Gives the item back uncounted, and leaves its last failure as it is. */
    void giveBackUnstarted(Throwable why, long delayMillis) {
        leaveHandler(() -> giveBack(new GiveBack(lease(), How.UNCOUNTED, delayMillis, ""), why));
    }

    /** Stops keeping the lease of an item that has not started. The caller gives it back. */
    void drop() {
        handled = true;
        state = State.ENDED;
        extension.cancel();
    }

    private void handled(QueueCommand acknowledgement, @Nullable Throwable thrown) {
        leaveHandler(thrown == null ? () -> succeeded(acknowledgement) : () -> failed(thrown));
    }

    /** Frees the slot. {@code outcome} runs unless something else has ended the run before. */
    private void leaveHandler(Runnable outcome) {
        if (!handled) {
            handled = true;
            timer.cancel();
            saves.end();
            (state == State.RUNNING ? outcome : afterHandler).run();
            loop.handled(this, state == State.ENDED);
        }
    }

    // ---- deciding

    private void succeeded(QueueCommand acknowledgement) {
        beginAttempts(acknowledgement, call.acknowledgementBytes());
        decide(RunEvent.DONE, loop.phase());
    }

    void failed(Throwable thrown) {
        decide(RunEvent.of(thrown, overdue, isInGroup()));
    }

    void interrupted(Throwable why) {
        decide(new RunEvent(Cause.INTERRUPTED, why));
    }

    /** Handles the refusal of an acknowledgement or a checkpoint, unless it says that the lease is lost. */
    void refused(Outcome.Rejected refusal) {
        boolean first = attempts.refusal.isEmpty();
        attempts.refusal = Optional.of(refusal);
        decide(RunEvent.of(refusal, attempts.request, !handled, isInGroup()));
        if (first && state == State.WAITING) {
            extend();
        }
    }

    /** Only a sequencer group delivers without a time of day. */
    private boolean isInGroup() {
        return item.takenAt().isEmpty();
    }

    private void decide(RunEvent event) {
        decide(denied.map(why -> new RunEvent(Cause.INTERRUPTED, why)).orElse(event), loop.phase());
    }

    private void decide(RunEvent event, Phase phase) {
        Cause cause = event.cause();
        boolean excused = loop.excuses().excuse(item, event.blame(), loop.newestTake());
        boolean futile = (cause == Cause.FULL_GROUP && loop.fullGroups().holdsUpOthers(item.group()))
                || (!handled && !item.run().policy().waitsAtCheckpoints());
        Decision decision = RunRules.decide(
                cause,
                phase,
                new RunRules.Deliveries(
                        item.deliveries(),
                        item.uncountedDeliveries(),
                        loop::backoffMillis,
                        event.askedMillis(),
                        excused),
                new RunRules.Wait(attempts.waitedMillis, attempts.runMillis, futile));
        mayStillRun = event.keeps() != RemoteWork.Keeps.NOTHING;
        if (event.keeps() == RemoteWork.Keeps.LEASE_AND_SLOT) {
            loop.throttle().reserveSlot(mayRunMillis());
        }
        carryOut(decision, event);
    }

    private long mayRunMillis() {
        if (!mayStillRun || overdue) {
            return 0;
        }
        long runNanos = loop.client().dispatcher().nowNanos() - startedNanos;
        return Math.max(0, Math.min(loop.options().limit().minusNanos(runNanos).toMillis(), PushOptions.MAX_MILLIS));
    }

    private void carryOut(Decision verdict, RunEvent event) {
        Decision decision = RunRules.whileItMayRun(verdict, loop.phase(), mayRunMillis());
        timer.cancel();
        switch (decision.action()) {
            case ACKNOWLEDGE -> acknowledge();
            case WAIT -> {
                if (mayStillRun) {
                    defer(() -> carryOut(verdict, event), decision.delayMillis());
                } else {
                    pause(event.why(), decision.delayMillis());
                }
            }
            case GIVE_BACK -> returnUncounted(event, decision.delayMillis());
            case COUNT -> count(How.RELEASE, event, decision.delayMillis());
            case REJECT -> count(How.REJECT, event, decision.delayMillis());
            case START -> throw new IllegalStateException("the handler has started already");
        }
    }

    // ---- acknowledging and waiting

    /** A large request takes no job. If its answer were missed, the question for it would wait again, while the new lease runs. */
    private void acknowledge() {
        if (call.acknowledgementBytes() >= Heartbeats.BULK_BYTES) {
            send();
        } else {
            inItsTurn(() -> loop.acknowledge(attempts.request, cluster, this::acknowledged));
        }
    }

    private void send() {
        if (handled) {
            inItsTurn(() -> loop.whenAnswered(loop.requests().send(attempts.request, cluster), this::acknowledged));
        } else {
            saves.send(attempts.request);
        }
    }

    private void inItsTurn(Runnable send) {
        state = State.SETTLING;
        loop.waiting().refusalAhead(item, attempts.request).ifPresentOrElse(this::refused, send);
    }

    private void acknowledged(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            if (KeptResults.wasDropped(attempts.request, applied.reply())) {
                loop.resultNotKept(item, KeptResults.DROPPED);
            }
            loop.succeeded(item, take);
            end(listener -> listener.done(item));
        } else if (!(outcome instanceof Outcome.Rejected refusal)) {
            interrupted(FailureText.withoutFrames(Answers.failure(new Answer(Optional.empty(), outcome))));
        } else if (refusal.reason() == Reason.LEASE_LOST) {
            tooLate(
                    new TimeoutException("its handler returned after the lease had expired"),
                    Answers.isCancelled(refusal));
        } else {
            refused(refusal);
        }
    }

    /** Keeps the lease and the results, so that the work is not done twice. */
    private void pause(Throwable why, long millis) {
        Outcome.Rejected refusal = attempts.refusal.orElseThrow();
        String news = refusal.reason() == Reason.ACCESS_DENIED ? refusal.hint() : "";
        if (attempts.waitedMillis >= REPORTED_WAIT_MILLIS && attempts.reported.add(news)) {
            loop.waiting().hasWaitedLong(item);
            String name = saves.name();
            loop.tell(
                    handled
                            ? listener -> listener.blocked(item, why)
                            : listener -> listener.checkpointBlocked(item, name, why));
            if (handled) {
                saves.progress().reportWait(item.run().steps().stored().progress(), String.valueOf(why.getMessage()));
            }
        }
        attempts.waitedMillis += millis;
        if (handled) {
            loop.waiting().add(item, attempts.request, refusal, this::becameFirst);
            waitWithoutSlot(this::send, millis);
        } else {
            timer = thread.schedule(millis, this::send);
        }
    }

    /** Keeps the lease, so that no delivery runs beside work that cannot be interrupted. */
    private void defer(Runnable settle, long millis) {
        attempts.refusal = Optional.empty();
        loop.waiting().addStillRunning(item);
        waitWithoutSlot(settle, millis);
        extend();
    }

    private void waitWithoutSlot(Runnable then, long millis) {
        state = State.WAITING;
        resume = then;
        timer = thread.schedule(millis, then);
        loop.waitingChanged();
    }

    /** A target that has accepted a result may soon accept the next. */
    private void becameFirst() {
        if (!loop.isStopped()) {
            attempts.waitedMillis = 0;
        }
        retryNow();
    }

    private void retryNow() {
        if (state == State.WAITING) {
            timer.cancel();
            timer = thread.schedule(0, resume);
        }
    }

    // ---- giving back

    private void count(How how, RunEvent event, long delayMillis) {
        Throwable why = event.why();
        boolean hasOwnTimeout = why instanceof RemoteWork.AttemptFailure;
        String timeout = overdue && !hasOwnTimeout
                ? "timeout after " + loop.options().limit().toMillis() + " ms: "
                : "";
        boolean forgetsCalls = how == How.RELEASE && why instanceof RetryLaterException;
        giveBack(new GiveBack(lease(), how, delayMillis, FailureText.of(timeout, why), forgetsCalls), why);
        if (event.blame() == RemoteWork.Blame.JOB) {
            loop.worked();
        }
    }

    private void returnUncounted(RunEvent event, long delayMillis) {
        Throwable why = event.why();
        Cause cause = event.cause();
        // A stop is no failure of the job.
        boolean bare = cause == Cause.INTERRUPTED || cause == Cause.FAILED || (delayMillis == 0 && saves.hasAdvanced());
        String reason = bare ? "" : FailureText.of(why);
        Consumer<Boolean> back =
                delayed -> giveBack(new GiveBack(lease(), How.UNCOUNTED, delayed ? delayMillis : 0, reason), why);
        if (cause == Cause.FULL_GROUP) {
            loop.fullGroups().wentBack(item.group());
        }
        if (why instanceof WorkerFaultException fault && !loop.isStopped()) {
            state = State.SETTLING;
            extend();
            loop.suspect(new WorkerFaults.Suspect(item, back), fault);
        } else {
            back.accept(true);
        }
        if (cause == Cause.WORKER_FAULT && event.blame() == RemoteWork.Blame.UNCLEAR) {
            loop.returnedForFault(why);
        }
    }

    /** Waits a moment for a handler that still runs, so that the next delivery does not run beside it. */
    private void giveBack(GiveBack back, Throwable why) {
        state = State.SETTLING;
        if (handled) {
            sendGiveBack(back, why);
            return;
        }
        afterHandler = () -> sendGiveBack(back, why);
        timer = thread.schedule(WorkLoop.GRACE_MILLIS, () -> {
            call.interrupt();
            sendGiveBack(back, why);
            restartTimeout();
        });
        saves.end(why);
    }

    private void sendGiveBack(GiveBack back, Throwable why) {
        afterHandler = () -> {};
        saves.progress().flush();
        boolean handsOver = saves.hasAdvanced()
                && (why.equals(STOP) || loop.isStopped())
                && back.equals(WorkRequests.untouched(lease()));
        loop.whenAnswered(
                (handsOver
                                ? loop.requests().handOver(item, cluster)
                                : loop.requests().giveBack(back, cluster))
                        .thenCompose(returned -> loop.requests()
                                .noteHold(item, returned.deadLetters())
                                .thenApply(noted -> returned)),
                returned -> returned.how()
                        .ifPresentOrElse(
                                how -> end(listener -> report(listener, back, how, returned, why)),
                                () -> tooLate(why, returned.cancelled())));
    }

    // ---- the end

    private void report(WorkListener listener, GiveBack asked, How how, WorkRequests.Returned returned, Throwable why) {
        if (how == How.RELEASE) {
            listener.failed(item, why, returned.delay());
        } else if (how == How.REJECT) {
            listener.dead(item, why, returned.deadLetters());
        } else if (why.equals(STOP)) {
            listener.stopped(item);
        } else {
            listener.returned(item, why, returned.delay());
        }
        if (returned.refused()) {
            listener.unsettled(item);
        } else if (asked.how() == How.REJECT && how == How.RELEASE) {
            listener.leftInQueue(LoggedWork.notDeadLettered(item));
        }
    }

    /** The cluster makes the dead letter itself if a handler outlasts its timeout and then its last lease. */
    private void tooLate(Throwable why, boolean cancelled) {
        if (cancelled || !overdue) {
            endWithoutLease(cancelled);
            return;
        }
        loop.whenAnswered(
                loop.client()
                        .read(new QueueCommand.Query.Status(item.queue(), item.id()))
                        .thenApplyAsync(answer -> deadLettersOfThisDelivery(answer.outcome()), thread)
                        .thenCompose(
                                queue -> loop.requests().noteHold(item, queue).thenApply(noted -> queue)),
                queue -> end(
                        queue.isPresent()
                                ? listener -> listener.dead(item, why, queue)
                                : listener -> listener.lost(item)));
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

    private void endWithoutLease(boolean cancelled) {
        end(cancelled ? listener -> listener.cancelled(item) : listener -> listener.lost(item));
    }

    private void end(Consumer<WorkListener> event) {
        state = State.ENDED;
        saves.progress().close();
        extension.cancel();
        loop.tell(event);
        if (handled) {
            loop.settled(this);
        } else {
            afterHandler = () -> {};
        }
    }

    private Lease lease() {
        return item.lease();
    }
}
