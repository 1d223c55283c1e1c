package org.ftqueue.ordering.leader;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.admission.AdmissionControl;
import org.ftqueue.ordering.leader.admission.AnnouncingAdmission;
import org.ftqueue.ordering.leader.admission.GuardedAdmission;
import org.ftqueue.ordering.leader.admission.SkipLostGuard;
import org.ftqueue.ordering.leader.paging.Pager;
import org.ftqueue.ordering.leader.paging.PagerThread;
import org.ftqueue.ordering.leader.turns.ScanPacer;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.PressureGauge;
import org.ftqueue.report.NodeSpace;
import org.jspecify.annotations.Nullable;

/** Connects batcher, admission, pager and the expiry of sessions. They are idle while the engine accepts no requests. Thread-safe. */
public final class LeaderServices {
    /** The period of {@link #keepLogMoving}. */
    public static final long LOG_LOOK_MILLIS = StallDetector.LOOK_MILLIS;

    /** The period of {@link #page}. */
    public static final long PAGE_MILLIS = Pager.TICK_MILLIS;

    /** The period of {@link #expireSessions}. */
    public static final long EXPIRY_MILLIS = 1_000;

    /** The time between the entries of an idle cluster with open sessions. A new leader loses at most so much replicated time. */
    private static final long IDLE_ENTRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How often waiting reads look for memory for their answers. */
    private static final long READ_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ReplicatedStateMachine state;
    private final PressureGauge gauge;
    private final AdmissionControl admission;
    private final EventLog events;
    private final OrderingEngine engine;
    private final EntryClock stamps;
    private final StallDetector stalls;
    private final ScanPacer scans;
    private final EntryBatcher batcher;
    private final Pager pager;
    private final SessionExpiry expiry;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Null before the first measurement. */
    private volatile @Nullable Pressure latest;

    /** Creates the services. Calls neither the engine nor the log, so both may still be under construction. */
    public LeaderServices(
            NodeId self,
            RaftConfig config,
            ReplicatedStateMachine state,
            DiskSpace disk,
            HeapBudget heap,
            OutputBudget output,
            OrderingEngine engine,
            LeaderLog log,
            LeaderRuntime runtime,
            EventLog events) {
        Clock clock = runtime.clock();
        this.state = state;
        this.events = events;
        ItemMemory items = new ItemMemory(1024L * config.itemMemoryKibibytes(), heap);
        this.gauge = new PressureGauge(self, disk, items, state, log::followers, this::canSpill);
        this.admission = new AdmissionControl(self, this::measure, state, clock);
        this.engine = engine;
        this.stamps = new EntryClock(clock, config.electionTimeoutMaxMillis());
        EntryPace pace = new EntryPace(config.entriesInFlight(), log::roundTripNanos, clock);
        this.stalls = new StallDetector(config.electionTimeoutMaxMillis(), pace::latestNanos);
        this.scans = new ScanPacer(runtime.background(), runtime.afterNanos(), clock);
        this.batcher = new EntryBatcher(
                pace,
                runtime.submitter(),
                runtime.parkNanos(),
                scans,
                new EntryTimes(stamps, state, clock),
                engine::accepting,
                AnnouncingAdmission.of(
                        GuardedAdmission.of(
                                new SkipLostGuard(admission, state::skippedBy, log::search, this::retryStalled, clock),
                                runtime.bugs()),
                        request -> announce(request, runtime.bugs())),
                () -> latest != null && BulkEntries.fit(latest),
                new ReadTurns(output, clock, task -> runtime.afterNanos().accept(task, READ_LOOK_NANOS)),
                new LoadShedder(clock),
                new ParkedRequests(clock, log::fsyncMillis),
                new LazyAcknowledgements(request -> holdsUpNothing(request, runtime.bugs()), clock),
                log::submit);
        this.pager = new Pager(
                state.backlog(),
                gauge,
                () -> engine.accepting() && state.takesTimeOfDay(),
                batcher::resumeParked,
                new PagerThread(
                        runtime.pager(),
                        clock,
                        batcher::addUrgent,
                        fault -> runtime.fatal().accept("it cannot move items between heap and disk", fault)));
        this.expiry = new SessionExpiry(self, heap, state, engine, runtime.background());
    }

    private void announce(Envelope request, BugGuard bugs) {
        try {
            state.admitted(request);
        } catch (RuntimeException bug) {
            bugs.caught("the search for a waiting take", bug);
        }
    }

    private boolean holdsUpNothing(Envelope request, BugGuard bugs) {
        try {
            return state.holdsUpNothing(request, stamps.next() + 2 * LazyAcknowledgements.WAIT_NANOS);
        } catch (RuntimeException bug) {
            bugs.caught("the look at a lazy acknowledgement", bug);
            return false;
        }
    }

    private boolean canSpill() {
        return pager.canSpill();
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
        if (engine.accepting() && !batcher.busy() && state.nextDueNanos() == ReplicatedStateMachine.AT_ONCE) {
            addEmptyEntry();
        }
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
        boolean needsTime = engine.accepting() && (wanted || state.needsExactTime() || sessionsNeedEntry());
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

    private boolean sessionsNeedEntry() {
        return state.needsTime() && stamps.next() - state.stampNanos() >= IDLE_ENTRY_NANOS;
    }

    /** Orders an entry without requests, if the disk has space for it. */
    public void addEmptyEntry() {
        if (latest == null || latest.disk().loggableBytes() >= 0) {
            batcher.addEmpty();
        }
    }

    /** Lets the pager look at the state, and submits parked requests again. Does not block. */
    public void page() {
        pager.tick();
    }

    private Pressure measure() {
        Pressure now = gauge.measure();
        latest = now;
        if (now.isShort() && now.shortage().isPresent() && !warned.getAndSet(true)) {
            events.room(now.shortage());
        }
        return now;
    }

    /** Measures heap and disks, also on a follower; call it about every second. Only this logs the end of a shortage, so not every entry does. */
    public void lookAtSpace() {
        if (measure().shortage().isEmpty() && warned.getAndSet(false)) {
            events.room(Optional.empty());
        }
    }

    /** Returns one line if pushes were refused at the last measurement. */
    public Optional<String> shortage() {
        return latest == null || !latest.isShort() ? Optional.empty() : latest.shortage();
    }

    /** Returns whether another node should lead, as of the last measurement. */
    public boolean isDiskFull() {
        return latest != null && latest.disk().full();
    }

    /** Returns the length of all admitted commands that add to the state. */
    public long addedBytes() {
        return admission.addedBytes();
    }

    /** Returns how near this node is to its limits, if its chunks have this length. */
    public NodeSpace space(long chunkBytes) {
        long held = state.heldBytes();
        long stored = chunkBytes + held;
        HeapBudget heap = gauge.items().heap();
        DiskSpace disk = gauge.disk();
        return new NodeSpace(
                new NodeSpace.Use(held, heap.firstLimitBytes(), heap.reserveBytes()),
                new NodeSpace.Use(stored, Math.max(0, stored + disk.pushableBytes()), disk.reserveBytes()),
                admission.refusals().largest().queues());
    }

    /** Closes idle sessions if the heap is short. */
    public void expireSessions() {
        expiry.look();
    }
}
