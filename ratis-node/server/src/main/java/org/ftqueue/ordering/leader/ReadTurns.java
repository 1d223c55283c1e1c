package org.ftqueue.ordering.leader;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.leader.turns.Waiting;

/**
 * Lets no more reads into the entries in flight than there is memory for their answers, going by how long answers were of late. The others have
 * their turn later: each replica evaluates every read that is in the log, so one whose answer is thrown away is dear. Confined to the
 * thread that fills entries, but for {@link #learn}, {@link #roomBytes} and what {@link #reserve} returns.
 */
final class ReadTurns {
    /** In all entries in flight. */
    static final long MOST_BYTES = 32 << 20;

    /** Answers no longer than this are never waited with. */
    private static final int SMALL_BYTES = 4 << 10;

    /** No more than twice as many are in flight as before: nobody knows how long the answers of a sudden burst are. */
    private static final int FIRST_READS = 512;

    /** Before a client takes the node for silent. */
    private static final long PATIENCE_MILLIS = 500;

    /** For whoever reads and is to ask again. */
    static final Outcome TOO_MUCH =
            Outcome.rejected(Reason.BUSY, "concurrent reads exceed this node's memory limit; ask again");

    private final OutputBudget output;
    private final Clock clock;
    private final Executor soon;
    private final ArrayDeque<Turn> turns = new ArrayDeque<>();
    private final AtomicLong reservedBytes = new AtomicLong();
    private final AtomicInteger reservedReads = new AtomicInteger();
    private long expectedBytes;
    private volatile boolean looking;
    private int admittedReads;
    private volatile long typicalBytes;
    private volatile int mostReads = FIRST_READS;

    private record Turn(Waiting read, long untilNanos) {}

    /** @param soon runs a task in some milliseconds */
    ReadTurns(OutputBudget output, Clock clock, Executor soon) {
        this.output = output;
        this.clock = clock;
        this.soon = soon;
    }

    /** So many reads had answers of so many bytes. Any thread, one at a time. */
    void learn(int reads, long bytes) {
        typicalBytes = (typicalBytes + bytes / reads) / 2;
        mostReads = Math.max(FIRST_READS, 2 * Math.max(reads, reservedReads.get()));
    }

    boolean isEmpty() {
        return turns.isEmpty();
    }

    /** Another entry is being filled. */
    void begin() {
        expectedBytes = 0;
        admittedReads = 0;
    }

    /** Counts the reads of the entry that was filled until the returned task is run, once and on any thread. */
    Runnable reserve() {
        long bytes = expectedBytes;
        int reads = admittedReads;
        reservedBytes.addAndGet(bytes);
        reservedReads.addAndGet(reads);
        return () -> {
            reservedBytes.addAndGet(-bytes);
            reservedReads.addAndGet(-reads);
        };
    }

    /** Returns how many bytes of large answers there is memory for now. */
    long roomBytes() {
        return Math.min(MOST_BYTES, output.room());
    }

    /** Whether it may go into the entry; otherwise it has its turn later, from {@link #next}. */
    boolean admits(Waiting waiting) {
        if (waiting.envelope().kind() != Envelope.Kind.READ
                || !Recipient.waits(waiting.answer())
                || turns.isEmpty() && hasRoom()) {
            return true;
        }
        turns.add(new Turn(waiting, clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS)));
        return false;
    }

    private boolean hasRoom() {
        long typical = typicalBytes;
        if (reservedReads.get() + admittedReads >= mostReads) {
            return false;
        }
        if (typical > SMALL_BYTES) {
            if (reservedBytes.get() + expectedBytes + typical > roomBytes()) {
                return false;
            }
            expectedBytes += typical;
        }
        admittedReads++;
        return true;
    }

    /** The read whose turn it is; null if there is none. */
    Waiting next() {
        return !turns.isEmpty() && (!Recipient.waits(turns.peek().read().answer()) || hasRoom())
                ? turns.poll().read()
                : null;
    }

    /** One that has waited too long and is to be told {@link #TOO_MUCH}; null if there is none. */
    Waiting expired() {
        return !turns.isEmpty() && turns.peek().untilNanos() - clock.monotonicNanos() <= 0
                ? turns.poll().read()
                : null;
    }

    /** One that waits, whatever room there is; null if there is none. */
    Waiting poll() {
        return turns.isEmpty() ? null : turns.poll().read();
    }

    /** Runs the task in a moment if anything waits here: nobody says when answers have left. */
    void lookAgain(Runnable task) {
        if (!turns.isEmpty() && !looking) {
            looking = true;
            soon.execute(() -> {
                looking = false;
                task.run();
            });
        }
    }
}
