package org.ftqueue.edge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.observe.AccessLog;
import org.ftqueue.observe.RequestMetrics;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.schedule.TimetableCheck;

/**
 * Brings each envelope to where it is ordered: to this node's engine while it leads, else to the leader, else to a
 * short queue until there is one. Envelopes that one thread routes keep their order, unless the leader changes between two: then
 * the later one may come first, which its session refuses.
 */
public final class RequestRouter {
    private static final long RETRY_MILLIS = 50;

    /** A program may send a command and close without waiting. That works unless the command has to wait for longer than this. */
    private static final long UNATTENDED_NANOS = Duration.ofMillis(250).toNanos();

    private static final int MAX_PARKED = 10_000;
    private static final long MAX_PARKED_BYTES = BufferLimit.WAITING_REQUESTS.bytes();

    private final OrderingEngine engine;
    private final NodeId self;
    private final Forwarding forwarding;
    private final Clock clock;
    private final EventThread timer;
    private final Duration patience;
    private final RequestMetrics metrics;
    private final Supplier<Optional<Level>> level;
    private final LevelCheck levels;
    private final BooleanSupplier accessControlled;
    private final AccessLog accessLog;

    /** Guarded by this, by order of arrival; while it is not empty, everything new goes behind it. */
    private final TreeMap<Long, Request> parked = new TreeMap<>();

    private final AtomicLong arrivals = new AtomicLong();

    private long parkedBytes;
    private volatile boolean anyParked;
    private boolean retryScheduled;
    private Optional<NodeId> lastLeader = Optional.empty();

    /** One request of a client of this node, from its arrival to its answer. Made once for each: no lambdas, no futures. */
    private final class Request implements Recipient {
        private final long arrival = arrivals.incrementAndGet();
        private final long arrivedNanos = clock.monotonicNanos();
        private final Envelope envelope;
        private final Origin origin;
        private final Consumer<Outcome> client;

        Request(Envelope envelope, Origin origin, Consumer<Outcome> client) {
            this.envelope = envelope.by(origin.named());
            this.origin = origin;
            this.client = client;
        }

        @Override
        public boolean waits() {
            if (origin.present().getAsBoolean() && Recipient.waits(client)) {
                return true;
            }
            // A CLOSE frees memory, so it is never dropped.
            return envelope.kind() == Envelope.Kind.CLOSE
                    || envelope.kind() == Envelope.Kind.COMMAND
                            && clock.monotonicNanos() - arrivedNanos < UNATTENDED_NANOS;
        }

        @Override
        public Object client() {
            // All callers of SQS have one address.
            return Map.entry(origin.address(), origin.identity());
        }

        @Override
        public boolean isPipelined() {
            return Recipient.isPipelined(client);
        }

        @Override
        public boolean isLazy() {
            return Recipient.isLazy(client);
        }

        /** What became of it where it was sent to. */
        @Override
        public void accept(Outcome outcome) {
            boolean turnedAway = outcome instanceof Outcome.Rejected rejected
                    && rejected.reason() == Reason.NO_LEADER
                    && rejected.position().isEmpty();
            if (turnedAway) {
                park(this);
            } else {
                answer(levels.explained(envelope, outcome));
            }
        }

        private void answer(Outcome outcome) {
            String operation = OperationName.of(envelope);
            metrics.answered(operation, outcome, clock.monotonicNanos() - arrivedNanos);
            audit(origin, operation, envelope, outcome);
            client.accept(
                    outcome instanceof Outcome.Rejected refusal && accessControlled.getAsBoolean()
                            ? SharedNames.explained(refusal)
                            : outcome);
        }
    }

    /**
     * @param patience         how long an envelope waits here for a leader before it is turned away
     * @param level            of the cluster, as far as this node has applied the log; empty until it is founded
     * @param accessControlled whether callers need rights, as far as this node has applied the log
     */
    public RequestRouter(
            OrderingEngine engine,
            NodeId self,
            Forwarding forwarding,
            Clock clock,
            EventThread timer,
            Duration patience,
            RequestMetrics metrics,
            Supplier<Optional<Level>> level,
            BooleanSupplier accessControlled) {
        this.engine = engine;
        this.self = self;
        this.forwarding = forwarding;
        this.clock = clock;
        this.timer = timer;
        this.patience = patience;
        this.metrics = metrics;
        this.level = level;
        this.levels = new LevelCheck(level);
        this.accessControlled = accessControlled;
        this.accessLog = new AccessLog(timer::schedule);
        engine.onLeadershipChange(() -> timer.execute(this::leadershipChanged));
    }

    /** For those that have to look at something again. */
    EventThread timer() {
        return timer;
    }

    Clock clock() {
        return clock;
    }

    /**
     * Orders an envelope of a client of this node.
     *
     * @param answer called once, on any thread; must not block
     */
    public void route(Envelope envelope, Origin origin, Consumer<Outcome> answer) {
        Request request = new Request(envelope, origin, answer);
        Optional<Outcome> refusal = refusal(envelope);
        if (refusal.isPresent()) {
            request.answer(refusal.get());
            return;
        }
        // Without the lock while nobody waits: an engine may be busy for a while with what another thread submitted.
        if (!anyParked && dispatch(request)) {
            return;
        }
        synchronized (this) {
            if (!parked.isEmpty() || !dispatch(request)) {
                park(request);
            }
        }
    }

    /**
     * Orders an envelope that another node forwarded: here or not at all, so that it never goes in circles. Its caller is
     * believed.
     */
    public void routeForwarded(Envelope envelope, Consumer<Outcome> answer) {
        // Whoever says that it is a node need not be one.
        refusal(envelope).ifPresentOrElse(answer, () -> order(envelope, answer));
    }

    /** Returns the outcome of a stale read, as {@link Reason#NOT_YET} if the cluster's level has caused its rejection. Any thread. */
    public Outcome explained(Machine machine, byte[] query, Outcome outcome) {
        return query.length > Envelope.MAX_COMMAND_BYTES
                ? outcome
                : levels.explained(Envelope.read(machine, query), outcome);
    }

    /** Why nobody may ask for it, whoever leads. */
    private static Optional<Outcome> refusal(Envelope envelope) {
        if (envelope.kind().isOfLeader()) {
            return Optional.of(Outcome.rejected(Reason.MALFORMED, "only the leader itself can issue this request"));
        }
        return envelope.machine() == Machine.QUEUE
                ? TimetableCheck.refusal(envelope, Level.NEWEST)
                : NameCheck.refusal(envelope);
    }

    private void order(Envelope envelope, Consumer<Outcome> answer) {
        // An engine that does not lead says so, and this node may have an old level.
        Outcome refusal = engine.accepting() ? levels.refusal(envelope) : null;
        if (refusal == null && engine.accepting()) {
            refusal = TimetableCheck.refusal(envelope, level.get().orElse(Level.FIRST))
                    .orElse(null);
        }
        if (refusal == null) {
            engine.submit(withCallerIfNeeded(limited(envelope)), answer);
        } else {
            answer.accept(refusal);
        }
    }

    private Envelope limited(Envelope envelope) {
        Level now = level.get().orElse(Level.FIRST);
        return TakeLimit.at(now, TimetableCheck.portable(envelope, now));
    }

    /**
     * The caller goes into the log only where replicas need it: while access control is on, for its own commands, and for an access
     * key, which may have ended when the entry is applied.
     */
    private Envelope withCallerIfNeeded(Envelope envelope) {
        boolean byKey =
                envelope.caller().isPresent() && !envelope.caller().get().key().isEmpty();
        if (!accessControlled.getAsBoolean() && !byKey && envelope.machine() != Machine.ACCESS) {
            return envelope.by(Optional.empty());
        }
        return envelope.caller().isPresent() ? envelope : envelope.by(Optional.of(Identity.UNKNOWN));
    }

    // ---- what is logged of access control

    private void audit(Origin origin, String operation, Envelope envelope, Outcome outcome) {
        if (!(outcome instanceof Outcome.Rejected refusal)) {
            Optional<String> line = AuditedCommands.line(operation, envelope, outcome);
            if (line.isPresent()) {
                changed(origin, line.get());
            }
        } else if (refusal.reason() == Reason.ACCESS_DENIED) {
            accessLog.refused(operation, origin.place(), refusal.hint());
        }
    }

    /** Writes a line of the audit log. Any thread. */
    public void changed(Origin origin, String change) {
        accessLog.changed(origin.identity().withoutKey().toString(), origin.place(), change);
    }

    /** Logs and counts the refusal of a request that was not routed, if it is for want of a right. Any thread. */
    public void refusedIfDenied(Origin origin, String operation, Outcome outcome) {
        if (outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.ACCESS_DENIED) {
            metrics.denied();
            accessLog.refused(operation, origin.place(), refusal.hint());
        }
    }

    /** Sends it on its way if there is one. */
    private boolean dispatch(Request request) {
        if (engine.accepting()) {
            order(request.envelope, request);
            return true;
        }
        Optional<NodeId> leader = engine.leadership().leader().filter(node -> !node.equals(self));
        leader.ifPresent(node -> forwarding.forward(node, request.envelope, request));
        return leader.isPresent();
    }

    private synchronized void park(Request request) {
        if (parked.size() >= MAX_PARKED || parkedBytes >= MAX_PARKED_BYTES) {
            request.answer(Outcome.rejected(
                    Reason.BUSY, "there is no leader, and too many requests are already waiting for one"));
            return;
        }
        parked.put(request.arrival, request);
        anyParked = true;
        parkedBytes += request.envelope.command().length;
        if (!retryScheduled) {
            retryScheduled = true;
            timer.schedule(RETRY_MILLIS, this::retry);
        }
    }

    private void retry() {
        List<Request> again;
        List<Request> expired = new ArrayList<>();
        synchronized (this) {
            retryScheduled = false;
            again = new ArrayList<>(parked.values());
            parked.clear();
            parkedBytes = 0;
            long now = clock.monotonicNanos();
            for (Request request : again) {
                if (now - request.arrivedNanos >= patience.toNanos()) {
                    expired.add(request);
                } else if (!parked.isEmpty() || !dispatch(request)) {
                    park(request);
                }
            }
            anyParked = !parked.isEmpty();
        }
        Outcome tooLate = Outcome.rejected(
                Reason.NO_LEADER,
                "node " + self + " has known no leader for " + patience.toMillis()
                        + " ms: no quorum, or an election is in progress");
        expired.forEach(request -> request.answer(tooLate));
    }

    private void leadershipChanged() {
        Optional<NodeId> leader = engine.leadership().leader();
        if (!leader.equals(lastLeader)) {
            lastLeader.ifPresent(forwarding::abandon);
            lastLeader = leader;
        }
        retry();
    }
}
