package org.ftqueue.internal.worker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.EventQueue;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.BodyTurns;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.connection.Route;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.report.HeldTake;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;

/**
 * A cluster with the real replicated state, in virtual time. By chance requests are refused, late or lost on their way,
 * answers too, and at times nothing is ordered; or a test says what gets lost.
 */
public final class UnreliableCluster implements EventThread {
    /** An empty one. */
    public static final QueueRef QUEUE = QueueRef.of(1);

    private static final long LONGEST_OUTAGE_MILLIS = 3_000;

    private final Random chance;
    private final EventQueue events = new EventQueue();
    private final Replica replica = new Replica(Runnable::run, events::nowNanos);
    private final HandlerThreads handlers = new HandlerThreads();
    private final Set<SessionId> usedSessions = new LinkedHashSet<>();
    private SessionId lastSession;
    private long index;
    private long outageEndsNanos;
    private boolean reliable;
    private Lost lost = Lost.NOTHING;
    private boolean announcing;
    private boolean holding;
    private boolean leaderless;
    private final List<Runnable> heldTakes = new ArrayList<>();
    private final List<Envelope> lazy = new ArrayList<>();
    private final List<Runnable> waitingForAnEntry = new ArrayList<>();
    private boolean delaysLazy;
    private boolean steady;
    private boolean refused;
    private Function<Envelope, Optional<Outcome>> refusals = request -> Optional.empty();
    private long submitted;
    private long submittedCommands;
    private long readNanos;
    private long nextReadNanos;
    private long turnsAtNanos;
    private long connections;
    private long silentConnections;
    private Level level = Level.FIRST;
    private Optional<Identity> caller = Optional.empty();

    /** What never arrives. Sessions are opened all the same. */
    public enum Lost {
        NOTHING,
        COMMANDS,
        ANSWERS_TO_COMMANDS,
        READS
    }

    /** Does by chance whatever can go wrong. */
    public UnreliableCluster(long seed) {
        chance = new Random(seed);
        order(Envelope.open());
        order(Envelope.command(
                Machine.QUEUE,
                new RequestId(new SessionId(new Position(1, 0)), 1),
                0,
                QueueOps.encode(new QueueCommand.Create(Label.of("jobs")))));
    }

    /** Does what a test says, and nothing by chance. */
    public UnreliableCluster() {
        this(0);
        heal();
    }

    public FtqClient client(ClientOptions options) {
        return client(options, Instant.EPOCH);
    }

    /** @param start the client's time of day when virtual time began */
    FtqClient client(ClientOptions options, Instant start) {
        Clock clock = new Clock() {
            @Override
            public long monotonicNanos() {
                return events.nowNanos();
            }

            @Override
            public long timeOfDayMillis() {
                return start.plusNanos(events.nowNanos()).toEpochMilli();
            }
        };
        return new FtqClient(new Dispatcher(options, clock, this, (same, thread, listener) -> new Link(listener)));
    }

    /** Returns the connections of a client that has no {@link Dispatcher} in this JVM. */
    public Route route(Route.Listener listener) {
        return new Link(listener);
    }

    long nowNanos() {
        return events.nowNanos();
    }

    /** From now on each round trip takes equally long, so no request or answer overtakes another. */
    void keepOrder() {
        steady = true;
    }

    /** From now on a lazy request waits for the next other request, and at most 10 ms, as at a leader. */
    void delayLazyRequests() {
        delaysLazy = true;
    }

    /** From now on a request for which this function has an outcome gets that answer, and is not ordered. */
    void refuse(Function<Envelope, Optional<Outcome>> answers) {
        refusals = answers;
    }

    /** Returns whether the function of {@link #refuse} has answered a request. */
    boolean hasRefused() {
        return refused;
    }

    /** Lets so much time pass. */
    public void pass(long millis) {
        boolean[] over = {false};
        events.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> over[0] = true);
        while (!over[0]) {
            handlers.awaitBlocked();
            synchronized (this) {
                events.next();
            }
        }
    }

    /** Returns the threads for handlers that block. Time passes only while they wait. */
    HandlerThreads handlers() {
        return handlers;
    }

    /** Forgets the session of the last command that a client has sent. */
    public void closeLastSession() {
        order(Envelope.close(lastSession));
    }

    /** Forgets each session in which a client has sent a command. */
    void closeUsedSessions() {
        usedSessions.forEach(session -> order(Envelope.close(session).by(caller)));
        usedSessions.clear();
    }

    /** Lets time pass until it is there. */
    public <T> T answered(CompletableFuture<T> answer) {
        while (!answer.isDone()) {
            pass(10);
        }
        return answer.join();
    }

    public void raiseLevel(Level next) {
        order(Rig.raiseLevel(next));
        level = next;
    }

    /** From now on all clients have this name. */
    public void identify(String name) {
        caller = Optional.of(Identity.client(name));
    }

    /** From now on nodes wake waiters, and the leader adds an entry every second, as with Raft. */
    public void announceItems() {
        announcing = true;
        Rig.deliver(replica, new OrderedEntry(++index, events.nowNanos(), List.of(), 0));
        schedule(1_000, this::announceItems);
    }

    /** Answers checks as a node does for a wait that it has refused. */
    private static final class RefusedWait implements LocalView.Waiter {
        @Override
        public void cancel() {}

        @Override
        public WaitState check() {
            return WaitState.RETRY;
        }
    }

    /** As {@link #announceItems}; the nodes also hold takes. Such a take is ordered right after its push, and is not counted as submitted. */
    public void holdTakes() {
        holding = true;
        announceItems();
    }

    /** Returns how many requests clients have sent for the log. */
    public long submitted() {
        return submitted;
    }

    /** Returns how many of them were commands, and neither reads nor requests about sessions. */
    public long submittedCommands() {
        return submittedCommands;
    }

    /** Returns the requests that clients have marked as lazy. */
    List<Envelope> lazy() {
        return lazy;
    }

    /** From now on one read is answered in so many milliseconds, and the others are BUSY. */
    public void paceReads(long millis) {
        readNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Tells the state a time of day, without which it keeps no done items. */
    public void tellTimeOfDay() {
        tellTimeOfDay(0);
    }

    /** The time of day stands still between these calls. */
    void tellTimeOfDay(long laterMillis) {
        long millis = 1_800_000_000_000L + laterMillis;
        Rig.deliver(replica, new OrderedEntry(++index, events.nowNanos(), millis, List.of(), 0));
    }

    public Replica replica() {
        return replica;
    }

    /** Sets whether each request is refused for want of a leader. */
    public void setLeaderless(boolean refuses) {
        leaderless = refuses;
    }

    public void lose(Lost what) {
        lost = what;
    }

    /** For so long no large request gets its turn, and a connection that has sent one is not read. */
    void holdLargeRequests(long millis) {
        turnsAtNanos = Math.max(turnsAtNanos, events.nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Nothing more comes over the connections that there are, though they stay open. */
    public void pauseConnectedNodes() {
        silentConnections = connections;
    }

    /** From now on nothing goes wrong by chance. */
    public void heal() {
        reliable = true;
        outageEndsNanos = events.nowNanos();
    }

    /** Orders nothing for a while. */
    public void fail() {
        outageEndsNanos = events.nowNanos() + nanos(LONGEST_OUTAGE_MILLIS);
    }

    /** Orders it now, and answers. */
    Outcome order(Envelope envelope) {
        OrderedEntry entry = new OrderedEntry(
                ++index, events.nowNanos(), List.of(fingerprinted(envelope).by(envelope.caller())), 0);
        replica.admitted(envelope);
        Outcome outcome = Rig.deliver(replica, entry).get(0);
        while (!heldTakes.isEmpty()) {
            heldTakes.remove(0).run();
        }
        return outcome;
    }

    public int sessions() {
        return replica.figures().sessions();
    }

    /** As a node does with what a client sent. */
    private static Envelope fingerprinted(Envelope sent) {
        return sent.kind() == Envelope.Kind.COMMAND
                ? Envelope.command(
                        sent.machine(),
                        new RequestId(sent.session(), sent.number()),
                        sent.acknowledgedThrough(),
                        sent.command())
                : sent;
    }

    private long nanos(long atMostMillis) {
        return (long) ((steady ? 1 : chance.nextDouble()) * TimeUnit.MILLISECONDS.toNanos(atMostMillis));
    }

    private boolean happens(double probability) {
        return !reliable && chance.nextDouble() < probability;
    }

    // ---- the client's thread

    @Override
    public synchronized void execute(Runnable task) {
        events.after(0, task);
    }

    @Override
    public boolean isCurrent() {
        return !handlers.hasCurrent();
    }

    @Override
    public synchronized Timer schedule(long delayMillis, Runnable task) {
        boolean[] cancelled = {false};
        events.after(TimeUnit.MILLISECONDS.toNanos(delayMillis), () -> {
            if (!cancelled[0]) {
                task.run();
            }
        });
        return () -> cancelled[0] = true;
    }

    // ---- the client's connections, one after the other

    private final class Link implements Route {
        private static final long ROUND_TRIP_MILLIS = 5;
        private static final long LATE_MILLIS = 2_000;
        private static final long LAZY_MILLIS = 10;

        /** A real route pauses too while no node knows a leader. */
        private static final long SEARCH_PAUSE_MILLIS = 100;

        private final Listener listener;
        private final Map<Long, LocalView.Waiter> waiters = new HashMap<>();
        private boolean closed;

        /** The frames of the connection from a large request on, which waits for its turn. */
        private List<ClientFrame> unread = new ArrayList<>();

        /** Of the connection, 0 while there is none. */
        private long serial;

        Link(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void open() {
            long pauseNanos = leaderless ? TimeUnit.MILLISECONDS.toNanos(SEARCH_PAUSE_MILLIS) : 0;
            events.after(pauseNanos + nanos(ROUND_TRIP_MILLIS), () -> {
                if (!closed) {
                    serial = ++connections;
                    listener.ready();
                }
            });
        }

        @Override
        public boolean announcesItems() {
            return announcing;
        }

        @Override
        public boolean holdsTakes() {
            return holding && isReady();
        }

        @Override
        public Optional<ClientOptions> optionsOfASecond(ClientOptions own) {
            return Optional.of(own);
        }

        @Override
        public void send(ClientFrame frame) {
            boolean waits = events.nowNanos() < turnsAtNanos
                    && frame instanceof ClientFrame.Submit submit
                    && submit.envelope().command().length >= BodyTurns.LARGE_BYTES;
            if (waits && unread.isEmpty()) {
                List<ClientFrame> frames = unread;
                events.after(turnsAtNanos - events.nowNanos(), () -> {
                    frames.forEach(this::read);
                    frames.clear();
                });
            }
            if (waits || !unread.isEmpty()) {
                unread.add(frame);
            } else {
                read(frame);
            }
        }

        /** Drops the unread requests. The frames about waits are read, since each cancellation needs its wait. */
        private void dropUnread() {
            unread.stream()
                    .filter(frame -> frame instanceof ClientFrame.Await || frame instanceof ClientFrame.CancelAwait)
                    .forEach(this::read);
            unread.clear();
            unread = new ArrayList<>();
        }

        private void read(ClientFrame frame) {
            if (frame instanceof ClientFrame.Await await) {
                Runnable wake = () -> tell(() -> listener.itemReady(await.correlation(), 0));
                try {
                    waiters.put(
                            await.correlation(),
                            replica.forCaller(caller.orElse(Identity.UNKNOWN))
                                    .awaitItem(await.queue(), await.afterIndex(), replica.nextTicket(), wake));
                } catch (RejectedException refusal) {
                    waiters.put(await.correlation(), new RefusedWait());
                    Outcome refused = Outcome.rejected(refusal.reason(), refusal.getMessage());
                    tell(() -> listener.answered(await.correlation(), refused));
                }
            } else if (frame instanceof ClientFrame.AwaitEnd await) {
                Runnable wake = () -> tell(() -> listener.itemReady(await.correlation(), 0));
                LocalView.Waiter waiter;
                try {
                    waiter = replica.forCaller(caller.orElse(Identity.UNKNOWN)).awaitEnd(await.query(), wake);
                } catch (RejectedException asTheReadWillBe) {
                    waiter = () -> {};
                }
                waiters.put(await.correlation(), waiter);
            } else if (frame instanceof ClientFrame.Hold hold) {
                long connection = serial;
                ClientFrame.Submit submit = new ClientFrame.Submit(hold.correlation(), hold.take());
                HeldTake take = new HeldTake(1, () -> heldTakes.add(() -> order(connection, submit)));
                hold.awaits().forEach(await -> waiters.get(await).hold(take));
            } else if (frame instanceof ClientFrame.CheckAwait check) {
                Outcome state = waiters.get(check.correlation()).check().answer();
                tell(() -> listener.answered(check.correlation(), state));
            } else if (frame instanceof ClientFrame.CancelAwait cancel) {
                waiters.remove(cancel.correlation()).cancel();
            } else {
                submit((ClientFrame.Submit) frame);
            }
        }

        private void tell(Runnable frame) {
            if (serial > silentConnections) {
                execute(frame);
            }
        }

        private void submit(ClientFrame.Submit submit) {
            long connection = serial;
            submitted++;
            if (submit.envelope().kind() == Envelope.Kind.COMMAND) {
                submittedCommands++;
                usedSessions.add(submit.envelope().session());
            }
            if (submit.lazy()) {
                lazy.add(fingerprinted(submit.envelope()));
            }
            if (leaderless) {
                execute(() -> answer(connection, submit, Outcome.rejected(Reason.NO_LEADER, "no quorum")));
                return;
            }
            Optional<Outcome> scripted = refusals.apply(submit.envelope());
            if (scripted.isPresent()) {
                refused = true;
                events.after(nanos(ROUND_TRIP_MILLIS), () -> answer(connection, submit, scripted.get()));
                return;
            }
            lastSession = submit.envelope().kind() == Envelope.Kind.COMMAND
                    ? submit.envelope().session()
                    : lastSession;
            if (happens(0.02)) {
                events.after(nanos(ROUND_TRIP_MILLIS), () -> lose(connection));
            }
            if (happens(0.05)) {
                Outcome refusal = Outcome.rejected(chance.nextBoolean() ? Reason.BUSY : Reason.NO_SPACE, "by chance");
                events.after(nanos(ROUND_TRIP_MILLIS), () -> answer(connection, submit, refusal));
            } else if (!happens(0.05) && !isLost(Lost.COMMANDS, submit) && !isLost(Lost.READS, submit)) {
                long outage = Math.max(0, outageEndsNanos - events.nowNanos());
                // What a node took is ordered later, whether or not its client is still there.
                long late = outage > 0 || happens(0.05) ? nanos(LATE_MILLIS) : 0;
                events.after(outage + late + nanos(ROUND_TRIP_MILLIS), () -> arrive(connection, submit));
            }
        }

        private void arrive(long connection, ClientFrame.Submit submit) {
            waitingForAnEntry.add(() -> order(connection, submit));
            if (delaysLazy && submit.lazy()) {
                schedule(LAZY_MILLIS, this::orderWaiting);
            } else {
                orderWaiting();
            }
        }

        private void orderWaiting() {
            while (!waitingForAnEntry.isEmpty()) {
                waitingForAnEntry.remove(0).run();
            }
        }

        private void order(long connection, ClientFrame.Submit submit) {
            if (submit.envelope().kind() == Envelope.Kind.READ) {
                if (events.nowNanos() < nextReadNanos) {
                    answer(connection, submit, Outcome.rejected(Reason.BUSY, "paced"));
                    return;
                }
                nextReadNanos = events.nowNanos() + readNanos;
            }
            Outcome outcome = CommandLevels.of(submit.envelope()) > level.number()
                    ? CommandLevels.notYet(submit.envelope(), "this cluster is at level " + level.number())
                    : UnreliableCluster.this.order(submit.envelope().by(caller));
            Outcome told = happens(0.05) ? new Outcome.Unknown("the leader does not lead any more") : outcome;
            events.after(nanos(ROUND_TRIP_MILLIS), () -> answer(connection, submit, told));
        }

        private void answer(long connection, ClientFrame.Submit submit, Outcome outcome) {
            if (connection == serial
                    && connection > silentConnections
                    && !happens(0.02)
                    && !isLost(Lost.ANSWERS_TO_COMMANDS, submit)) {
                listener.answered(submit.correlation(), RejectionHints.withDetails(outcome));
                listener.burstEnded();
            }
        }

        private boolean isLost(Lost what, ClientFrame.Submit submit) {
            return lost == what
                    && submit.envelope().kind() == (what == Lost.READS ? Envelope.Kind.READ : Envelope.Kind.COMMAND);
        }

        private void lose(long connection) {
            if (connection == serial && serial != 0) {
                serial = 0;
                dropUnread();
                listener.lost();
                open();
            }
        }

        @Override
        public void leave(String why) {
            lose(serial);
        }

        @Override
        public void close() {
            closed = true;
            lose(serial);
        }

        @Override
        public boolean isReady() {
            return serial != 0;
        }

        @Override
        public boolean isLed() {
            return isReady() && !leaderless;
        }

        @Override
        public NodeAddress address() {
            throw new UnsupportedOperationException("nobody asks");
        }

        @Override
        public void flush() {}
    }
}
