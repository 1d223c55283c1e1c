package org.ftqueue.ordering.leader;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.wire.SessionCodec;
import org.ftqueue.wire.demand.Demand;
import org.ftqueue.wire.demand.FailureReasons;
import org.ftqueue.wire.demand.TokenLimit;

/**
 * Refuses what a leader or a majority has no room for, before it is in the log. One follower that is full must not keep the
 * others from working; it protects itself with {@code FollowerSpace}. Thread-safe.
 *
 * <p>With little disk it refuses what adds to the state, near the end everything. The heap has two limits: at the first it
 * refuses what adds, at the second what takes memory in order to free it. Above the second limit only requests pass that make
 * the state grow by a bounded amount, and they suffice to drain it.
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

    /** About what a short command takes of the log beside its own bytes. */
    private static final int ENVELOPE_BYTES = 64;

    private final NodeId self;
    private final DiskSpace disk;
    private final HeapBudget heap;
    private final StateMemory state;
    private final EventLog events;

    /** The sum of {@link Demand#mostBytes} over the requests in flight. */
    private final AtomicLong inFlightBytes = new AtomicLong();

    private final AtomicLong addedBytes = new AtomicLong();

    private volatile Optional<Shortage> shortage = Optional.empty();
    private volatile Supplier<MajoritySpace> followers = () -> MajoritySpace.UNKNOWN;

    /** The entries in flight that have admitted a request. */
    private final Queue<Entry> unreleased = new ConcurrentLinkedQueue<>();

    /** Whether items are on their way to disk, so that a full heap is no reason for a definite refusal. */
    private volatile BooleanSupplier makingRoom = () -> false;

    /** @param everything whether nothing at all can be ordered, or only nothing that adds */
    private record Shortage(String what, boolean everything) {}

    public AdmissionControl(NodeId self, DiskSpace disk, HeapBudget heap, StateMemory state, EventLog events) {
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
    }

    private Optional<Shortage> look(StateMemory.Usage usage) {
        Optional<Shortage> now = switch (disk.level()) {
            case ENOUGH ->
                usage.heldBytes() < heap.firstLimitBytes() || makingRoom.getAsBoolean()
                        ? followers.get().shortage().map(what -> new Shortage(what, false))
                        : Optional.of(nothingThatAdds(heap.describe(usage.heldBytes())));
            case LITTLE -> Optional.of(nothingThatAdds(disk.describe()));
            case NONE ->
                Optional.of(
                        new Shortage("node " + self + " has " + disk.describe() + "; it rejects all requests", true));
        };
        boolean before = shortage.isPresent();
        shortage = now;
        if (before != now.isPresent()) {
            events.room(now.map(Shortage::what));
        }
        return now;
    }

    /** Admits what adds only as far as the disks of the followers allow it too. The supplier must not block. */
    public void alsoRequire(Supplier<MajoritySpace> spaceOfFollowers) {
        followers = spaceOfFollowers;
    }

    /** Returns the length of all admitted commands that add to the state. */
    public long addedBytes() {
        return addedBytes.get();
    }

    private Shortage nothingThatAdds(String why) {
        return new Shortage("node " + self + " has " + why + "; it rejects requests that add data", false);
    }

    /** Whether the log has room for an entry that only lets time go on. */
    public boolean forTime() {
        return shortage.filter(Shortage::everything).isEmpty();
    }

    /** What there is too little of, in one line; empty if there is enough of everything. */
    public Optional<String> shortage() {
        return shortage.map(Shortage::what);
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
        return new Entry(before, Math.max(usage.largestItemBytes(), longestBefore), usage, look(usage));
    }

    private final class Entry implements EntryAdmission {
        private final long beforeBytes;
        private final StateMemory.Usage usage;
        private final Optional<Shortage> lack;
        private long ownBytes;

        /** Of the state and of earlier entries in flight. */
        private final int largestItemBytes;

        /** The state does not have the items of this entry yet; -1 while it has no request. Submitting thread. */
        private int longestCommandBytes = -1;

        Entry(long beforeBytes, int largestItemBytes, StateMemory.Usage usage, Optional<Shortage> lack) {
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
            if (lack.isPresent() && lack.get().everything()) {
                return new Refuse(Outcome.rejected(Reason.NO_SPACE, lack.get().what()));
            }
            Demand demand = Demand.of(envelope, Math.max(largestItemBytes, longestCommandBytes));
            if (mustWait(demand)) {
                return DEFER;
            }
            Decision decision = judge(envelope, demand);
            if (decision instanceof Admit) {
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

        private long pendingBytes() {
            return beforeBytes + ownBytes;
        }

        private boolean mustWait(Demand demand) {
            long free = heap.secondLimitBytes() - usage.heldBytes();
            if (demand.kind() != Demand.Kind.LEASES) {
                free = Math.max(free, Math.max(LEAST_IN_FLIGHT_BYTES, heap.smallAnswerBytes() - usage.sessionBytes()));
            }
            return demand.kind() != Demand.Kind.NOTHING && pendingBytes() > 0 && pendingBytes() >= free;
        }

        private Decision judge(Envelope envelope, Demand demand) {
            if (envelope.kind() == Envelope.Kind.COMMAND && !acknowledgesAll(envelope) && exceedsShare(envelope)) {
                return ACKNOWLEDGE_FIRST;
            }
            boolean free = usage.heldBytes() < heap.secondLimitBytes();
            return switch (demand.kind()) {
                case NOTHING -> new Admit(envelope);
                case SESSION -> open(envelope);
                case SMALL_ANSWER -> free ? new Admit(envelope) : withSmallAnswer(FailureReasons.without(envelope));
                case LARGE_ANSWER -> free ? new Admit(envelope) : withLargeAnswer(FailureReasons.without(envelope));
                case LEASES -> free ? new Admit(envelope) : withLeases(envelope, demand);
                case ADDITION -> addition(envelope);
            };
        }

        private Decision addition(Envelope command) {
            if (lack.isPresent()) {
                // A refusal would tell an SDK that its message was not stored.
                return state.isRetryByToken(command)
                        ? withSmallAnswer(command)
                        : new Refuse(
                                Outcome.rejected(Reason.NO_SPACE, lack.get().what()));
            }
            if (usage.heldBytes() >= heap.firstLimitBytes()) {
                return SPILLING;
            }
            if (addedBytes.get() > followers.get().mostAddedBytes()) {
                return AWAIT_REPORTS;
            }
            addedBytes.addAndGet((long) ENVELOPE_BYTES + command.command().length);
            return new Admit(command);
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

        /** Nothing else is in flight, so the items that the take would get now are those that it will get. */
        private Decision withLeases(Envelope command, Demand demand) {
            QueueCommand.Take take = demand.onlyTake();
            return take != null && (state.needsNoNewRecords(take) || state.isRetryByToken(command))
                    ? withLargeAnswer(FailureReasons.without(command))
                    : refuse(
                            Reason.NO_SPACE,
                            "it leases no more items until some are acknowledged, popped or purged, and neither moves, retries nor deletes any");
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
