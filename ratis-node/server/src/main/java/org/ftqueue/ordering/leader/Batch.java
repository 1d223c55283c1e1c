package org.ftqueue.ordering.leader;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.turns.ScanPacer;
import org.ftqueue.wire.LogEntryCodec;

/**
 * The envelopes of one log entry on their way through Ratis, and who waits for them. Outcomes are collected while the
 * entry is applied and handed out afterwards, so that nobody's reaction runs inside the replica's lock. Handed out once:
 * Ratis may say that an entry failed while it is applied after all.
 */
public final class Batch implements ReplicatedStateMachine.Answers {
    /** Of these, an entry cannot have enough to matter. */
    private static final int SMALL_BYTES = 256;

    private final long callId;
    private final LogEntryCodec.Encoded encoded;
    private final List<Consumer<Outcome>> answers;
    private final LongSupplier roomBytes;
    private final Object[] outcomes;
    private final Clock clock;
    private long begunNanos;
    private int reads;
    private long readBytes;
    private final AtomicBoolean handedOut = new AtomicBoolean();
    private volatile boolean mayBeLogged;

    /**
     * @param answers who waits, in the order of the envelopes
     * @param roomBytes the memory for large answers to reads; asked when the entry is applied
     */
    public Batch(
            long callId,
            LogEntryCodec.Encoded encoded,
            List<Consumer<Outcome>> answers,
            LongSupplier roomBytes,
            Clock clock) {
        this.clock = clock;
        this.roomBytes = roomBytes;
        this.callId = callId;
        this.encoded = encoded;
        this.answers = answers;
        this.outcomes = new Object[answers.size()];
    }

    int size() {
        return answers.size();
    }

    public long callId() {
        return callId;
    }

    /** The log entry as it was encoded, so that the node that wrote it need not decode it. */
    public LogEntryCodec.LogEntry entry() {
        return encoded.entry();
    }

    public byte[] bytes() {
        return encoded.bytes();
    }

    /** It is about to be written to the log of this node: from here on it may be committed, whatever Ratis says. */
    public void logging() {
        mayBeLogged = true;
    }

    /** Final once it was submitted. */
    public boolean mayBeLogged() {
        return mayBeLogged;
    }

    @Override
    public void now(int ordinal, Outcome outcome) {
        outcomes[ordinal] = isTooMuch(ordinal, outcome) ? ReadTurns.TOO_MUCH : outcome;
    }

    @Override
    public void begin() {
        begunNanos = clock.monotonicNanos();
    }

    /** Returns the time that its requests have taken, without the timers that were due before them. */
    long applyNanos() {
        return clock.monotonicNanos() - begunNanos;
    }

    /** Whoever reads can ask again; what a command did is remembered anyway, within the bounds of its session. */
    private boolean isTooMuch(int ordinal, Outcome outcome) {
        if (entry().envelopes().get(ordinal).kind() != Envelope.Kind.READ
                || !(outcome instanceof Outcome.Applied applied)) {
            return false;
        }
        reads++;
        readBytes += applied.reply().length;
        // The first of many large ones come before anybody knows how large they are.
        int length = applied.reply().length;
        return length > SMALL_BYTES
                && readBytes > (length < OutputBudget.LARGE_BYTES ? ReadTurns.MOST_BYTES : roomBytes.getAsLong());
    }

    /** How many reads have their answers; once it is applied, as the next. */
    int reads() {
        return reads;
    }

    /** How long these are together. */
    long readBytes() {
        return readBytes;
    }

    @Override
    public void later(int ordinal, Supplier<Outcome> evaluation) {
        // Not through this, or a waiting read would keep the whole entry in the heap.
        LongSupplier room = roomBytes;
        Supplier<Outcome> bounded = () -> unlessTooMuch(evaluation.get(), room);
        outcomes[ordinal] = evaluation instanceof ReplicatedStateMachine.Scan
                ? (ReplicatedStateMachine.Scan) bounded::get
                : bounded;
    }

    /** These answers are made one at a time, so they exceed the budget by at most one. */
    private static Outcome unlessTooMuch(Outcome read, LongSupplier roomBytes) {
        boolean large = read instanceof Outcome.Applied applied && applied.reply().length >= OutputBudget.LARGE_BYTES;
        return large && roomBytes.getAsLong() <= 0 ? ReadTurns.TOO_MUCH : read;
    }

    /** Hands out the collected outcomes; those that take a while are evaluated by {@code background}, and those that wait for a load are parked. */
    void handOut(Executor background, ParkedRequests parked) {
        if (handedOut.getAndSet(true)) {
            return;
        }
        for (int i = 0; i < outcomes.length; i++) {
            Consumer<Outcome> answer = answers.get(i);
            if (outcomes[i] instanceof Outcome ready) {
                if (!parked.keeps(entry().envelopes().get(i), ready, answer)) {
                    answer.accept(ready);
                }
            } else {
                @SuppressWarnings("unchecked")
                Supplier<Outcome> evaluation = (Supplier<Outcome>) outcomes[i];
                background.execute(new ScanPacer.Task(evaluation, answer));
            }
        }
    }

    /** Tells everybody, unless the outcomes were handed out already. */
    public void fail(Outcome why) {
        if (!handedOut.getAndSet(true)) {
            answers.forEach(answer -> answer.accept(why));
        }
    }
}
