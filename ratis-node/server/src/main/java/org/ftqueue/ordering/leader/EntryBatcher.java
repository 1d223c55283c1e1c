package org.ftqueue.ordering.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.leader.admission.EntryAdmission;
import org.ftqueue.ordering.leader.turns.Overtaking;
import org.ftqueue.ordering.leader.turns.Waiting;
import org.ftqueue.ordering.leader.turns.WaitingRequests;
import org.ftqueue.wire.LogEntryCodec;

/**
 * Natural batching: whatever waits when the pipe is free becomes one log entry. No timer; under load the entries grow
 * by themselves. With Ratis the cost is per entry, so this is most of the throughput. With distant followers, {@link EntryPace} lets
 * further entries leave during the round trip. Only {@link LazyAcknowledgements} wait although the pipe is free.
 *
 * <p>Invariant: the envelopes of a session leave in the order in which they came, because {@link WaitingRequests} keeps it, only one {@link #sendWhileRoom} runs at a time,
 * and it submits each entry before it fills the next.
 */
public final class EntryBatcher {

    private static final long GATHER_NANOS = 500_000;

    /** Clients that have not asked again within this time after their answers are not waited for. */
    private static final long RETURN_NANOS = 5_000_000;

    /** While one is written to disks, the next is on the network. */
    private static final int MOST_LARGE_ENTRIES = 3;

    /** So much is worth an entry while others are on the way. */
    private static final int LARGE_ENTRY_BYTES = LogEntryCodec.SOFT_LIMIT_BYTES / 2;

    /** Paced entries take no more memory than large ones do. */
    private static final long MOST_PACED_BYTES = (long) MOST_LARGE_ENTRIES * LogEntryCodec.SOFT_LIMIT_BYTES;

    /** Hands an entry to Ratis; must assign its place in the log before it returns. */
    interface Submission {
        void submit(Batch batch);
    }

    /** Tells the times of the next entry. Called on the thread that fills entries. */
    @FunctionalInterface
    interface Times {
        /** Returns replicated time. */
        long stampNanos();

        /** Returns the time of day in milliseconds since 1970; 0 if the entry is to have none. */
        default long dayMillis() {
            return 0;
        }

        /** Returns whether the last {@link #dayMillis} was 0 because the clock was set. That lasts until such an entry is submitted. */
        default boolean clockWasSet() {
            return false;
        }

        /** Tells the time of day of an entry that goes to the log; 0 if it has none. */
        default void submitted(long dayMillis) {}
    }

    /** @param lazy how many of its requests are of idle workers, who do not ask again at once */
    private record InFlight(Batch batch, long sentNanos, EntryLoad load, int lazy, Runnable finished) {}

    private final EntryPace pace;
    private final Executor submitter;
    private final LongConsumer parkNanos;
    private final Executor background;
    private final Submission submission;
    private final Times times;
    private final BooleanSupplier accepting;
    private final EntryAdmission.Source admission;
    private final BooleanSupplier bulkFits;
    private final ReadTurns reads;
    private final LoadShedder shedder;
    private final LazyAcknowledgements lazy;
    private final ApplyCost cost = new ApplyCost();

    private final WaitingRequests waiting = new WaitingRequests();
    private final Overtaking overtaking;

    /** They go before all others: the leader's own commands, and requests that have waited for these. */
    private final ConcurrentLinkedDeque<Waiting> urgent = new ConcurrentLinkedDeque<>();

    private final ParkedRequests parked;
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();

    /** Calls of {@link #sendSoon} that were not looked into yet; the one that finds 0 starts the submitter. */
    private final AtomicInteger sendRequests = new AtomicInteger();

    /** Entries with requests. On a slow disk an empty one may always be on the way, and must not keep requests out. */
    private final AtomicInteger inFlight = new AtomicInteger();

    private final AtomicLong inFlightBytes = new AtomicLong();
    private final AtomicLong lastCallId = new AtomicLong();
    private final Map<Long, InFlight> batches = new ConcurrentHashMap<>();
    private final LogEntryCodec.Builder builder = new LogEntryCodec.Builder();

    /** The oldest request that waits, if admission has deferred it; otherwise null. Submitter only. */
    private Waiting deferred;

    /** How many requests the next entry waits for. */
    private volatile int expected;

    private volatile long answeredNanos;

    /** The last entry had at most one request beside those of idle workers. Then a read waits for their acknowledgements, but no push does. */
    private volatile boolean calm;

    /** The submitter while it waits for them, otherwise null. */
    private volatile Thread gatherer;

    /** The submitter while it waits until a paced entry is due, otherwise null. */
    private volatile Thread pacing;

    /** The submitter while only lazy acknowledgements wait, otherwise null. */
    private volatile Thread lingering;

    /**
     * @param submitter fills and submits entries. On a thread of its own it never blocks those who add, and while it wakes up more
     *     requests come together than the first one of a burst
     * @param background evaluates answers that take a while
     * @param reads says which reads an entry has room for
     */
    EntryBatcher(
            EntryPace pace,
            Executor submitter,
            LongConsumer parkNanos,
            Executor background,
            Times times,
            BooleanSupplier accepting,
            EntryAdmission.Source admission,
            BooleanSupplier bulkFits,
            ReadTurns reads,
            LoadShedder shedder,
            ParkedRequests parked,
            LazyAcknowledgements lazy,
            Submission submission) {
        this.lazy = lazy;
        this.parked = parked;
        this.pace = pace;
        this.submitter = submitter;
        this.parkNanos = parkNanos;
        this.background = background;
        this.times = times;
        this.accepting = accepting;
        this.admission = admission;
        this.bulkFits = bulkFits;
        this.reads = reads;
        this.shedder = shedder;
        this.overtaking = new Overtaking(waiting, shedder.clock());
        this.submission = submission;
    }

    /** @param answer called once; on the caller's thread if the envelope is turned away at once */
    void add(Envelope envelope, Consumer<Outcome> answer) {
        long nowNanos = shedder.nowNanos();
        int count = waitingCount.get();
        Outcome refusal = shedder.refusal(
                envelope, count, waitingBytes.get(), cost.nanosOf(count), waiting.waitedNanos(nowNanos));
        if (refusal != null) {
            answer.accept(refusal);
            return;
        }
        waitingBytes.addAndGet(envelope.command().length);
        Waiting request = cost.weigh(envelope, answer, nowNanos, pace.latestNanos());
        overtaking.arrived(request);
        waiting.add(request);
        if (calm && envelope.kind() == Envelope.Kind.COMMAND && !Recipient.isLazy(answer)) {
            expected = 0;
        }
        if (waitingCount.incrementAndGet() >= expected) {
            LockSupport.unpark(gatherer);
        }
        // If there is no room in the pipe, whoever makes some will see what was just added.
        if (hasRoom()) {
            sendSoon();
        }
    }

    /** As {@link #add}, but before all that wait there, and without a limit: the caller bounds what it adds. */
    void addUrgent(Envelope envelope, Consumer<Outcome> answer) {
        waitingBytes.addAndGet(envelope.command().length);
        urgent.add(new Waiting(envelope, answer, shedder.nowNanos(), 1, 0));
        waitingCount.incrementAndGet();
        LockSupport.unpark(gatherer);
        sendSoon();
    }

    /** Has the next entry take all requests that are parked by then, behind the leader's own commands. Any thread. */
    void resumeParked() {
        if (parked.resumeIfAny(!urgent.isEmpty())) {
            sendSoon();
        }
    }

    /** Appends an entry without envelopes, however many are on the way; never on the caller's thread, since Ratis may block. */
    public void addEmpty() {
        if (sendRequests.compareAndSet(0, 1)) {
            submitter.execute(() -> {
                startEntry();
                submit(List.of(), new EntryLoad(false, false), () -> {});
                sendWhileRoom();
            });
        }
    }

    /** Whether anything that was accepted is not yet answered. */
    public boolean busy() {
        return !batches.isEmpty() || waitingCount.get() > 0;
    }

    public int pending() {
        return waitingCount.get();
    }

    private boolean hasRoom() {
        return hasRoomAtOnce() || hasPacedRoom() || hasSharedRoom();
    }

    private boolean hasRoomAtOnce() {
        return hasFreePlace() || overtaking.allowsExpress(waitingCount.get());
    }

    private boolean hasFreePlace() {
        return ordinaryInFlight() < pace.configured() || isLargeWaiting() && !overtaking.isShared();
    }

    private boolean hasPacedRoom() {
        return inFlight.get() < pace.paced() && inFlightBytes.get() < MOST_PACED_BYTES;
    }

    private boolean hasSharedRoom() {
        return ordinaryInFlight() < Overtaking.MOST_HEAVY_ENTRIES && isLargeWaiting();
    }

    private int ordinaryInFlight() {
        return inFlight.get() - overtaking.expressEntries();
    }

    /** Several on the way make entries smaller, unless there is enough for a large one already. */
    private boolean isLargeWaiting() {
        return ordinaryInFlight() < MOST_LARGE_ENTRIES && waitingBytes.get() >= LARGE_ENTRY_BYTES || isBulkWaiting();
    }

    private boolean isBulkWaiting() {
        return BulkEntries.allowAnother(inFlight.get(), waitingCount.get(), waitingBytes.get())
                && bulkFits.getAsBoolean();
    }

    /** Has the submitter send what waits while there is room in the pipe. Any thread. */
    public void sendSoon() {
        if (sendRequests.getAndIncrement() == 0) {
            submitter.execute(this::sendWhileRoom);
        } else if (pacing != null && hasRoomAtOnce()) {
            LockSupport.unpark(pacing);
        } else {
            LockSupport.unpark(lingering);
        }
    }

    private void sendWhileRoom() {
        int seen = sendRequests.get();
        do {
            while (hasWork() && hasRoom()) {
                if (!accepting.getAsBoolean()) {
                    turnAway();
                    break;
                }
                if (linger()) {
                    continue;
                }
                awaitPace();
                gather();
                if (!send()) {
                    reads.lookAgain(this::sendSoon);
                    break;
                }
            }
            seen = sendRequests.addAndGet(-seen);
        } while (seen != 0);
    }

    private boolean hasWork() {
        return !(deferred == null && urgent.isEmpty() && waiting.isEmpty() && reads.isEmpty()) || parked.isResumed();
    }

    private Waiting pollUrgent() {
        if (urgent.isEmpty() && parked.isResumed()) {
            parked.release(this::addUrgent);
        }
        return urgent.poll();
    }

    /** Pauses if only lazy acknowledgements wait, until they are due or anything happens. Returns whether it has paused. */
    private boolean linger() {
        int seen = sendRequests.get();
        boolean others = deferred != null || !urgent.isEmpty() || !reads.isEmpty() || parked.isResumed();
        long nanos = others ? 0 : lazy.waitNanos(waiting.inArrivalOrder());
        if (nanos <= 0) {
            return false;
        }
        lingering = Thread.currentThread();
        if (sendRequests.get() == seen) {
            parkNanos.accept(nanos);
        }
        lingering = null;
        return true;
    }

    /** Waits until a paced entry is due, or until the entry may go at once. */
    private void awaitPace() {
        pacing = Thread.currentThread();
        if (!hasRoomAtOnce()) {
            parkNanos.accept(hasPacedRoom() ? pace.waitNanos() : overtaking.waitNanos());
        }
        pacing = null;
    }

    /**
     * Waits for a moment for those who were just answered, since most of them ask again at once. Otherwise two halves of the
     * clients would take turns, and each request would wait for the entry of the other half.
     */
    private void gather() {
        if (inFlight.get() == 0
                && isExpectingMore()
                && !isBulkWaiting()
                && shedder.nowNanos() - answeredNanos < RETURN_NANOS) {
            gatherer = Thread.currentThread();
            if (isExpectingMore()) {
                parkNanos.accept(GATHER_NANOS);
            }
            gatherer = null;
        }
        expected = 0;
    }

    private boolean isExpectingMore() {
        int count = waitingCount.get();
        return count < expected && !cost.fillsEntry(count) && waitingBytes.get() < LARGE_ENTRY_BYTES;
    }

    /**
     * Fills an entry with what waits and may go in, measured as it is encoded, and submits it unless it is empty.
     *
     * @return whether any request was taken, into the entry or to be refused
     */
    private boolean send() {
        EntryLoad load = nextLoad();
        if (load == null) {
            return false;
        }
        EntryAdmission entry = admission.begin();
        reads.begin();
        startEntry();
        // A request is counted after it was added, so the count is below 0 if it was taken in between.
        List<Consumer<Outcome>> answers = new ArrayList<>(Math.max(0, waitingCount.get()));
        int taken = 0;
        long takenBytes = 0;
        Waiting next;
        while ((next = reads.expired()) != null) {
            taken++;
            takenBytes += next.envelope().command().length;
            next.answer().accept(ReadTurns.TOO_MUCH);
        }
        while (!builder.full() && !cost.fillsEntry(answers.size())) {
            Waiting first = pollUrgent();
            next = first == null ? next(load) : first;
            if (next == null) {
                break;
            } else if (first != null && !reads.admits(first)) {
                continue;
            }
            EntryAdmission.Decision decision = Recipient.waits(next.answer())
                    ? entry.decide(next.envelope())
                    : new EntryAdmission.Refuse(Recipient.DROPPED);
            if (decision instanceof EntryAdmission.Admit admit) {
                builder.add(admit.envelope());
                if (first == null) {
                    load.add(next);
                }
                answers.add(next.answer());
            } else if (decision instanceof EntryAdmission.Instead instead) {
                Consumer<Outcome> answer = next.answer();
                builder.add(instead.envelope());
                answers.add(ignored -> answer.accept(instead.outcome()));
            } else if (decision instanceof EntryAdmission.Refuse refuse) {
                if (!parked.keeps(next.envelope(), refuse.outcome(), next.answer())) {
                    next.answer().accept(refuse.outcome());
                }
            } else {
                // Whoever finishes the entry that it waits for has the submitter look again.
                if (first == null) {
                    deferred = next;
                } else {
                    urgent.addFirst(first);
                }
                break;
            }
            taken++;
            takenBytes += next.envelope().command().length;
        }
        waitingCount.addAndGet(-taken);
        waitingBytes.addAndGet(-takenBytes);
        if (!answers.isEmpty()) {
            // Requests may have arrived since the entry began; a lease must not start before its take.
            long dayMillis = times.dayMillis();
            builder.setTimes(times.stampNanos(), dayMillis);
            Runnable reserved = reads.reserve();
            submit(answers, load, () -> {
                entry.release();
                reserved.run();
            });
        }
        return taken > 0;
    }

    /** Reads the time of day first. In the other order, a pause between the two would look like an outage that has not happened. */
    private void startEntry() {
        long dayMillis = times.dayMillis();
        if (times.clockWasSet()) {
            // An entry of its own, so that no request sees the time of day from before.
            builder.start(times.stampNanos());
            submit(List.of(), new EntryLoad(false, false), () -> {});
            dayMillis = times.dayMillis();
        }
        builder.start(times.stampNanos(), dayMillis);
    }

    /** Begins an express entry or an ordinary one; returns null if there is room only for the first, and it is not its turn. */
    private EntryLoad nextLoad() {
        int count = waitingCount.get();
        boolean mayOvertake = overtaking.allowsExpress(count);
        long bytes = Math.max(waitingBytes.get(), waiting.heavyBytes());
        waiting.sort(mayOvertake || bytes >= LARGE_ENTRY_BYTES || cost.fillsEntry(count), count);
        Waiting first = peekWaiting();
        boolean express = mayOvertake && first != null && first.isLight();
        return express || hasFreePlace() || hasPacedRoom() || hasSharedRoom()
                ? new EntryLoad(express, overtaking.isShared())
                : null;
    }

    private Waiting next(EntryLoad load) {
        Waiting next = reads.next();
        while (next == null && (next = peekWaiting()) != null) {
            if (!load.takes(next)) {
                return null;
            }
            next = reads.admits(pollWaiting()) ? next : null;
        }
        return next;
    }

    private Waiting peekWaiting() {
        return deferred == null ? waiting.peek() : deferred;
    }

    private Waiting pollWaiting() {
        Waiting next = deferred == null ? waiting.poll() : deferred;
        deferred = null;
        return next;
    }

    /**
     * Submits what was filled.
     *
     * @param finished run once when the entry was applied or has failed
     */
    private void submit(List<Consumer<Outcome>> answers, EntryLoad load, Runnable finished) {
        inFlight.addAndGet(answers.isEmpty() ? 0 : 1);
        overtaking.sent(load.isExpress(), load.heavyBytes());
        LogEntryCodec.Encoded encoded = builder.finish();
        times.submitted(encoded.entry().dayMillis());
        Batch batch = new Batch(lastCallId.incrementAndGet(), encoded, answers, reads::roomBytes, shedder.clock());
        inFlightBytes.addAndGet(batch.bytes().length);
        int lazyCount = 0;
        for (Consumer<Outcome> answer : answers) {
            lazyCount += Recipient.isLazy(answer) ? 1 : 0;
        }
        batches.put(batch.callId(), new InFlight(batch, pace.sent(), load, lazyCount, finished));
        submission.submit(batch);
    }

    /** The batch was applied: answers its requests. */
    public void applied(Batch batch) {
        InFlight entry = batches.get(batch.callId());
        if (entry != null) {
            pace.applied(entry.sentNanos());
            entry.load().teach(cost, batch.size(), batch.applyNanos());
        }
        cost.learn(batch.size(), batch.applyNanos());
        if (batch.reads() > 0) {
            reads.learn(batch.reads(), batch.readBytes());
        }
        batch.handOut(background, parked);
        finished(batch);
    }

    /** The batch is off the way, one way or the other. */
    public void finished(Batch batch) {
        InFlight entry = batches.remove(batch.callId());
        if (entry != null) {
            entry.finished().run();
            // For gather(): not all of them, or one client that has stopped would make all others wait the whole time.
            int asking = batch.size() - entry.lazy();
            int waitingNow = waitingCount.get();
            calm = entry.lazy() > 0 && asking <= 1;
            int requests = !calm ? asking + waitingNow : waitingNow == 0 ? batch.size() : 0;
            answeredNanos = shedder.nowNanos();
            expected = requests - requests / 8;
            inFlightBytes.addAndGet(-batch.bytes().length);
            overtaking.ended(entry.load().isExpress(), entry.load().heavyBytes(), entry.sentNanos());
            inFlight.addAndGet(batch.size() == 0 ? 0 : -1);
            // Whoever adds a request after this look sees the room.
            if (waitingCount.get() > 0 || parked.isResumed()) {
                sendSoon();
            }
        }
    }

    /** The batch with this call id, if it is still on the way. */
    public Optional<Batch> batch(long callId) {
        return Optional.ofNullable(batches.get(callId)).map(InFlight::batch);
    }

    private void turnAway() {
        Outcome outcome = Outcome.rejected(Reason.NO_LEADER, "this node does not lead");
        Waiting next;
        while ((next = pollUrgent()) != null || (next = reads.poll()) != null || (next = pollWaiting()) != null) {
            waitingCount.decrementAndGet();
            waitingBytes.addAndGet(-next.envelope().command().length);
            next.answer().accept(outcome);
        }
    }
}
