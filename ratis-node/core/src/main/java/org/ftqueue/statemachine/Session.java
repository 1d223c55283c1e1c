package org.ftqueue.statemachine;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SessionId;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;

/**
 * What is remembered of one client session, so that each of its requests is executed once (after D. Ongaro, Consensus:
 * Bridging Theory and Practice, section 6.3, with a window of answers instead of one).
 */
final class Session extends CopyOnWriteTable.Row<Session> {
    /** Most answers remembered at once. */
    static final int MAX_ANSWERS = 256;

    /** No further request is executed while this many bytes of answers are remembered. */
    static final long MAX_ANSWER_BYTES = 4 << 20;

    /** This object, its id, its node in the table and its two entries in the {@link SessionIndex}. */
    private static final int RECORD_HEAP_BYTES = 248;

    private final SessionId id;

    /** Who opened it; empty if access control was off then. */
    private final Optional<Identity> owner;

    private final ReplyWindow answers;
    private long usedMinute;

    Session(SessionId id, Optional<Identity> owner, ReplyWindow answers, long usedMinute) {
        this.id = id;
        this.owner = owner;
        this.answers = answers;
        this.usedMinute = usedMinute;
    }

    @Override
    protected Session copy() {
        return new Session(id, owner, answers.copy(), usedMinute);
    }

    SessionId id() {
        return id;
    }

    Optional<Identity> owner() {
        return owner;
    }

    /** Those that were not acknowledged yet. The number behind them is executed next. */
    ReplyWindow answers() {
        return answers;
    }

    /** Minute of replicated time in which it was last used, rounded down. */
    long usedMinute() {
        return usedMinute;
    }

    void use(long minute) {
        usedMinute = minute;
    }

    /** Returns for how many milliseconds it was certainly not used: the real time is up to a minute longer. */
    long idleMillis(long stampNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(stampNanos) - TimeUnit.MINUTES.toMillis(usedMinute + 1));
    }

    /** Returns the bytes of heap that it takes with its answers, without its owner. */
    long heapBytes() {
        return RECORD_HEAP_BYTES + answers.heapBytes();
    }

    boolean windowFull() {
        return answers.size() >= MAX_ANSWERS || answers.bytes() >= MAX_ANSWER_BYTES;
    }
}
