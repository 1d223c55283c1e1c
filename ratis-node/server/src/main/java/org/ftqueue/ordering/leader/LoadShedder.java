package org.ftqueue.ordering.leader;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.internal.env.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests an overloaded leader refuses on arrival. After it has refused a command, it also refuses the later commands
 * of that session: every node would write them to its log, only to reject them as out of order. Thread-safe.
 */
final class LoadShedder {
    static final int MAX_WAITING = 1 << 16;
    static final long MAX_WAITING_BYTES = BufferLimit.WAITING_REQUESTS.bytes();

    /** Half of the time after which a client takes a node for silent. */
    static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Fewer requests, with fewer than {@link #MANY_BYTES}, leave with the next entries. Their wait is a pause, and no overload. */
    static final int MANY = 4_096;

    private static final long MANY_BYTES = Math.min(16L << 20, MAX_WAITING_BYTES);

    private static final int SHORT_BYTES = 4 << 10;

    /** With so much work waiting, the log is busy until a refused client has sent again. */
    static final long ENOUGH_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Sessions with more unacknowledged commands than this are refused first. */
    static final int FAIR_COMMANDS = 8;

    /** The refused command may have been a repetition, so that it never comes again. */
    static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** At 130 bytes each. */
    private static final int MOST_GAPS = 8_192;

    private static final Outcome OVERLOADED =
            Outcome.rejected(Reason.BUSY, "the leader has too many requests waiting; send it again later");

    private record Gap(long number, long sinceNanos) {}

    private final Clock clock;
    private final Map<SessionId, Gap> gaps = new ConcurrentHashMap<>();

    LoadShedder(Clock clock) {
        this.clock = clock;
    }

    Clock clock() {
        return clock;
    }

    /** Returns the arrival time for a request that comes now. */
    long nowNanos() {
        return clock.monotonicNanos();
    }

    /**
     * Returns the refusal of a request that would wait behind so many others; null if it may wait.
     *
     * @param workNanos how long it will take to apply them
     * @param waitedNanos how long the first of them has waited
     */
    @Nullable
    Outcome refusal(Envelope envelope, int waiting, long waitingBytes, long workNanos, long waitedNanos) {
        boolean numbered = envelope.kind() == Envelope.Kind.COMMAND && !envelope.isAcknowledgement();
        if (numbered && !gaps.isEmpty() && isAfterGap(envelope)) {
            return OVERLOADED;
        }
        boolean late = waitedNanos >= LONGEST_WAIT_NANOS;
        boolean deep = numbered && envelope.number() - envelope.acknowledgedThrough() > FAIR_COMMANDS;
        boolean tooMuchWork = deep ? workNanos >= ENOUGH_WORK_NANOS : late && workNanos >= LONGEST_WAIT_NANOS;
        // Only a deep pipeline shrinks after a refusal. Other clients would send the same bytes again, and slow the
        // leader further.
        long mostBytes = late && deep ? MANY_BYTES : MAX_WAITING_BYTES;
        if (!deep && envelope.command().length < SHORT_BYTES) {
            // It has its turn before the large ones that fill the limit.
            mostBytes = MAX_WAITING_BYTES + MAX_WAITING_BYTES / 4;
        }
        if (!tooMuchWork && waiting < (late ? MANY : MAX_WAITING) && waitingBytes < mostBytes) {
            return null;
        }
        if (numbered) {
            if (gaps.size() >= MOST_GAPS) {
                gaps.clear();
            }
            gaps.put(envelope.session(), new Gap(envelope.number(), nowNanos()));
        }
        return OVERLOADED;
    }

    private boolean isAfterGap(Envelope command) {
        Gap gap = gaps.get(command.session());
        if (gap == null) {
            return false;
        }
        boolean after = command.number() > gap.number()
                && command.acknowledgedThrough() < gap.number()
                && nowNanos() - gap.sinceNanos() < GAP_NANOS;
        if (!after) {
            gaps.remove(command.session(), gap);
        }
        return after;
    }
}
