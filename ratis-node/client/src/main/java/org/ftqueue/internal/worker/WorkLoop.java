package org.ftqueue.internal.worker;

import static org.ftqueue.internal.connection.Answers.isRefused;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.HeldTakes;
import org.ftqueue.internal.connection.ItemWait;
import org.ftqueue.internal.connection.PersistentRequest;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.connection.Session;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.worker.RunRules.Phase;

/**
 * Takes items whenever a handler is free, and never more than there are free handlers: an item that waits in a worker would
 * use up its lease there. Confined to the client's thread.
 */
public final class WorkLoop {
    /** How long handlers that were interrupted may take until their items are given back without them. */
    public static final long GRACE_MILLIS = 5_000;

    /** How long to wait then for a cluster that does not answer. */
    private static final long FAREWELL_MILLIS = 2_000;

    /** After a refusal that others can end, by settling what they have. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final Duration ANY_TIME = Duration.ofDays(1);

    private final Requests client;
    private final EventThread thread;
    private final WorkOptions options;
    private final WorkHandler handler;
    private final WorkListener listener;
    private final Executor handlers;
    private final Executor events;
    private final Randomness jitter;
    private final WorkRequests requests;
    private final HeldTakes holds;
    private final LevelWait level;
    private final WorkerFaults faults;
    private final WaitingResults waiting;
    private final WorkThrottle throttle;
    private final LoneRuns loneRuns;
    private final Excuses excuses = new Excuses();
    private final DeploymentFaults deployment = new DeploymentFaults();
    private final FullGroups fullGroups = new FullGroups();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final Set<HeldItem> held = new LinkedHashSet<>();
    private int running;

    /** Items whose handlers ignore their timeout. */
    private final Set<HeldItem> stuck = new LinkedHashSet<>();

    /** Handlers that have ended, and whose next items are taken in the requests that acknowledge their last ones. */
    private int exchanging;

    /** Requests for items that are not held, such as those that came too late and are being given back. */
    private int late;

    /** How many more items it takes; 0 also after a stop, and at the empty queues that end it. */
    private long left;

    private long takes;
    private ItemWait wait;

    /** Where the last take got fewer items than it asked for. The next one would find none, so it begins by waiting. */
    private Optional<Position> emptiedAt = Optional.empty();

    private boolean taking;

    /** The number of items for which the last wait has asked. */
    private int awaited;

    /** Handlers read it too. */
    private volatile Phase phase = Phase.WORKING;

    private String lastStall = "";
    private boolean disconnected;
    private boolean toldResultNotKept;
    private Optional<RuntimeException> failure = Optional.empty();

    /**
     * @param handlers run the handlers; as many at once as the options say
     * @param events   runs the listener, one call after the other
     * @param process  that in which the jobs run
     */
    public WorkLoop(
            Requests client,
            WorkOptions options,
            WorkHandler handler,
            WorkListener listener,
            Executor handlers,
            Executor events,
            Randomness jitter,
            ProcessTurns process) {
        this.client = client;
        this.thread = client.dispatcher().thread();
        this.options = options;
        this.handler = handler;
        this.listener = listener;
        this.handlers = handlers;
        this.events = events;
        this.jitter = jitter;
        this.requests = new WorkRequests(client, options, this::connection);
        this.holds = new HeldTakes(client, this::endAfter);
        this.level = new LevelWait(client, this, this::connection, this::next);
        this.faults = new WorkerFaults(thread);
        this.waiting =
                new WaitingResults(options, (why, forSpace) -> tell(hearing -> hearing.queueHeldBack(why, forSpace)));
        this.throttle = new WorkThrottle(thread, options.parallel());
        this.loneRuns = new LoneRuns(this, thread, process, handlers);
        this.left = options.count();
    }

    /** Makes the loop of a worker; it is not started yet. Any thread. */
    @FunctionalInterface
    public interface Maker {
        WorkLoop make(Requests client, WorkOptions options, WorkHandler handler, WorkListener listener);
    }

    public static WorkLoop onOwnThreads(
            Requests client, WorkOptions options, WorkHandler handler, WorkListener listener, ProcessTurns process) {
        return new WorkLoop(
                client,
                options,
                handler,
                listener,
                ClientThreads.whileNeeded("ftq-work", options.parallel()),
                ClientThreads.whileNeeded("ftq-work-events", 1),
                Randomness.system(),
                process);
    }

    public WorkThrottle throttle() {
        return throttle;
    }

    /** When all has been told to the listener. Exceptional if the worker ended because it could not go on. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /** Completes before {@link #ended}, without waiting for the listener. */
    public CompletableFuture<Void> over() {
        return over;
    }

    /** Returns whether it goes on taking, and has a session for {@link HeldTakes}. */
    boolean holdsTakes() {
        return !isStopped() && holds.hasSession();
    }

    public void start() {
        throttle.whenChanged(this::slotsChanged);
        if (!over.isDone()) {
            loneRuns.join();
        }
        CertificateExpiry.watch(this, client.dispatcher());
        next();
    }

    void slotsChanged() {
        if (!over.isDone()) {
            next();
        }
    }

    /** Takes nothing any more. */
    public void stop() {
        if (!isStopped()) {
            phase = Phase.STOPPING;
            held.forEach(HeldItem::workerStops);
        }
        left = 0;
        faults.release();
        loneRuns.decide();
        List.copyOf(held).forEach(HeldItem::failIfExiting);
        if (wait != null) {
            wait.cancel();
        }
        if (holds.isOutstanding()) {
            // An idle worker does not wait for a whole deadline.
            EventThread.Timer patience = thread.schedule(GRACE_MILLIS, () -> {
                if (holds.isOutstanding()) {
                    connection(Optional.of("no answer within " + GRACE_MILLIS / 1_000 + " s"));
                }
            });
            over.thenRun(patience::cancel);
        }
        next();
    }

    /** Stops, and leaves if the handlers have not ended after so many milliseconds. */
    public void stop(long graceMillis) {
        EventThread.Timer grace = thread.schedule(graceMillis, this::leave);
        over.thenRun(grace::cancel);
        stop();
    }

    /** Stops, and ends with the first such reason. */
    void fail(RuntimeException why) {
        failure = failure.or(() -> Optional.of(Grants.ofWorker(why)));
        stop();
    }

    /** Interrupts the handlers, too, and gives back what they have. */
    public void leave() {
        phase = Phase.LEAVING;
        stop();
        List.copyOf(held).forEach(HeldItem::hurry);
        long graceMillis = running == 0 ? 0 : GRACE_MILLIS;
        thread.schedule(graceMillis, () -> List.copyOf(held).forEach(HeldItem::takeBack));
        thread.schedule(graceMillis + FAREWELL_MILLIS, this::end);
    }

    // ---- taking

    private void next() {
        if (!stuck.isEmpty() && (left == 0 || stuck.size() == options.parallel())) {
            giveUpStuckHandlers();
            return;
        }
        if (loneRuns.stopsTakes() && (disconnected || !taking && exchanging == 0 && late == 0)) {
            loneRuns.report(running - stuck.size(), held.size() - stuck.size());
        }
        if (left == 0) {
            if (faults.suspects() > 0 && isIdle()) {
                fail(faults.last());
            } else if ((!taking && late == 0 || disconnected) && held.isEmpty()) {
                // What a cluster that does not answer may have given out is ready again when the lease ends.
                end();
            }
        } else if (!taking && free() > 0 && exchanging < left && !openQueues().isEmpty() && level.isOver()) {
            take();
        } else if (taking
                && (free() < awaited || mustNotWait() || !wait.queues().equals(openQueues()))) {
            wait.cancel();
        }
    }

    /** Ends a worker that would otherwise wait for them for ever. Their threads stay, so it must start no further handler. */
    private void giveUpStuckHandlers() {
        List<HeldItem> items = List.copyOf(stuck);
        stuck.clear();
        fail(new WorkerFaultException(LoggedWork.ignoresTimeout(items.get(0).item())));
        items.forEach(HeldItem::failWithoutHandler);
    }

    private int free() {
        return (loneRuns.stopsTakes() ? 0 : throttle.slots()) - running - exchanging;
    }

    private List<QueueRef> openQueues() {
        return waiting.openQueues(throttle.pausedQueues());
    }

    private boolean isIdle() {
        return held.size() == faults.suspects() + stuck.size();
    }

    /** Whether empty queues decide something, and nobody is left here whose results could be waited for. */
    private boolean mustNotWait() {
        return isIdle() && throttle.pausedQueues().isEmpty() && (options.untilEmpty() || faults.suspects() > 0);
    }

    private void take() {
        taking = true;
        boolean last = mustNotWait();
        List<QueueRef> open = openQueues();
        awaited = (int) Math.min(left - exchanging, Math.min(free(), loneRuns.mostInATake()));
        QueueCommand.TakeItems take = requests.take(awaited, open);
        wait = new ItemWait(client, take, open, ANY_TIME, client.dispatcher().nowNanos());
        wait.whenStalled(this::stalled);
        if (takes > 0 && !last && !options.untilEmpty()) {
            wait.holdWith(holds);
        }
        (last ? wait.startWhileThrottled() : emptiedAt.map(wait::startAfter).orElseGet(wait::start))
                .thenCompose(answer ->
                        new PersistentRequest(client, take, Session.ANY_CLUSTER, this::connection).goOn(answer))
                .thenAcceptAsync(outcome -> taken(take, outcome, last), thread)
                .exceptionally(this::broken);
    }

    /** Ends the worker after an exception of its own code, such as for a reply that cannot be decoded. A future would swallow it. */
    Void broken(Throwable why) {
        fail(new IllegalStateException("the worker cannot process an answer: " + why.getMessage(), why));
        leave();
        return null;
    }

    /** @param last nothing else was under way here that could have filled the queues */
    private void taken(QueueCommand.TakeItems take, Outcome outcome, boolean last) {
        holds.askedFor();
        emptiedAt = Optional.empty();
        if (outcome instanceof Outcome.Applied applied) {
            begin(take, applied.reply(), applied.position(), wait.attemptNanos());
            takeAgain();
            return;
        }
        if (isRefused(outcome, Reason.LIMIT_EXCEEDED) || isRefused(outcome, Reason.NO_SPACE)) {
            connection(Optional.of(((Outcome.Rejected) outcome).hint()));
            thread.schedule(PAUSE_MILLIS, this::takeAgain);
            next();
            return;
        }
        if (isRefused(outcome, Reason.QUEUE_EMPTY)) {
            if (last && options.untilEmpty() && ItemWait.isStalled(outcome)) {
                fail(Answers.failure(new Answer(Optional.empty(), outcome)));
            } else if (last && !ItemWait.isThrottled(outcome)) {
                foundNothing((Outcome.Rejected) outcome);
            }
        } else {
            fail(Answers.failure(new Answer(Optional.empty(), outcome)));
        }
        takeAgain();
    }

    private void stalled(String hint) {
        if (!hint.equals(lastStall)) {
            lastStall = hint;
            tell(hearing -> hearing.stalled(hint));
        }
    }

    private void takeAgain() {
        taking = false;
        next();
    }

    private void foundNothing(Outcome.Rejected take) {
        if (options.untilEmpty()) {
            left = 0;
            if (faults.suspects() == 0) {
                endAfter(LeftJobs.report(client, options.queues(), take, why -> tell(each -> each.leftInQueue(why))));
            }
        } else if (faults.everWorked()) {
            faults.postpone();
        } else if (faults.suspects() > 0) {
            fail(faults.last());
        }
    }

    private void begin(QueueCommand.TakeItems take, byte[] reply, Position at, long sentNanos) {
        List<WorkItem> items = requests.items(reply);
        emptiedAt = items.size() < take.take().count() ? Optional.of(at) : Optional.empty();
        if (left == 0) {
            endAfter(requests.returnUntouched(items));
            return;
        }
        takes++;
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(client.dispatcher().nowNanos() - sentNanos);
        List<WorkItem> suspects = loneRuns.suspectsAmong(items, running);
        if (!suspects.isEmpty()) {
            beginSuspects(suspects, items, ageMillis);
            return;
        }
        for (WorkItem each : items) {
            hold(new HeldItem(this, thread, each, takes), ageMillis).start(handlers);
        }
    }

    /** Gives back the other items of the take, and also the suspects if others have the turn. */
    private void beginSuspects(List<WorkItem> suspects, List<WorkItem> items, long ageMillis) {
        List<HeldItem> turn = suspects.stream()
                .map(each -> new HeldItem(this, thread, each, takes))
                .toList();
        Set<WorkItem> kept = loneRuns.beginTurn(turn) ? Set.copyOf(suspects) : Set.of();
        emptiedAt = Optional.empty();
        endAfter(requests.returnUntouched(
                items.stream().filter(each -> !kept.contains(each)).toList()));
        if (!kept.isEmpty()) {
            turn.forEach(each -> hold(each, ageMillis));
            loneRuns.decide();
        }
    }

    /** Gives back held items that have not started, as if they had never been taken. */
    void returnUnstarted(List<HeldItem> items) {
        for (HeldItem item : items) {
            item.drop();
            held.remove(item);
        }
        left += items.size();
        running -= items.size();
        endAfter(requests.returnUntouched(items.stream().map(HeldItem::item).toList()));
    }

    private HeldItem hold(HeldItem item, long ageMillis) {
        left--;
        running++;
        held.add(item);
        item.keepLease(ageMillis);
        return item;
    }

    // ---- for the items

    /** Keeps the worker from ending until this future completes, on the client's thread. */
    void endAfter(CompletableFuture<Void> request) {
        late++;
        request.exceptionally(this::broken)
                .thenRunAsync(
                        () -> {
                            late--;
                            next();
                        },
                        thread);
    }

    /** Runs the action with the answer. An exception of either ends the worker. */
    <T> void whenAnswered(CompletableFuture<T> request, Consumer<T> action) {
        request.thenAccept(action).exceptionally(this::broken);
    }

    public Requests client() {
        return client;
    }

    WorkOptions options() {
        return options;
    }

    WorkHandler handler() {
        return handler;
    }

    WorkRequests requests() {
        return requests;
    }

    Excuses excuses() {
        return excuses;
    }

    public LoneRuns loneRuns() {
        return loneRuns;
    }

    FullGroups fullGroups() {
        return fullGroups;
    }

    long newestTake() {
        return takes;
    }

    long backoffMillis(int deliveries) {
        return options.delayAfter(deliveries, jitter).toMillis();
    }

    /** Whether the worker was told to stop, or cannot go on. */
    boolean isStopped() {
        return phase != Phase.WORKING;
    }

    Phase phase() {
        return phase;
    }

    /** The cluster has accepted the acknowledgement of an item from the take with this number. */
    void succeeded(WorkItem item, long take) {
        excuses.succeeded(item, take);
        deployment.jobFinished();
        fullGroups.succeeded(item.group());
        worked();
    }

    /** The handler could work at an item, with or without success. */
    void worked() {
        faults.worked();
    }

    /** The handler blames the worker. */
    void suspect(WorkerFaults.Suspect item, WorkerFaultException fault) {
        if (faults.add(item, fault) >= WorkerFaults.MOST_IN_A_ROW) {
            fail(fault);
        } else {
            thread.execute(this::next);
        }
    }

    /** Notes that an item goes back uncounted for a fault of the worker. A worker that ends for its faults has an error of its own. */
    void returnedForFault(Throwable why) {
        if (!isStopped() && deployment.jobReturned()) {
            tell(hearing -> hearing.deploymentBroken(DeploymentFaults.REPORT, why));
        }
    }

    /** The handler runs long after its timeout. While the worker has other slots and work, a late result counts. */
    void stuck(HeldItem item) {
        stuck.add(item);
        loneRuns.endLimit(item);
        thread.execute(this::slotsChanged);
        int count = stuck.size();
        events.execute(() -> LoggedWork.stuck(item.item(), count, options.parallel()));
    }

    /** Tells the listener of the first result that the cluster did not keep. */
    void resultNotKept(WorkItem item, String why) {
        if (!toldResultNotKept) {
            toldResultNotKept = true;
            tell(hearing -> hearing.resultNotKept(item, why));
        }
    }

    public WaitingResults waiting() {
        return waiting;
    }

    void waitingChanged() {
        thread.execute(this::next);
    }

    /**
     * Says that the work of an item is done, and takes the next one for its handler in the same step, unless others wait for items
     * already. To be called before {@link #handled}.
     */
    void acknowledge(QueueCommand acknowledgement, int cluster, Consumer<Outcome> answered) {
        if (taking && waitsForNoAcknowledgement() && !(acknowledgement instanceof Transaction)) {
            whenAnswered(requests.sendLazily(acknowledgement, cluster), answered);
            return;
        }
        List<QueueCommand> operations = acknowledgement instanceof Transaction transaction
                ? transaction.operations()
                : List.of(acknowledgement);
        List<QueueRef> open = openQueues();
        if (taking
                || free() < 0
                || exchanging >= left
                || open.isEmpty()
                || operations.size() >= Transaction.MAX_OPERATIONS
                || !level.isOver()) {
            whenAnswered(requests.send(acknowledgement, cluster), answered);
            return;
        }
        exchanging++;
        Consumer<Outcome> exchanged = outcome -> {
            exchanging--;
            answered.accept(outcome);
            next();
        };
        QueueCommand.TakeItems take = requests.take(1, open);
        List<QueueCommand> both =
                Stream.concat(operations.stream(), Stream.of(take)).toList();
        long sentNanos = client.dispatcher().nowNanos();
        requests.send(new Transaction(both), cluster)
                .thenAccept(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        List<byte[]> replies = QueueReplies.decodeReplies(applied.reply());
                        byte[] taken = replies.get(operations.size());
                        Outcome own = acknowledgement instanceof Transaction
                                ? outcome
                                : new Outcome.Applied(applied.position(), replies.get(0));
                        begin(take, taken, applied.position(), sentNanos);
                        exchanged.accept(own);
                    } else {
                        // It may be the take that was refused.
                        whenAnswered(requests.send(acknowledgement, cluster), exchanged);
                    }
                })
                .exceptionally(this::broken);
    }

    /** Returns false if the worker's end, or a verdict on its faults, depends on its running jobs. */
    private boolean waitsForNoAcknowledgement() {
        return left > 0 && !options.untilEmpty() && faults.suspects() == 0;
    }

    /** The handler has ended, so another one can begin. */
    void handled(HeldItem item, boolean told) {
        running--;
        loneRuns.endLimit(item);
        stuck.remove(item);
        if (told) {
            held.remove(item);
        }
        next();
    }

    /** It is known what became of an item whose handler has ended. */
    void settled(HeldItem item) {
        loneRuns.endLimit(item);
        held.remove(item);
        waiting.remove(item.item());
        next();
    }

    /** Drops the event after the worker's end: the listener has then heard an end of each delivery, though requests may still be answered. */
    void tell(Consumer<WorkListener> event) {
        if (!over.isDone()) {
            events.execute(() -> event.accept(listener));
        }
    }

    /** Writes a line of the log on the listener's thread, also after the worker's end. */
    void log(Runnable line) {
        events.execute(line);
    }

    private void connection(Optional<String> trouble) {
        if (trouble.isPresent() && !disconnected) {
            disconnected = true;
            thread.execute(this::next);
            tell(hearing -> hearing.disconnected(trouble.get()));
        } else if (trouble.isEmpty() && disconnected) {
            disconnected = false;
            tell(WorkListener::connected);
        }
    }

    private void end() {
        holds.end();
        loneRuns.leave();
        if (!over.complete(null)) {
            return;
        }
        held.stream()
                .filter(each -> !each.hasEnded())
                .forEach(each -> events.execute(() -> listener.unsettled(each.item())));

        // A late answer can still set the field.
        Optional<RuntimeException> cause = failure;
        cause.ifPresent(why -> events.execute(() -> listener.workerFailed(why)));
        events.execute(() -> cause.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null)));
    }
}
