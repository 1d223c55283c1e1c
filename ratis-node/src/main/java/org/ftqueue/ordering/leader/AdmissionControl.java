package org.ftqueue.ordering.leader;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.NodeSpace;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Shortage;
import org.ftqueue.wire.SessionCodec;
import org.ftqueue.wire.demand.Demand;
import org.ftqueue.wire.demand.FailureReasons;
import org.ftqueue.wire.demand.TokenLimit;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what a leader or a majority has no room for, before it is in the log. One follower that is full must not keep the
 * others from working; it protects itself with {@code FollowerSpace}. Thread-safe.
 *
 * <p>While there is a {@link Shortage}, the state works out the {@link Claim}s of each request, and every {@link Reserve} in use must
 * allow them. Remembered answers belong to no queue, and have limits of their own.
 *
 * <p>A request is refused only for what the state holds. What requests in flight may add is an upper bound and often far too
 * high, so it only defers a request until they are applied.
 */
public final class AdmissionControl implements EntryBatcher.Admission {
    /** Requests that lease nothing may always be in flight with this much, so that they still form batches. */
    private static final long LEAST_IN_FLIGHT_BYTES = 256 << 10;

    private static final EntryAdmission.Decision DEFER = new EntryAdmission.Defer();

    private static final EntryAdmission.Decision ACKNOWLEDGE_FIRST = new EntryAdmission.Refuse(Outcome.rejected(
            Reason.BUSY,
            "the sessions of this identity hold too many answers; acknowledge all earlier answers of the session, and send"
                    + " this request again"));

    private static final EntryAdmission.Decision SPILLING = new EntryAdmission.Refuse(
            Outcome.rejected(Reason.BUSY, "items are being moved to disk; send this request again"));

    private static final EntryAdmission.Decision AWAIT_REPORTS = new EntryAdmission.Refuse(Outcome.rejected(
            Reason.BUSY, "the disks of the followers are nearly full, and are being checked; send this request again"));

    private static final EntryAdmission.Decision AWAIT_SNAPSHOT = new EntryAdmission.Refuse(Outcome.rejected(
            Reason.BUSY, "the disk is nearly full, and a snapshot is being written; send this request again"));

    private static final String ONLY_PURGES = "; it rejects all requests except purge and destroy";

    /** Pushes in flight may pass the heap's first limit by this part of its reserve. */
    private static final int OVERSHOOT_SHARE = 16;

    /** About what a short command takes of the log beside its own bytes. */
    private static final int ENVELOPE_BYTES = 64;

    private final NodeId self;
    private final DiskSpace disk;
    private final HeapBudget heap;
    private final StateMemory state;
    private final EventLog events;
    private final LeaseWindows windows;
    private final Refusals refusals;

    /** The sum of {@link Demand#mostBytes} over the requests in flight. */
    private final AtomicLong inFlightBytes = new AtomicLong();

    private final AtomicLong addedBytes = new AtomicLong();
    private final AtomicBoolean warned = new AtomicBoolean();

    private volatile Shortage shortage = Shortage.NONE;
    private volatile boolean bulkFits;
    private volatile Optional<String> reported = Optional.empty();
    private volatile Supplier<MajoritySpace> followers = () -> MajoritySpace.UNKNOWN;

    /** The entries in flight that have admitted a request. */
    private final Queue<Entry> unreleased = new ConcurrentLinkedQueue<>();

    /** Whether items are on their way to disk, so that a full heap is no reason for a definite refusal. */
    private volatile BooleanSupplier makingRoom = () -> false;

    private volatile Predicate<Envelope> evicts = request -> false;

    public AdmissionControl(
            NodeId self, DiskSpace disk, HeapBudget heap, StateMemory state, Clock clock, EventLog events) {
        this.windows = new LeaseWindows(clock);
        this.refusals = new Refusals(state, clock);
        this.self = self;
        this.disk = disk;
        this.heap = heap;
        this.state = state;
        this.events = events;
    }

    HeapBudget heap() {
        return heap;
    }

    /** @param spilling returns whether the heap will soon hold less; any thread */
    void relyOn(BooleanSupplier spilling) {
        makingRoom = spilling;
    }

    /** Looks how things stand, for {@link #shortage} and {@link #forTime}. */
    public void look() {
        look(state.usage());
        bulkFits = BulkEntries.fit(heap, pushableDiskBytes());
        // Only here, or a state at its limit would log with every entry.
        if (reported.isEmpty() && warned.getAndSet(false)) {
            events.room(Optional.empty());
        }
    }

    private Shortage look(StateMemory.Usage usage) {
        Shortage now = Shortage.of(self, disk, heap, usage, followers.get());
        Optional<String> line = now.exists() ? describe(now) : Optional.empty();

        shortage = now;
        reported = line;
        if (line.isPresent() && !warned.getAndSet(true)) {
            events.room(line);
        }
        return now;
    }

    private Optional<String> describe(Shortage now) {
        return now.reserves().stream()
                .filter(reserve -> !isSpilling(reserve))
                .findFirst()
                .map(reserve -> reserve.description()
                        + (now.loggableBytes() < 0
                                ? ONLY_PURGES
                                : "; it rejects requests that add data to large queues"));
    }

    private boolean isSpilling(Reserve reserve) {
        return reserve.resource() == Reserve.Resource.HEAP && makingRoom.getAsBoolean();
    }

    /** Admits what adds only as far as the disks of the followers allow it too. The supplier must not block. */
    public void alsoRequire(Supplier<MajoritySpace> spaceOfFollowers) {
        followers = spaceOfFollowers;
    }

    /** Lets these requests use the end of the disk, as purges do. The predicate must not block. */
    void treatAsPurges(Predicate<Envelope> evictions) {
        evicts = evictions;
    }

    /** Returns how much this node and a majority can write until pushes are refused; negative while they are. */
    long pushableDiskBytes() {
        return Math.min(disk.pushableBytes(), followers.get().pushableBytes());
    }

    long diskReserveBytes() {
        return disk.reserveBytes();
    }

    boolean isMakingRoom() {
        return makingRoom.getAsBoolean();
    }

    /** Returns the length of all admitted commands that add to the state. */
    public long addedBytes() {
        return addedBytes.get();
    }

    /** Returns whether the log has begun to use the last of this node's disk, so that another node should lead. */
    public boolean isDiskFull() {
        Shortage now = shortage;
        return now.level() == DiskSpace.Level.NONE && !now.awaitsSnapshot();
    }

    /** Returns whether items may go through the log although no request waits for them. */
    boolean allowsRewrites() {
        return shortage.reserves().stream().allMatch(Reserve::allowsRewrites);
    }

    /**
     * Returns how near this node is to its limits.
     *
     * @param chunkBytes the length of its chunks
     */
    public NodeSpace space(long chunkBytes) {
        long held = state.usage().heldBytes();
        long stored = chunkBytes + held;
        return new NodeSpace(
                new NodeSpace.Use(held, heap.firstLimitBytes(), heap.reserveBytes()),
                new NodeSpace.Use(stored, Math.max(0, stored + disk.pushableBytes()), disk.reserveBytes()),
                refusals.largest());
    }

    /** Whether the log has room for an entry that only lets time go on. */
    public boolean forTime() {
        return shortage.loggableBytes() >= 0;
    }

    /** What there is too little of, in one line; empty if there is enough of everything. */
    public Optional<String> shortage() {
        return reported;
    }

    @Override
    public boolean allowsBulk() {
        return bulkFits && !shortage.exists();
    }

    @Override
    public EntryAdmission begin() {
        // In this order, so that an entry that is applied in between is counted twice rather than not at all.
        long before = inFlightBytes.get();
        int longestBefore = 0;
        for (Entry earlier : unreleased) {
            longestBefore = Math.max(longestBefore, earlier.longestCommandBytes);
        }
        StateMemory.Usage usage = state.usage();
        Shortage now = look(usage);
        if (!now.exists() || now.reserves().stream().noneMatch(Reserve::pacesLeases)) {
            windows.clear();
        }
        return new Entry(before, Math.max(usage.largestItemBytes(), longestBefore), usage, now);
    }

    private final class Entry implements EntryAdmission {
        private final long beforeBytes;
        private final StateMemory.Usage usage;
        private final Shortage lack;
        private long ownBytes;
        private long loggedBytes;

        /** How many items the paced requests of this entry ask for. */
        private long pacedLeases;

        /** Of the state and of earlier entries in flight. */
        private final int largestItemBytes;

        /** The state does not have the items of this entry yet; -1 while it has no request. Submitting thread. */
        private int longestCommandBytes = -1;

        Entry(long beforeBytes, int largestItemBytes, StateMemory.Usage usage, Shortage lack) {
            this.largestItemBytes = largestItemBytes;
            this.beforeBytes = beforeBytes;
            this.usage = usage;
            this.lack = lack;
        }

        @Override
        public Decision decide(Envelope request) {
            Decision decision = decideNow(request);
            // It may be the retry of a command in flight, which a refusal would declare not executed.
            boolean refused = decision instanceof Refuse || decision instanceof Instead;
            return refused && beforeBytes > 0 && request.kind() == Envelope.Kind.COMMAND ? DEFER : decision;
        }

        private Decision decideNow(Envelope request) {
            Envelope envelope = TokenLimit.within(heap.firstLimitBytes(), request);
            if (lack.awaitsSnapshot()) {
                return AWAIT_SNAPSHOT;
            }
            Demand demand = Demand.of(envelope, Math.max(largestItemBytes, longestCommandBytes));
            if (!fitsLog(envelope, demand)) {
                // Only a smaller heap lets the next snapshot fit.
                return loggedBytes > 0
                        ? DEFER
                        : refusals.of(
                                envelope,
                                Reserve.Resource.HEAP,
                                "node " + self + " has " + disk.describe() + ONLY_PURGES);
            } else if (mustWait(demand)) {
                return DEFER;
            }
            Decision decision = judge(envelope, demand);
            if (decision instanceof Admit) {
                loggedBytes += logBytes(envelope);
                if (demand.kind() == Demand.Kind.ADDITION) {
                    addedBytes.addAndGet(logBytes(envelope));
                }
                ownBytes += demand.mostBytes();
                inFlightBytes.addAndGet(demand.mostBytes());
                if (longestCommandBytes < 0) {
                    unreleased.add(this);
                }
                longestCommandBytes = Math.max(longestCommandBytes, envelope.command().length);
                return decision;
            }
            // A retry gets its first answer, which takes no more memory; a refusal would say that it was not executed.
            boolean retry = envelope.kind() == Envelope.Kind.COMMAND && state.wasExecuted(envelope);
            return retry ? new Admit(envelope) : decision;
        }

        private static long logBytes(Envelope envelope) {
            return (long) ENVELOPE_BYTES + envelope.command().length;
        }

        /** The end of the disk is kept for purges, and for the sessions that they need. */
        private boolean fitsLog(Envelope envelope, Demand demand) {
            long bytes = loggedBytes + logBytes(envelope);
            if (bytes <= lack.loggableBytes()) {
                return true;
            }
            boolean wayOut = demand.kind() == Demand.Kind.CLEARING
                    || demand.kind() == Demand.Kind.SESSION
                    || envelope.kind() == Envelope.Kind.CLOSE
                    || evicts.test(envelope);
            return wayOut && disk.unclaimedBytes() - bytes >= disk.floorBytes();
        }

        private long pendingBytes() {
            return beforeBytes + ownBytes;
        }

        private boolean mustWait(Demand demand) {
            long free = heap.secondLimitBytes() - usage.heldBytes();
            if (demand.kind() == Demand.Kind.ADDITION) {
                free = Math.max(0, heap.firstLimitBytes() - usage.heldBytes()) + heap.reserveBytes() / OVERSHOOT_SHARE;
            } else if (demand.kind() != Demand.Kind.LEASES) {
                free = Math.max(free, Math.max(LEAST_IN_FLIGHT_BYTES, heap.smallAnswerBytes() - usage.sessionBytes()));
            }
            return demand.kind() != Demand.Kind.NOTHING && pendingBytes() > 0 && pendingBytes() >= free;
        }

        private Decision judge(Envelope envelope, Demand demand) {
            if (envelope.kind() == Envelope.Kind.COMMAND && !acknowledgesAll(envelope) && exceedsShare(envelope)) {
                return ACKNOWLEDGE_FIRST;
            }
            if (demand.kind() == Demand.Kind.NOTHING) {
                return new Admit(envelope);
            } else if (demand.kind() == Demand.Kind.SESSION) {
                return open(envelope);
            } else if (demand.kind() == Demand.Kind.ADDITION && awaitsReports()) {
                return AWAIT_REPORTS;
            }
            return lack.exists() ? withClaims(envelope, demand, state.claims(envelope)) : new Admit(envelope);
        }

        /** Followers that are short already get a part of their reserve between two reports. */
        private boolean awaitsReports() {
            MajoritySpace majority = followers.get();
            long beyond = addedBytes.get() - majority.mostAddedBytes();
            return beyond
                    > (majority.shortage().isEmpty() ? 0 : (disk.reserveBytes() / 4 - majority.pushableBytes()) / 2);
        }

        private Decision withClaims(Envelope command, Demand demand, List<Claim> claims) {
            boolean keepsTexts = true;
            long leases = 0;
            for (Reserve reserve : lack.reserves()) {
                for (Claim claim : claims) {
                    if (claim.purpose() == Claim.Purpose.TEXT) {
                        keepsTexts &= reserve.allows(claim);
                        continue;
                    }
                    Decision objection = objection(command, reserve, claim);
                    // A refusal would tell an SDK that its first attempt had no effect.
                    if (objection != null && !state.isRetryByToken(command)) {
                        return objection;
                    }
                    leases += reserve.paces(claim) ? claim.items() : 0;
                }
            }
            Decision decision = withAnswer(keepsTexts ? command : FailureReasons.without(command), demand, claims);
            pacedLeases += decision instanceof Admit ? leases : 0;
            return decision;
        }

        /** Returns null if the reserve serves the claim now. */
        private @Nullable Decision objection(Envelope command, Reserve reserve, Claim claim) {
            long freeLeases = reserve.paces(claim) ? windows.freeLeases(claim, reserve) : Long.MAX_VALUE;
            if (!reserve.allows(claim) || freeLeases <= 0) {
                return isSpilling(reserve) ? SPILLING : refusals.of(command, reserve, claim);
            }
            boolean uncertain =
                    freeLeases <= pacedLeases || (claim.purpose() == Claim.Purpose.LOST_LEASE && pendingBytes() > 0);
            return uncertain ? DEFER : null;
        }

        private Decision withAnswer(Envelope command, Demand demand, List<Claim> claims) {
            if (usage.heldBytes() < heap.secondLimitBytes() || command.kind() != Envelope.Kind.COMMAND) {
                return new Admit(command);
            }
            Reserve reserve = lack.reserveOf(Reserve.Resource.HEAP).orElseThrow();
            List<Claim> answers = claims.stream()
                    .filter(claim -> claim.purpose() == Claim.Purpose.ANSWER)
                    .toList();
            boolean large = answers.isEmpty()
                    ? demand.kind() == Demand.Kind.LARGE_ANSWER
                    : !answers.stream().allMatch(reserve::fitsWholeQueue);
            return large ? withLargeAnswer(command) : withSmallAnswer(command);
        }

        private static boolean acknowledgesAll(Envelope command) {
            return command.acknowledgedThrough() == command.number() - 1 || command.isAcknowledgement();
        }

        /** Each session counts with one small answer, since that is never refused. */
        private static long withOneAnswerEach(long bytes, int sessions) {
            return bytes + (long) sessions * Demand.SMALL_ANSWER_BYTES;
        }

        /** Looks the caller up only if all sessions together exceed one share. */
        private boolean exceedsShare(Envelope request) {
            if (request.caller().isEmpty()
                    || withOneAnswerEach(usage.sessionBytes(), usage.sessions()) < heap.identityBytes()) {
                return false;
            }
            StateMemory.Share share = state.shareOfCaller(request);
            return withOneAnswerEach(share.bytes(), share.sessions()) >= heap.identityBytes();
        }

        private Decision open(Envelope open) {
            long needed = withOneAnswerEach(usage.heldBytes() + pendingBytes(), usage.sessions());
            if (exceedsShare(open) && state.shareOfCaller(open).sessions() >= SessionInfo.RESERVE) {
                return replacing(open, "for this identity");
            } else if (needed < heap.secondLimitBytes() || usage.sessions() < heap.leastSessions()) {
                return new Admit(open);
            } else if (needed - pendingBytes() < heap.secondLimitBytes()) {
                return DEFER;
            }
            return replacing(open, "than " + usage.sessions());
        }

        private Decision replacing(Envelope open, String limit) {
            return usage.sessionsEvictable()
                    ? new Admit(SessionCodec.replacingOpen(open))
                    : refuse(
                            Reason.NO_SPACE,
                            "it opens no more sessions " + limit
                                    + "; after 'ftq cluster upgrade' a new session replaces an" + " idle one");
        }

        private Decision withSmallAnswer(Envelope command) {
            return usage.sessionBytes() < heap.smallAnswerBytes() || acknowledgesAll(command)
                    ? new Admit(command)
                    : refuse(
                            Reason.BUSY, "acknowledge all earlier answers of the session, and send this request again");
        }

        /** A refused request would not free what it acknowledges, and live consumers would block each other for good. */
        private Decision withLargeAnswer(Envelope command) {
            long acknowledged = state.acknowledgedBytes(command);
            if (usage.sessionBytes() - acknowledged < heap.itemAnswerBytes()) {
                return new Admit(command);
            } else if (acknowledged > 0) {
                return new Instead(
                        SessionCodec.acknowledgementOf(command),
                        Outcome.rejected(Reason.BUSY, "sessions hold too many answers; send this request again"));
            }
            return refuse(
                    Reason.NO_SPACE,
                    "it delivers no items until sessions hold less; "
                            + (usage.sessionsEvictable()
                                    ? "'ftq session list' shows them"
                                    : "after 'ftq cluster upgrade' it closes idle ones"));
        }

        private Decision refuse(Reason reason, String consequence) {
            if (reason == Reason.NO_SPACE && makingRoom.getAsBoolean()) {
                return SPILLING;
            }
            return new Refuse(Outcome.rejected(
                    reason, "node " + self + " has " + heap.describe(usage.heldBytes()) + "; " + consequence));
        }

        @Override
        public void release() {
            unreleased.remove(this);
            inFlightBytes.addAndGet(-ownBytes);
        }
    }
}
