package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.Clock;
import org.ftqueue.env.OutputBudget;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.ReplicatedStateMachine;

/** Connects batcher, admission, pager and the expiry of sessions. They are idle while the engine accepts no requests. Thread-safe. */
public final class LeaderServices {
    /** The period of {@link #keepLogMoving}. */
    public static final long LOG_LOOK_MILLIS = StallDetector.LOOK_MILLIS;

    /** The period of {@link #page}. */
    public static final long PAGE_MILLIS = Pager.TICK_MILLIS;

    /** The period of {@link #expireSessions}. */
    public static final long EXPIRY_MILLIS = 1_000;

    /** How often waiting reads look for memory for their answers. */
    private static final long READ_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ReplicatedStateMachine state;
    private final AdmissionControl admission;
    private final OrderingEngine engine;
    private final EntryClock stamps;
    private final StallDetector stalls;
    private final ScanPacer scans;
    private final EntryBatcher batcher;
    private final Pager pager;
    private final Evictions evictions;
    private final SessionExpiry expiry;

    /** Creates the services. Calls neither the engine nor the log, so both may still be under construction. */
    public LeaderServices(
            NodeId self,
            RaftConfig config,
            ReplicatedStateMachine state,
            AdmissionControl admission,
            OutputBudget output,
            OrderingEngine engine,
            LeaderLog log,
            LeaderRuntime runtime) {
        Clock clock = runtime.clock();
        ParkedRequests parked = new ParkedRequests(clock);
        this.state = state;
        this.admission = admission;
        this.engine = engine;
        this.stamps = new EntryClock(clock, config.electionTimeoutMaxMillis());
        this.stalls = new StallDetector(config.electionTimeoutMaxMillis());
        this.scans = new ScanPacer(runtime.background(), runtime.afterNanos(), clock);
        this.batcher = new EntryBatcher(
                new EntryPace(config.entriesInFlight(), log::roundTripNanos, clock),
                runtime.submitter(),
                runtime.parkNanos(),
                scans,
                new EntryTimes(stamps, state, clock),
                engine::accepting,
                new SkipLostGuard(admission, state::skippedBy, log::search, this::retryStalled, clock),
                new ReadTurns(output, clock, task -> runtime.afterNanos().accept(task, READ_LOOK_NANOS)),
                new LoadShedder(clock),
                parked,
                log::submit);
        this.pager = new Pager(
                state,
                new ItemMemory(1024L * config.itemMemoryKibibytes(), admission.heap()),
                log::spareDiskBytes,
                admission::allowsRewrites,
                parked,
                () -> engine.accepting() && state.takesTimeOfDay(),
                batcher::addUrgent,
                runtime.pager(),
                clock,
                fault -> runtime.fatal().accept("it cannot move items between heap and disk", fault));
        this.evictions = new Evictions(state, admission, batcher::addUrgent, clock);
        this.expiry = new SessionExpiry(self, admission.heap(), state, engine, runtime.background());
        admission.relyOn(pager::makesRoom);
        admission.treatAsPurges(evictions::hasOrdered);
    }

    private void retryStalled() {
        pager.retryStalled();
    }

    /** Returns the batcher, which the log tells what became of each entry. */
    public EntryBatcher batcher() {
        return batcher;
    }

    /** Returns the clock of replicated time, which the log tells when this node leads. */
    public EntryClock stamps() {
        return stamps;
    }

    /** Implements {@link OrderingEngine#submit}. */
    public void submit(Envelope envelope, Consumer<Outcome> answer) {
        if (engine.accepting()) {
            batcher.add(envelope, answer);
        } else {
            answer.accept(Outcome.rejected(Reason.NO_LEADER, "this node does not lead"));
        }
    }

    /** Notes that an entry of any leader was applied and answered. Apply thread; does not block. */
    public void applied(int requests) {
        scans.applied(requests);
        pager.applied();
    }

    /**
     * Orders an empty entry if replicated time must advance, or if the log stands still. For one thread.
     *
     * @param wanted whether the engine itself needs entries
     * @param leads  whether this node can add to the log, even if it accepts no requests
     * @param begins whether it was elected, and waits for its first entry
     * @return false if only an election can help
     */
    public boolean keepLogMoving(boolean wanted, boolean leads, boolean begins) {
        boolean needsTime = engine.accepting() && (state.needsTime() || wanted);
        boolean awaited = leads && batcher.busy();
        StallDetector.Remedy remedy = stalls.look(state.deliveredIndex(), needsTime, awaited, begins);
        if (remedy == StallDetector.Remedy.ELECTION) {
            return false;
        }
        if (remedy == StallDetector.Remedy.ENTRY || (!awaited && needsTime && state.nextDueNanos() <= stamps.next())) {
            addEmptyEntry();
        }
        return true;
    }

    /** Orders an entry without requests, if the disk has space for it. */
    public void addEmptyEntry() {
        if (admission.forTime()) {
            batcher.addEmpty();
        }
    }

    /** Lets the pager look at the state, and submits parked requests again. Does not block. */
    public void page() {
        pager.tick();
        if (engine.accepting()) {
            pager.run(evictions::look);
        }
    }

    /** Closes idle sessions if the heap is short. */
    public void expireSessions() {
        expiry.look();
    }
}
