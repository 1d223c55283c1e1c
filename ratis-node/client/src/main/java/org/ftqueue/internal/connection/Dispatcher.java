package org.ftqueue.internal.connection;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.LibraryVersions;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.tls.Tls;

/**
 * Gets operations answered: sends each one over the {@link Route}, again and under the same name until the
 * cluster answers it, and ends it when its time is up. Confined to one thread but for {@link #submit},
 * {@link #unnumbered} and {@link #close}.
 */
public final class Dispatcher {
    private static final long TICK_MILLIS = 50;

    private static final long KEEP_ALIVE_MILLIS = TimeUnit.HOURS.toMillis(1);

    public static final Outcome CLOSED = Outcome.rejected(Reason.NO_LEADER, "the client was closed");
    private static final Outcome TOO_MANY_SESSIONS = Outcome.rejected(
            Reason.BUSY,
            "too many sessions of this client have unknown outcomes; it opens at most one new session every "
                    + TimeUnit.NANOSECONDS.toSeconds(SessionAllowance.EACH_NANOS) + " s");

    private final ClientOptions options;
    private final Clock clock;
    private final EventThread thread;
    private final Route route;
    private final IntFunction<Optional<Outcome>> tooLarge;
    private final Runnable admitAll = this::admitAll;

    private final ConcurrentLinkedQueue<Incoming> incoming = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean admitting = new AtomicBoolean();

    private final Session session;
    private final Set<Operation> unnumbered = new LinkedHashSet<>();
    private final ArrayDeque<Operation> unsentUnnumbered = new ArrayDeque<>();
    private final Map<Long, Operation> inFlight = new HashMap<>();
    private final ItemAwaits awaits;
    private final EndReads endReads = new EndReads();
    private final InboxWatches inboxes;
    private final SessionAllowance allowance;
    private final SilenceTimeout silence;
    private final RetryPause pause = new RetryPause();
    private final DrainRate drain;
    private final UnreadFailures unread;
    private final Heartbeats heartbeats;
    private Operation opening;
    private long lastCorrelation;

    /** What keeps operations from being sent, as last seen. */
    private Outcome whyUnsent;

    /** Holds this client in memory until it is cancelled. */
    private volatile EventThread.Timer keepAliveTimer;

    private boolean retrying;
    private boolean ticking;
    private boolean overdue;
    private volatile boolean closed;
    private volatile Outcome whyClosed = CLOSED;

    private record Incoming(Operation operation, boolean numbered) {}

    public Dispatcher(ClientOptions options) {
        this(options, Clock.system(), ClientThreads.next(), Route::of);
    }

    public Dispatcher(ClientOptions options, Clock clock, EventThread thread, Route.Maker routes) {
        LibraryVersions.requireOne();
        this.options = options;
        this.clock = clock;
        this.thread = thread;
        this.unread = new UnreadFailures(thread);
        this.session = new Session(options.maxOutstanding());
        this.drain = new DrainRate(options.deadline().toNanos());
        this.route = routes.make(options, thread, new RouteEvents());
        this.tooLarge = route::tooLarge;
        this.inboxes = new InboxWatches(route, thread, () -> ++lastCorrelation);
        this.awaits = new ItemAwaits(route, thread, () -> ++lastCorrelation);
        this.heartbeats = new Heartbeats(
                this, () -> route.optionsOfASecond(options).map(same -> new Dispatcher(same, clock, thread, routes)));
        this.allowance = new SessionAllowance(clock.monotonicNanos());
        this.silence = new SilenceTimeout(options.attemptTimeout());
        this.whyUnsent = Outcome.rejected(
                Reason.NO_LEADER,
                "no " + (options.overUdp() ? "member" : "node") + " answered in time; tried "
                        + NodeAddress.join(options.nodes()));
        thread.execute(route::open);
        keepAliveTimer = thread.schedule(KEEP_ALIVE_MILLIS, this::keepAlive);
    }

    /** Returns one that connects to nothing, and rejects each request with this hint. */
    public static Dispatcher refusing(String why) {
        NodeAddress nowhere = new NodeAddress("nowhere", 1);
        Dispatcher closed = new Dispatcher(
                ClientOptions.of(List.of(nowhere)),
                Clock.system(),
                ClientThreads.next(),
                (options, thread, listener) -> new NoRoute(nowhere));
        closed.whyClosed = Outcome.rejected(Reason.NO_LEADER, why);
        closed.close();
        return closed;
    }

    /** For use on {@link #thread()} only. */
    public InboxWatches inboxes() {
        return inboxes;
    }

    /** For use on {@link #thread()} only. */
    ItemAwaits awaits() {
        return awaits;
    }

    /** For use on {@link #thread()} only. */
    EndReads endReads() {
        return endReads;
    }

    /** For use on {@link #thread()} only. */
    public Route route() {
        return route;
    }

    /** For use on {@link #thread()} only. */
    public Heartbeats heartbeats() {
        return heartbeats;
    }

    /** Returns whether a command would be sent at once, in a session that is open. Own thread. */
    boolean isServed() {
        return route.isReady() && session.idToClose().isPresent();
    }

    /** Returns whether a new command would follow so many unanswered bytes, or a full window. Own thread. */
    boolean hasBacklog(int bytes) {
        // An operation whose time is up can still be in the socket.
        return session.isFull()
                || Stream.of(
                                        session.commands().stream(),
                                        incoming.stream().map(Incoming::operation),
                                        unnumbered.stream(),
                                        inFlight.values().stream().filter(Operation::isGivenUp))
                                .flatMap(each -> each)
                                .mapToLong(Operation::commandBytes)
                                .sum()
                        >= bytes;
    }

    /** Returns whether an attempt of this request may still reach the cluster, although its caller has stopped waiting. Own thread. */
    boolean isSending(RequestId id) {
        return Stream.concat(session.commands().stream(), inFlight.values().stream())
                .anyMatch(operation -> id.equals(operation.request()));
    }

    public EventThread thread() {
        return thread;
    }

    public UnreadFailures unread() {
        return unread;
    }

    public Session session() {
        return session;
    }

    /** Whether everything ends as it was when the client was closed. For use on {@link #thread()} only. */
    public boolean isClosed() {
        return closed;
    }

    public long nowNanos() {
        return clock.monotonicNanos();
    }

    public long timeOfDayMillis() {
        return clock.timeOfDayMillis();
    }

    /** Returns the client's credentials; empty without TLS. */
    public Optional<Tls> tls() {
        return options.nodes().get(0).tls();
    }

    public long deadlineNanos() {
        return clock.monotonicNanos() + options.deadline().toNanos();
    }

    // ---- operations

    /** Sends an encoded command as the next request of the session. Any thread. */
    public CompletableFuture<Answer> submit(Machine machine, byte[] bytes) {
        return submit(machine, bytes, Session.ANY_CLUSTER);
    }

    /** The same for a command with a lease of this {@link Session#cluster}; a later cluster does not get it. */
    CompletableFuture<Answer> submit(Machine machine, byte[] bytes, int cluster) {
        return submit(machine, bytes, cluster, false);
    }

    /** The same; {@code lazy} is that of {@link ClientFrame.Submit}. */
    CompletableFuture<Answer> submit(Machine machine, byte[] bytes, int cluster, boolean lazy) {
        CompletableFuture<Answer> future = WatchedFuture.ofAnswer(unread);
        if (bytes.length > Envelope.MAX_COMMAND_BYTES) {
            future.complete(new Answer(
                    Optional.empty(),
                    Outcome.rejected(
                            Reason.TOO_LARGE,
                            "the command has " + bytes.length + " bytes; the limit is " + Envelope.MAX_COMMAND_BYTES)));
            return future;
        }
        Operation operation = new CommandFrames(machine, bytes, lazy, future).operation;
        operation.onlyFor(cluster);
        admit(new Incoming(operation, true));
        return future;
    }

    /** Makes the frame for each attempt of a command, which has its number by then. */
    private final class CommandFrames implements LongFunction<ClientFrame> {
        private final Machine machine;
        private final byte[] bytes;
        private final boolean lazy;
        private final Operation operation;

        CommandFrames(Machine machine, byte[] bytes, boolean lazy, CompletableFuture<Answer> future) {
            this.machine = machine;
            this.bytes = bytes;
            this.lazy = lazy;
            this.operation = new Operation(bytes.length, this, deadlineNanos(), future);
        }

        @Override
        public ClientFrame apply(long correlation) {
            return new ClientFrame.Submit(correlation, envelope(machine, operation, bytes), lazy);
        }
    }

    private Envelope envelope(Machine machine, Operation operation, byte[] bytes) {
        RequestId id = operation.request();
        return new Envelope(
                Envelope.Kind.COMMAND,
                machine,
                id.session(),
                id.number(),
                session.acknowledgedThrough(),
                0, // The fingerprint is not sent: the node works it out.
                bytes);
    }

    /** Sends it without a number. Any thread. */
    public void unnumbered(Operation operation) {
        admit(new Incoming(operation, false));
    }

    private void admit(Incoming operation) {
        incoming.add(operation);
        if (admitting.compareAndSet(false, true)) {
            thread.execute(admitAll);
        }
    }

    private void admitAll() {
        admitting.set(false);
        Incoming next;
        while ((next = incoming.poll()) != null) {
            // Commands that were accepted before the close may still need their session.
            if (closed && (next.operation() != opening || !session.hasUnsent())) {
                next.operation().expiredUnsent(whyClosed);
            } else if (next.numbered()) {
                session.add(next.operation());
                drain.submitted(next.operation().deadlineNanos());
            } else {
                unnumbered.add(next.operation());
                unsentUnnumbered.add(next.operation());
            }
        }
        sendNew();
        tickWhileBusy();
    }

    /** Sends what was not sent yet. */
    private void sendNew() {
        if (!route.isReady()) {
            return;
        }
        if (session.hasUnsent() && session.id().isEmpty() && opening == null) {
            openSession(answer -> {});
        }
        Operation next;
        while ((next = unsentUnnumbered.poll()) != null) {
            sendUnlessInFlight(next);
        }
        Optional<Operation> first;
        while ((first = session.takeUnsent(tooLarge)).isPresent()) {
            sendUnlessInFlight(first.get());
        }
        route.flush();
    }

    /** Sends everything again that is not answered and not on its way, oldest first, and then what is new. */
    private void sendAll() {
        if (!route.isReady()) {
            return;
        }
        session.withdraw();
        unnumbered.forEach(this::sendUnlessInFlight);
        if (!session.withdrawing()) {
            session.outstanding().forEach(this::sendUnlessInFlight);
        }
        sendNew();
    }

    private void sendUnlessInFlight(Operation operation) {
        if (operation.settled() || operation.inFlight()) {
            return;
        }
        long now = clock.monotonicNanos();
        if (operation == opening && !allowance.take(now, route.isLed())) {
            whyUnsent = TOO_MANY_SESSIONS;
            operation.refused(whyUnsent);
            retrySoon();
            return;
        }
        long correlation = ++lastCorrelation;
        inFlight.put(correlation, operation);
        route.send(operation.attempt(correlation, now));
    }

    /** Opens the session unless that was done. Own thread. */
    public void openSession(Consumer<Answer> opened) {
        if (session.id().isPresent()) {
            Outcome before = new Outcome.Applied(session.id().get().opened(), new byte[0]);
            opened.accept(new Answer(Optional.empty(), before));
            return;
        }
        if (opening == null) {
            opening =
                    new Operation(correlation -> new ClientFrame.Submit(correlation, Envelope.open()), deadlineNanos());
            opening.future().thenAccept(this::sessionOpened);
            unnumbered(opening);
        }
        opening.future().thenAccept(opened);
    }

    private void sessionOpened(Answer answer) {
        opening = null;
        if (answer.outcome() instanceof Outcome.Applied applied) {
            session.opened(new SessionId(applied.position()));
        } else if (answer.outcome() instanceof Outcome.Rejected rejected
                && !rejected.reason().passing()) {
            session.refuse(rejected);
        }
    }

    private void answered(long correlation, Outcome outcome) {
        Operation operation = inFlight.remove(correlation);
        if (operation == null) {
            awaits.answered(correlation, outcome);
            inboxes.refused(correlation);
            return;
        }
        if (operation.isGivenUp()) {
            return;
        }
        pause.heard(outcome);
        if (operation == opening) {
            allowance.answered(nowNanos(), outcome instanceof Outcome.Rejected);
        }
        if (outcome instanceof Outcome.Unknown) {
            operation.lost();
            retrySoon();
        } else if (outcome instanceof Outcome.Rejected refusal && isRetryable(operation, refusal)) {
            operation.refused(refusal);
            whyUnsent = refusal;
            retrySoon();
            if (refusal.reason() == Reason.NO_LEADER || refusal.reason() == Reason.STOPPING) {
                route.leave("the node knows no leader");
            } else if (refusal.reason() == Reason.BUSY
                    && operation.request() != null
                    && !unnumbered.contains(operation)) {
                session.slowDown(operation);
            }
        } else if (unnumbered.remove(operation)) {
            if (operation == opening) {
                session.shedIfFull(earliestDeadlineToSend(operation, nowNanos()), false);
            }
            operation.answered(outcome);
        } else if (outcome instanceof Outcome.Rejected refusal
                && refusal.position().isEmpty()) {
            session.turnedAway(operation, refusal);
        } else {
            long now = nowNanos();
            session.shedIfFull(earliestDeadlineToSend(operation, now), drain.answered(now, session.unsentCount()));
            session.answered(operation, outcome);
        }
        if (session.withdrawing()) {
            session.withdraw();
            retrySoon();
        }
    }

    /** A command needs twice the time that the last one took with its retries; at least a fifth of the timeout, and at most half. */
    private long earliestDeadlineToSend(Operation answered, long now) {
        long timeout = options.deadline().toNanos();
        return now + Math.max(timeout / 5, Math.min(timeout / 2, 2 * (now - answered.firstAttemptNanos())));
    }

    private boolean isRetryable(Operation operation, Outcome.Rejected refusal) {
        return unnumbered.contains(operation) ? refusal.reason().passing() : Session.isRetryable(refusal);
    }

    private void retrySoon() {
        if (!retrying) {
            retrying = true;
            thread.schedule(pause.nextMillis(), () -> {
                retrying = false;
                sendAll();
            });
        }
    }

    private void keepAlive() {
        if (!closed) {
            session.id()
                    .ifPresent(id -> unnumbered(new Operation(
                            correlation -> new ClientFrame.Submit(correlation, Envelope.keepAlive(id)),
                            deadlineNanos())));
            keepAliveTimer = thread.schedule(KEEP_ALIVE_MILLIS, this::keepAlive);
        }
    }

    // ---- time

    private void tickWhileBusy() {
        if (!ticking && !(session.idle() && unnumbered.isEmpty() && inFlight.isEmpty())) {
            ticking = true;
            thread.schedule(pause.isBusy() ? 2 * TICK_MILLIS : TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        ticking = false;
        long now = clock.monotonicNanos();
        session.expire(now, whyUnsent);
        for (Operation operation : List.copyOf(unnumbered)) {
            if (operation.deadlineNanos() - now <= 0) {
                expire(operation);
            }
        }
        if (isSilent(now)) {
            route.leave("the node is silent");
        } else if (!inFlight.isEmpty()) {
            // An overloaded node is slow, and a connection to the others from each client would add to the load.
            route.seekNewerLeader(silence.isSuspicious() && !pause.isBusy());
        }
        // The session may have been left, and what waits needs another one.
        sendNew();
        tickWhileBusy();
    }

    /** Returns whether a request has been in flight for half of the attempt timeout. Own thread. */
    boolean hasOverdueRequest() {
        return overdue;
    }

    private boolean isSilent(long now) {
        long oldest = now;
        long bytes = 0;
        for (Operation operation : inFlight.values()) {
            oldest = operation.attemptNanos() - oldest < 0 ? operation.attemptNanos() : oldest;
            bytes += operation.commandBytes();
        }
        overdue = now - oldest > options.attemptTimeout().toNanos() / 2;
        return silence.isTooLong(now, route.takeHeard(), oldest, bytes);
    }

    private void expire(Operation operation) {
        unnumbered.remove(operation);
        operation.giveUp();
        if (operation.mayHaveHappened()) {
            operation.expiredUnknown();
        } else {
            operation.expiredUnsent(whyUnsent);
        }
    }

    // ---- the connection

    private final class RouteEvents implements Route.Listener {
        @Override
        public void ready() {
            inboxes.send();
            sendAll();
        }

        @Override
        public void answered(long correlation, Outcome outcome) {
            Dispatcher.this.answered(correlation, outcome);
        }

        @Override
        public void itemReady(long correlation, long ticket) {
            awaits.ready(correlation, ticket);
        }

        @Override
        public void pushed(NodeFrame frame) {
            inboxes.pushed(frame);
        }

        @Override
        public boolean quiet() {
            return inFlight.isEmpty();
        }

        @Override
        public void burstEnded() {
            // Otherwise that runs once the thread has read all its connections, and the requests of its clients leave
            // together.
            if (!admitting.get()) {
                admitAll();
            }
        }

        @Override
        public void lost() {
            inFlight.values().forEach(Operation::lost);
            inFlight.clear();
            inboxes.lost();
            awaits.lost();
        }

        @Override
        public void restarted(String why) {
            inFlight.values().forEach(Operation::lost);
            inFlight.clear();
            for (Operation operation : List.copyOf(unnumbered)) {
                if (operation.request() != null) {
                    unnumbered.remove(operation);
                    operation.forgotten(why);
                }
            }
            session.forgotten(why);
        }

        @Override
        public void replaced() {
            session.clusterReplaced();
        }

        @Override
        public void denied(Reason reason, String why) {
            whyUnsent = Outcome.rejected(reason, why);
            for (Operation operation : List.copyOf(unnumbered)) {
                if (operation.isRead() || operation.request() == null && !operation.mayHaveHappened()) {
                    unnumbered.remove(operation);
                    operation.answered(whyUnsent);
                }
            }
            session.refuse(whyUnsent);
        }

        @Override
        public void unreachable(String why) {
            whyUnsent = Outcome.rejected(Reason.NO_LEADER, why);
        }
    }

    /** Ends everything that is not answered. Any thread. */
    public void close() {
        thread.execute(this::closeNow);
    }

    /** Ends every later operation at once, and closes when the earlier commands have ended. Blocks as {@link LastAnswers#await}. */
    public void closeWhenAnswered() {
        LastAnswers.await(thread, "the client was closed", this::lastCommands, this::closeNow);
    }

    private List<Operation> lastCommands() {
        admitAll();
        closed = true;
        return session.commands();
    }

    /** As {@link #close}, on the own thread. The caller accounts for the operations that end here, so they are not logged. */
    private void closeNow() {
        ClientsAtExit.remove(this);
        unread.reportNow();
        closed = true;
        keepAliveTimer.cancel();
        var unused = heartbeats.close();
        route.close();
        whyUnsent = CLOSED;
        session.abandon(whyUnsent);
        List.copyOf(unnumbered).forEach(this::expire);
        admitAll();
        unread.discard();
    }
}
