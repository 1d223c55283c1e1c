package org.ftqueue.statemachine;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.report.HeldTake;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.MemoryFigures;
import org.ftqueue.report.QueueLeases;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.Sight;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.chat.ChatStateMachine;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.meter.JobMeter;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.RestoredQueues;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.statemachine.queue.view.OutcomeCounts;
import org.ftqueue.statemachine.queue.view.QueueCounts;
import org.ftqueue.statemachine.queue.view.QueueListing;
import org.ftqueue.statemachine.queue.view.SeenQueues;
import org.ftqueue.wire.CertificateNote;

/**
 * This node's copy of the replicated state, shared between the thread that applies entries and those that look at it.
 * One lock, held for one entry or one look at a time; everything beside it (waiters, watchers, digests) belongs to this node
 * alone and never influences the state.
 */
public final class Replica implements ReplicatedStateMachine, LocalView {
    /** The lowest level of a restored or recovered cluster. Its queues can be paused, and its first entry lets the numbers jump. */
    public static final Level RESTORED_LEVEL = Level.EIGHTH;

    private static final int HEAP_RESERVE_BYTES = 4 << 20;
    private static final byte[] NO_RESERVE = {};

    private static final int DIGESTS_REMEMBERED = 64;
    private static final String BEHIND =
            "this node was restarted, and does not know the current rights until it has caught up with a leader";
    private static final String NOT_FOUNDED =
            "this node is still starting, and does not know the rights until it has heard from a leader";

    private final Executor background;
    private final StateMachineHost host;
    private final ItemWaiters waiters;
    private final EndWaiters ends;
    private final WaitBudget waitBudget = new WaitBudget();
    private final LoginWatchers watchers;
    private final AtomicLong tickets = new AtomicLong();
    private final Map<Long, Digest> digests = new LinkedHashMap<>();

    /** Of the state, for those who look without the lock; so is the next. */
    private volatile Optional<Level> level = Optional.empty();

    private volatile boolean accessControlled;
    private volatile Set<String> revokedCertificates = Collections.emptySet();
    private volatile Map<String, RevokedCertificate> revocations = Collections.emptyMap();
    private volatile List<CertificateNote> nodeCertificates = List.of();

    /** Null where callers have no certificates; so is the next. */
    private volatile Restart restart;

    private volatile Runnable revocationsChanged;

    private final QueueStateMachine queues;
    private final ChatStateMachine chat;
    private final TrafficMeter traffic;
    private final Backlog backlog;

    private volatile BugGuard bugs = BugGuard.NONE;
    private volatile Optional<BrokenState> broken = Optional.empty();

    @SuppressWarnings("unused") // It only takes space.
    private byte[] heapReserve = NO_RESERVE;

    private long awaitedIndex = Long.MAX_VALUE;
    private Runnable atAwaitedIndex = () -> {};

    /** What the node knows about the time before it was started. Called on any thread, never under the replica's lock. */
    public interface Restart {
        /** Returns whether entries that were applied before the restart may not have been applied again. */
        boolean isBehind();

        /** Returns whether access control was on. */
        boolean wasAccessControlled();
    }

    /** Of a node that does not tell how fast its queues are. */
    public Replica(Executor background) {
        this(background, () -> 0);
    }

    /**
     * @param background runs digests and long reads, one after the other
     * @param nanos      a clock that only goes forward
     */
    public Replica(Executor background, LongSupplier nanos) {
        this(background, nanos, Chunks.NONE);
    }

    /** @param chunks keeps the items that the log moves out of the heap */
    public Replica(Executor background, LongSupplier nanos, Chunks chunks) {
        this.background = background;
        this.traffic = new TrafficMeter(nanos, this::waitingFor, this::waiting);
        this.queues = new QueueStateMachine(
                new QueueChanges() {
                    @Override
                    public void itemsArrived(int queueId) {
                        waiters.changed(queueId);
                    }

                    @Override
                    public void queueDestroyed(int queueId) {
                        waiters.changed(queueId);
                    }
                },
                traffic,
                chunks);
        this.chat = new ChatStateMachine(new ChatStateMachine.Changes() {
            @Override
            public void mailArrived(LoginId recipient) {
                watchers.mailArrived(recipient);
            }

            @Override
            public void loginEnded(LoginId login, Reason why) {
                watchers.loginEnded(login, why);
            }
        });
        this.waiters = new ItemWaiters(queues, nanos);
        this.host = new StateMachineHost(queues, chat, this::rememberDigest);
        this.ends = new EndWaiters(queues, host, waiters, waitBudget, this);
        queues.watchEnds(ends);
        this.watchers = new LoginWatchers(chat, host);
        this.backlog = new LockedBacklog(host.backlog(), this);
    }

    // ---- Bugs

    /** From now on, a read or a meter that throws fails alone. Without this call its exception passes, so that tests see it. */
    public synchronized void confineBugs(BugGuard guard) {
        bugs = guard;
        host.confineBugs(guard);
    }

    /** Returns why the state is half changed, if it is. It then gives no snapshot and no stale read. Any thread; never blocks. */
    public Optional<BrokenState> broken() {
        return broken;
    }

    /** Runs the task once, under the lock, when the state has reached this index, and before that entry is answered. */
    public synchronized void whenApplied(long index, Runnable task) {
        awaitedIndex = index;
        atAwaitedIndex = task;
    }

    private void noteIndex() {
        if (host.deliveredIndex() >= awaitedIndex) {
            awaitedIndex = Long.MAX_VALUE;
            atAwaitedIndex.run();
        }
    }

    /** Sets heap aside, so that {@link #broken} also describes an entry that has filled the heap with parts of the state. */
    public synchronized void reserveHeapForFailure() {
        heapReserve = new byte[HEAP_RESERVE_BYTES];
    }

    /** Ends the session or removes the schedule that would repeat this request. For a replica that no engine drives. */
    public synchronized void endSourceOf(Envelope request) {
        host.endSourceOf(request);
    }

    /** See {@link RestoredQueues#keepUniqueKeys}. Call it before {@link #refound}. */
    public synchronized void keepUniqueKeys(int random) {
        queues.restored().keepUniqueKeys(host.deliveredIndex() / StateMachineHost.ERA, random);
    }

    // ---- Delivery

    @Override
    public synchronized void deliver(OrderedEntry entry, Answers answers) {
        boolean own = answers != Answers.IGNORED;
        queues.jobEvents().collect(jobMeter().measures(own));
        try {
            host.deliver(entry, answers);
        } catch (RuntimeException | Error e) {
            heapReserve = NO_RESERVE;
            broken = Optional.of(host.brokenAt(entry, own, e));
            throw e;
        }
        noteIndex();
        try {
            JobMeter.Entry applied = new JobMeter.Entry(host.stampNanos(), host.dayMillis(), own);
            jobMeter().record(applied, queues.jobEvents().finish());
        } catch (RuntimeException bug) {
            bugs.caught("the meter of job times", bug);
        }
        noteLevel();
        waiters.entryApplied(host.deliveredIndex());
        ends.entryApplied();
        watchers.entryApplied(host.deliveredIndex());
    }

    @Override
    public synchronized long deliveredIndex() {
        return host.deliveredIndex();
    }

    @Override
    public synchronized long stampNanos() {
        return host.stampNanos();
    }

    @Override
    public synchronized long dayMillis() {
        return host.dayMillis();
    }

    @Override
    public boolean takesTimeOfDay() {
        return level.isPresent() && LevelRule.TIME_OF_DAY.appliesAt(level.get());
    }

    @Override
    public boolean countsOutages() {
        return level.isPresent() && LevelRule.OUTAGES_COUNT.appliesAt(level.get());
    }

    @Override
    public synchronized boolean needsTime() {
        return host.needsTime();
    }

    @Override
    public synchronized boolean needsExactTime() {
        return host.needsExactTime();
    }

    @Override
    public void caughtUp() {
        waiters.caughtUp();
    }

    @Override
    public void admitted(Envelope request) {
        if (!waiters.holdsTakes()) {
            return;
        }
        for (QueueRef queue : PushedQueues.of(request)) {
            Runnable take;
            synchronized (this) {
                take = waiters.takeForPush(queue);
            }
            if (take != null) {
                take.run();
            }
        }
    }

    @Override
    public boolean holdsUpNothing(Envelope request, long untilNanos) {
        List<Lease> leases = AcknowledgedLeases.of(request);
        synchronized (this) {
            return !leases.isEmpty()
                    && host.nextDueNanos() > untilNanos
                    && leases.stream()
                            .allMatch(lease -> !ends.watches(lease.queueId()) && queues.holdsUpNothing(lease));
        }
    }

    @Override
    public synchronized long nextDueNanos() {
        return host.nextDueNanos();
    }

    @Override
    public synchronized long heldBytes() {
        return host.heldBytes();
    }

    @Override
    public Backlog backlog() {
        return backlog;
    }

    @Override
    public synchronized Optional<Backlog.Skip> skippedBy(Envelope request) {
        return host.skippedBy(request);
    }

    @Override
    public synchronized Usage usage() {
        return host.usage();
    }

    @Override
    public synchronized Share shareOfCaller(Envelope request) {
        return host.shareOfCaller(request);
    }

    @Override
    public synchronized boolean wasExecuted(Envelope command) {
        return host.wasExecuted(command);
    }

    @Override
    public synchronized boolean isRetryByToken(Envelope command) {
        return host.isRetryByToken(command);
    }

    @Override
    public boolean isEviction(Envelope request) {
        return host.isEviction(request);
    }

    @Override
    public synchronized long acknowledgedBytes(Envelope command) {
        return host.acknowledgedBytes(command);
    }

    @Override
    public synchronized List<Claim> claims(Envelope request) {
        return host.claims(request);
    }

    @Override
    public synchronized long addedBytes(Envelope request) {
        return host.addedBytes(request);
    }

    @Override
    public synchronized Supplier<SpaceOwner.Largest> largestOwners() {
        return host.largestOwners();
    }

    /** See {@link StateMachineHost#owners}. */
    public synchronized Supplier<Stream<SpaceOwner>> owners() {
        return host.owners();
    }

    @Override
    public synchronized boolean mayKnow(Envelope request, Label queue) {
        return host.mayKnow(request, queue);
    }

    @Override
    public synchronized Supplier<List<SessionId>> idleSessions(long keepBytes, int most) {
        return host.idleSessions(keepBytes, most);
    }

    @Override
    public synchronized Frozen freeze() {
        if (broken.isPresent()) {
            throw new IllegalStateException("the state is half changed, and must not be stored");
        }
        return host.freeze();
    }

    @Override
    public synchronized void restore(InputStream snapshot) throws IOException {
        try {
            host.restore(snapshot);
        } catch (RuntimeException e) {
            broken = Optional.of(BrokenState.outsideEntry(e));
            throw e;
        }
        broken = Optional.empty();
        noteIndex();
        noteLevel();
        waiters.restored(host.deliveredIndex());
        ends.restored();
        watchers.restored(host.deliveredIndex());
    }

    private void noteLevel() {
        accessControlled = host.access().isEnabled();
        boolean changed = level.isEmpty() || level.get() != host.level();
        if (changed && host.clusterId().isPresent()) {
            level = Optional.of(host.level());
        }
        nodeCertificates = host.access().nodeCertificates();
        // The same set until it changes.
        if (revokedCertificates != host.access().revokedCertificates()) {
            revocations = host.access().revocations();
            revokedCertificates = host.access().revokedCertificates();
            if (revocationsChanged != null) {
                revocationsChanged.run();
            }
        }
    }

    /**
     * From now on, judges neither keys nor rights while the node is behind.
     *
     * @param changed called when {@link #revokedCertificates} may have changed, under the replica's lock; must not block
     */
    public void guard(Restart start, Runnable changed) {
        restart = start;
        revocationsChanged = changed;
    }

    /** The serial numbers of the revoked certificates, as far as this node has applied its log. As {@link #level}. */
    public Set<String> revokedCertificates() {
        return revokedCertificates;
    }

    /** Returns the revocation of the certificate with this serial number. As {@link #level}. */
    public Optional<RevokedCertificate> revocationOf(String serialNumber) {
        return Optional.ofNullable(revocations.get(serialNumber));
    }

    /** Returns the certificates that members and candidates have presented. As {@link #level}. */
    public List<CertificateNote> nodeCertificates() {
        return nodeCertificates;
    }

    /** Null unless the caller's rights depend on entries that are not applied yet, or not again. Members have all. */
    Outcome.Rejected refusalWhileBehind(Identity caller) {
        if (restart == null || caller.kind() == Identity.Kind.NODE) {
            return null;
        }
        if (level.isEmpty()) {
            return new Outcome.Rejected(Optional.empty(), Reason.NO_LEADER, NOT_FOUNDED);
        }
        return restart.isBehind() && mayBeAccessControlled()
                ? new Outcome.Rejected(Optional.empty(), Reason.NO_LEADER, BEHIND)
                : null;
    }

    /** Returns whether callers need rights, or a node with TLS cannot rule that out yet. As {@link #level}. */
    public boolean mayBeAccessControlled() {
        // In this order, since the founding sets the level last.
        return (restart != null && (level.isEmpty() || (restart.isBehind() && restart.wasAccessControlled())))
                || accessControlled;
    }

    /**
     * Of the cluster, as far as this node has applied its log; empty until it is founded. Any thread, without waiting for
     * what is being applied.
     */
    public Optional<Level> level() {
        return level;
    }

    /** Whether callers need rights, as far as this node has applied its log. As {@link #level}. */
    public boolean isAccessControlled() {
        return accessControlled;
    }

    /** Makes this the state with which another cluster begins, at a later position. For a replica that no engine drives. */
    public synchronized void refound(UUID clusterId) {
        host.refound(clusterId);
        noteLevel();
    }

    /** Raises the level to {@link #RESTORED_LEVEL}, and returns whether it was lower. For a replica that no engine drives. */
    public synchronized boolean raiseRestored() {
        boolean raised = host.raiseRestored(RESTORED_LEVEL);
        noteLevel();
        return raised;
    }

    /** Returns whether a restored or recovered cluster begins at this log index. */
    public static boolean beginsEra(long index) {
        return index > 0 && index % StateMachineHost.ERA == 0;
    }

    /** Returns the queues, for a replica that no engine drives. */
    public RestoredQueues restoredQueues() {
        return queues.restored();
    }

    /** Returns the access keys, for a replica that no engine drives. */
    public synchronized List<KeyInfo> restoredKeys() {
        return host.access().keys(host.elapsedNanos());
    }

    /** Executes a command of access control without a log entry, for a replica that no engine drives. */
    public synchronized Outcome changeRestoredAccess(Identity caller, byte[] command) {
        Outcome outcome = host.access().apply(Position.NONE, host.elapsedNanos(), Optional.of(caller), command);
        noteLevel();
        return outcome;
    }

    /**
     * Lowers the heap that references to the chunks of groups may take, so that a simulation reaches that limit. It changes answers, so
     * all replicas need the same value before their first entry. A node never calls it.
     */
    public synchronized void limitGroupReferences(long bytes) {
        queues.limitGroupReferences(bytes);
    }

    /** Returns the schedules as they are now; later changes do not show. Any thread. */
    public synchronized Collection<StoredSchedule> schedules() {
        return queues.storedSchedules();
    }

    // ---- LocalView

    @Override
    public LocalView forCaller(Identity caller) {
        return new CallerView(this, caller);
    }

    /** Null if the caller has this right on the cluster, or access control is off. */
    synchronized Outcome refusal(Right right, Identity caller) {
        Outcome keyless = keyRefusal(caller);
        return keyless == null
                ? host.access().permissions(Optional.of(caller)).refusal(new Position(host.deliveredIndex(), 0), right)
                : keyless;
    }

    synchronized Outcome keyRefusal(Identity caller) {
        return host.keyRefusal(new Position(host.deliveredIndex(), 0), Optional.of(caller));
    }

    @Override
    public Identity holder(String keyId, String hash) {
        if (restart != null && restart.isBehind()) {
            throw new RejectedException(Reason.BUSY, BEHIND);
        }
        synchronized (this) {
            return host.access().holder(host.elapsedNanos(), keyId, hash);
        }
    }

    /** Of a caller without a certificate. */
    @Override
    public Outcome staleRead(Machine machine, byte[] query) {
        return staleRead(machine, query, Identity.UNKNOWN);
    }

    Outcome staleRead(Machine machine, byte[] query, Identity caller) {
        StateMachine.Reading reading;
        long index;
        synchronized (this) {
            if (broken.isPresent()) {
                return Outcome.rejected(Reason.STOPPING, "this node halts");
            }
            reading = host.readNow(machine, query, Optional.of(caller));
            index = host.deliveredIndex();
            if (reading instanceof StateMachine.Reading.Now now && now.outcome() == Backlog.NOT_LOADED) {
                Position at = new Position(index, 0);
                return bugs.around(at, () -> queues.topOnDisk(at, query)).get();
            }
        }
        if (!(reading instanceof StateMachine.Reading.Later later)) {
            return ((StateMachine.Reading.Now) reading).outcome();
        }
        // This thread serves other connections too, and only the engine paces scans.
        return later.evaluation() instanceof Scan
                ? Outcome.rejected(
                        new Position(index, 0), Reason.MALFORMED, "a stale read cannot list items; use a strict read")
                : later.evaluation().get();
    }

    @Override
    public Outcome refusal(Right right) {
        return refusal(right, Identity.UNKNOWN);
    }

    @Override
    public Waiter awaitItem(QueueRef queue, long afterIndex, long ticket, Runnable wake, int callBytes) {
        return awaitItem(queue, afterIndex, ticket, wake, callBytes, Identity.UNKNOWN);
    }

    synchronized Waiter awaitItem(
            QueueRef queue, long afterIndex, long ticket, Runnable wake, int callBytes, Identity caller) {
        Position now = new Position(host.deliveredIndex(), 0);
        Outcome keyless = keyRefusal(caller);
        if ((keyless == null ? queues.waitRefusal(now, queue, host.access().permissions(Optional.of(caller))) : keyless)
                instanceof Outcome.Rejected refusal) {
            throw new RejectedException(refusal.reason(), refusal.hint());
        }
        int labelBytes = queue instanceof QueueRef.ByLabel named ? named.label().utf8().length : 0;
        WaitBudget.Charge charge =
                waitBudget.charge(queues.idOf(queue).orElse(WaitBudget.NO_QUEUE), labelBytes + callBytes);
        ItemWaiters.Waiting waiting = waiters.add(queue, afterIndex, ticket, wake, host.deliveredIndex());
        long lagNanos = waiters.lagNanos(host.stampNanos());
        boolean onlyReads = !queues.mayTake(queue, host.access().permissions(Optional.of(caller)));
        return new Waiter() {
            @Override
            public void cancel() {
                synchronized (Replica.this) {
                    waiters.remove(waiting);
                    charge.release();
                }
            }

            @Override
            public void hold(HeldTake take) {
                synchronized (Replica.this) {
                    waiters.hold(waiting, take);
                }
            }

            @Override
            public boolean isStalled() {
                synchronized (Replica.this) {
                    return waiters.isStalled(waiting);
                }
            }

            @Override
            public WaitState check() {
                synchronized (Replica.this) {
                    boolean allowed = keyRefusal(caller) == null
                            && (onlyReads || queues.mayTake(queue, host.access().permissions(Optional.of(caller))));
                    return !allowed || (waiters.isStale(lagNanos, host.stampNanos()) && host.needsTime())
                            ? WaitState.RETRY
                            : waiters.check(waiting);
                }
            }
        };
    }

    /** Sets the heap that all waits may take, so that a test reaches that limit. A node never calls it. */
    public synchronized void limitWaits(long bytes) {
        waitBudget.limit(bytes);
    }

    @Override
    public Waiter awaitEnd(byte[] query, Runnable wake) {
        return awaitEnd(query, wake, Identity.UNKNOWN);
    }

    synchronized Waiter awaitEnd(byte[] query, Runnable wake, Identity caller) {
        return ends.add(query, wake, caller);
    }

    @Override
    public Predicate<Label> readableQueues() {
        return readableQueues(Identity.UNKNOWN);
    }

    synchronized Predicate<Label> readableQueues(Identity caller) {
        if (keyRefusal(caller) instanceof Outcome.Rejected refusal) {
            throw new RejectedException(refusal.reason(), refusal.hint());
        }
        return new Readable(host.access().permissions(Optional.of(caller)));
    }

    /** Equal to another while the caller's grants stay the same. */
    private record Readable(Permissions rights) implements Predicate<Label> {
        @Override
        public boolean test(Label queue) {
            return rights.has(Right.READ, queue);
        }
    }

    @Override
    public Sight sight() {
        return sight(Identity.UNKNOWN);
    }

    synchronized Sight sight(Identity caller) {
        if (!host.access().isEnabled() || !LevelRule.FIGURES_NEED_RIGHTS.appliesAt(host.level())) {
            return Sight.ALL;
        }
        if (keyRefusal(caller) != null) {
            return Sight.NODE;
        }
        Permissions rights = host.access().permissions(Optional.of(caller));
        if (rights.seesAllFigures()) {
            return Sight.all(caller.withoutKey());
        }
        return new Sight(
                Sight.Scope.OWN, caller.withoutKey(), rights.isEmpty() ? Sight.NODE.queues() : new Readable(rights));
    }

    @Override
    public Map<QueueRef, QueueLeases> leasesOf(Set<QueueRef> wanted) {
        Supplier<Map<QueueRef, QueueLeases>> leases;
        synchronized (this) {
            leases = queues.leasesOf(wanted);
        }
        return leases.get();
    }

    @Override
    public synchronized Optional<QueueLeases.Holder> holderOf(Lease lease) {
        return queues.holderOf(lease);
    }

    @Override
    public long nextTicket() {
        return tickets.incrementAndGet();
    }

    @Override
    public Watch watchLogin(LoginId login, LoginListener listener) {
        return watchLogin(login, listener, Identity.UNKNOWN);
    }

    synchronized Watch watchLogin(LoginId login, LoginListener listener, Identity caller) {
        LoginWatchers.Watching watching = watchers.add(login, listener, caller, host.deliveredIndex());
        return () -> {
            synchronized (Replica.this) {
                watchers.remove(watching);
            }
        };
    }

    @Override
    public Optional<Digest> digestAt(long index) {
        synchronized (digests) {
            return Optional.ofNullable(digests.get(index));
        }
    }

    private void rememberDigest(Supplier<Digest> computation) {
        background.execute(() -> bugs.run("a digest", () -> {
            Digest digest = computation.get();
            synchronized (digests) {
                digests.put(digest.position().index(), digest);
                if (digests.size() > DIGESTS_REMEMBERED) {
                    digests.remove(digests.keySet().iterator().next());
                }
            }
        }));
    }

    // ---- figures

    private synchronized int waitingFor(int queueId) {
        return waiters.count(queueId);
    }

    private synchronized int waiting() {
        return waiters.count();
    }

    /** From now on clients are served, and what comes and goes is counted. */
    public synchronized void countAnew() {
        queues.countAnew();
        jobMeter().caughtUp();
    }

    /** Returns the wait and run times of jobs. Any thread may use it, without the lock. */
    public JobMeter jobMeter() {
        return traffic.jobMeter();
    }

    /** Notes how far each queue is, for its rates and its standstill. Takes a moment for each queue, without the lock. */
    public void markTraffic() {
        Supplier<QueueCounts> counts;
        QueueListing listing;
        synchronized (this) {
            counts = queues.counts();
            listing = queues.listing();
        }
        traffic.mark(counts.get());
        traffic.standstills().mark(listing);
    }

    /** For a node that never calls {@link #markTraffic}: its descriptions of queues have no diagnosis. */
    public void omitDiagnoses() {
        traffic.standstills().leaveUnused();
    }

    @Override
    public void takeRefused(int queueId) {
        traffic.standstills().takeRefused(queueId);
    }

    /** Advances the span of the recent outcomes, if that is due. For one thread at a time. */
    public void markOutcomes() {
        traffic.markOutcomes(() -> outcomeCounts().get());
    }

    private synchronized Supplier<OutcomeCounts> outcomeCounts() {
        return queues.outcomeCounts();
    }

    /** Rates are not known until there are marks again. */
    public void forgetTraffic() {
        traffic.forget();
    }

    /**
     * The queues as they are here. Takes a moment for each, without the lock.
     *
     * @param most queues that are told apart
     */
    public QueueOverview queueOverview(int most) {
        Supplier<QueueOverview> overview;
        synchronized (this) {
            overview = queues.overview(most);
        }
        return overview.get();
    }

    /** As {@link #queueOverview(int)}, of the queues in a sight that does not show all. Its totals are the sums of those queues. */
    public QueueOverview queueOverview(int most, Sight sight) {
        Supplier<QueueOverview> overview;
        synchronized (this) {
            overview = queues.overview(most, sight, host.access().permissions(Optional.of(sight.caller())));
        }
        return overview.get();
    }

    /** Returns the queues in a sight. Takes a moment for each queue, without the lock. */
    public SeenQueues seenQueues(Sight sight) {
        QueueListing listing;
        synchronized (this) {
            listing = queues.listing();
        }
        return SeenQueues.of(listing, sight);
    }

    /** Returns what the metrics show of memory and sessions. Takes a moment for each identity that has a session. */
    public synchronized MemoryFigures memoryFigures() {
        return host.memoryFigures();
    }

    /** Figures of this copy at one moment. */
    public record Figures(
            Optional<UUID> clusterId, long appliedIndex, int sessions, int queues, long items, int accounts) {}

    public synchronized Figures figures() {
        return new Figures(
                host.clusterId(),
                host.deliveredIndex(),
                host.sessionCount(),
                queues.queueCount(),
                queues.itemCount(),
                chat.accountCount());
    }
}
