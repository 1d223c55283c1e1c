package org.ftqueue.ordering.leader.admission;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Threshold;
import org.ftqueue.wire.demand.Demand;
import org.ftqueue.wire.demand.TokenLimit;

/**
 * Refuses requests for which the leader or a majority has no space, before they are in the log. Each entry measures the {@link Pressure}
 * once, and asks {@link LogAdmission}, {@link ReserveAdmission} and {@link SessionAdmission} about each request.
 *
 * <p>A request is refused only for what the state holds. What requests in flight may add is an upper bound and often far too
 * high, so it only defers a request until they are applied.
 */
public final class AdmissionControl implements EntryAdmission.Source {
    /** Requests that lease nothing may always be in flight with this much, so that they still form batches. */
    private static final long LEAST_IN_FLIGHT_BYTES = 256 << 10;

    private final Supplier<Pressure> gauge;
    private final StateMemory state;
    private final Refusals refusals;
    private final LogAdmission log;
    private final ReserveAdmission reserves;
    private final SessionAdmission sessions;
    private final ConversionAdmission conversions;
    private final SizeAdmission sizes;

    /** The sum of {@link Demand#mostBytes} over the requests in flight. */
    private final AtomicLong inFlightBytes = new AtomicLong();

    /** The entries in flight that have admitted a request. */
    private final Queue<Entry> unreleased = new ConcurrentLinkedQueue<>();

    /** {@code gauge} measures anew in each call. */
    public AdmissionControl(NodeId self, Supplier<Pressure> gauge, StateMemory state, Clock clock) {
        this.gauge = gauge;
        this.state = state;
        this.conversions = new ConversionAdmission(state);
        this.sizes = new SizeAdmission(state);
        this.refusals = new Refusals(state, clock);
        this.log = new LogAdmission(state, refusals, new AtomicLong());
        this.reserves = new ReserveAdmission(state, refusals, new LeaseWindows(clock), new JobAdvances(clock));
        this.sessions = new SessionAdmission(self, state, new AnswerShortage(clock));
    }

    /** Returns the length of all admitted commands that add to the state. Any thread. */
    public long addedBytes() {
        return log.addedBytes().get();
    }

    public Refusals refusals() {
        return refusals;
    }

    @Override
    public EntryAdmission begin() {
        // In this order, so that an entry that is applied in between is counted twice rather than not at all.
        long before = inFlightBytes.get();
        int longestBefore = 0;
        for (Entry earlier : unreleased) {
            longestBefore = Math.max(longestBefore, earlier.longestCommandBytes);
        }
        Pressure pressure = gauge.get();
        if (!pressure.hasReached(Threshold.UNPACED_LEASES)) {
            reserves.windows().clear();
            reserves.advances().clear();
        }
        return new Entry(before, Math.max(pressure.usage().largestItemBytes(), longestBefore), pressure);
    }

    private final class Entry implements EntryAdmission {
        private final long beforeBytes;
        private final Pressure pressure;

        /** Of the state and of earlier entries in flight. */
        private final int largestItemBytes;

        private long ownBytes;
        private long loggedBytes;

        /** How many items the paced requests of this entry ask for. */
        private long pacedLeases;

        /** The state does not have the items of this entry yet; -1 while it has no request. Submitting thread. */
        private int longestCommandBytes = -1;

        Entry(long beforeBytes, int largestItemBytes, Pressure pressure) {
            this.beforeBytes = beforeBytes;
            this.largestItemBytes = largestItemBytes;
            this.pressure = pressure;
        }

        @Override
        public Decision decide(Envelope request) {
            Decision decision = decideNow(TokenLimit.within(pressure.heap().firstLimitBytes(), request));
            // It may be the retry of a command in flight, which a refusal would declare not executed.
            boolean refused = decision instanceof Refuse || decision instanceof Instead;
            return refused && beforeBytes > 0 && request.kind() == Envelope.Kind.COMMAND ? DEFER : decision;
        }

        private Decision decideNow(Envelope request) {
            Demand demand = Demand.of(request, Math.max(largestItemBytes, longestCommandBytes));
            if (pressure.usage().backlog().anyFair()) {
                demand = demand.withFairQueues(request);
            }
            Decision objection = log.objection(pressure, request, demand, loggedBytes);
            if (objection != null) {
                return objection;
            } else if (mustWait(demand)) {
                return DEFER;
            }
            Decision decision = conversions.objection(pressure, request);
            decision = decision == null ? sizes.objection(pressure, request, demand, pendingBytes()) : decision;
            decision = decision == null ? judge(request, demand) : decision;
            if (decision instanceof Admit) {
                loggedBytes += log.count(request, demand);
                ownBytes += demand.mostBytes();
                inFlightBytes.addAndGet(demand.mostBytes());
                if (longestCommandBytes < 0) {
                    unreleased.add(this);
                }
                longestCommandBytes = Math.max(longestCommandBytes, request.command().length);
                return decision;
            }
            // A retry gets its first answer, which takes no more memory; a refusal would say that it was not executed.
            boolean retry = request.kind() == Envelope.Kind.COMMAND && state.wasExecuted(request);
            return retry ? new Admit(request) : decision;
        }

        private long pendingBytes() {
            return beforeBytes + ownBytes;
        }

        private boolean mustWait(Demand demand) {
            HeapBudget heap = pressure.heap();
            StateMemory.Usage usage = pressure.usage();
            long free = heap.secondLimitBytes() - usage.heldBytes();
            if (demand.kind() == Demand.Kind.ADDITION) {
                free = Math.max(0, heap.firstLimitBytes() - usage.heldBytes())
                        + Threshold.PUSH_OVERSHOOT.of(heap.reserveBytes());
            } else if (demand.kind() != Demand.Kind.LEASES) {
                long forAnswers = heap.part(Threshold.SMALL_ANSWERS) - usage.sessionBytes();
                free = Math.max(free, Math.max(LEAST_IN_FLIGHT_BYTES, forAnswers));
            }
            return demand.kind() != Demand.Kind.NOTHING && pendingBytes() > 0 && pendingBytes() >= free;
        }

        private Decision judge(Envelope request, Demand demand) {
            if (sessions.mustAcknowledgeFirst(pressure, request)) {
                return SessionAdmission.ACKNOWLEDGE_FIRST;
            } else if (demand.kind() == Demand.Kind.SESSION) {
                return sessions.open(pressure, request, pendingBytes());
            } else if (demand.kind() == Demand.Kind.ADDITION && log.awaitsReports(pressure)) {
                return LogAdmission.AWAIT_REPORTS;
            } else if (demand.kind() == Demand.Kind.NOTHING || !pressure.isShort()) {
                return new Admit(request);
            }
            List<Claim> claims = state.claims(request);
            Decision decision = reserves.decide(pressure, request, claims, pacedLeases, pendingBytes());
            if (decision instanceof Admit admit) {
                decision = sessions.answer(pressure, admit.envelope(), demand, claims);
            }
            pacedLeases += decision instanceof Admit ? ReserveAdmission.pacedLeases(pressure, claims) : 0;
            return decision;
        }

        @Override
        public void release() {
            unreleased.remove(this);
            inFlightBytes.addAndGet(-ownBytes);
        }
    }
}
