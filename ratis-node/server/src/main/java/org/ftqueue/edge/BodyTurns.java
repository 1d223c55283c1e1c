package org.ftqueue.edge;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.ftqueue.internal.env.EventThread;

/**
 * Lets the connections of a port take turns with large requests, so that a burst waits in the senders' sockets and is not refused for
 * lack of memory. This only paces: a wait ends after a time, and so does the turn of a request that is still arriving, so that a stalled
 * sender blocks no other. The hard bounds are {@link org.ftqueue.internal.env.InputBudget} and the leader's own. Thread-safe.
 *
 * <p>The order is that of self-clocked fair queueing (Golestani, 1994): equal requests go in the order of their arrival, and a small one
 * passes larger ones, but not for ever.
 */
public final class BodyTurns {
    /** Smaller requests need no turn. */
    public static final int LARGE_BYTES = 32 << 10;

    /** Time that a request has to arrive before its turn ends. */
    public static final long TURN_MILLIS = 1_000;

    /** Assumed for a request of unknown size. */
    private static final int UNKNOWN_BYTES = 1 << 20;

    private enum State {
        WAITING,
        /** The connection reads, because the turn has come. */
        GRANTED,
        /** The connection reads, because the wait has expired. */
        OVERDUE,
        ENDED
    }

    private final LongSupplier limitBytes;
    private final Set<Turn> waiting = new LinkedHashSet<>();
    private long grantedBytes;

    /** The rank of the last request whose turn has come. */
    private long currentRank;

    /** Creates turns for {@code limitBytes} at once, which is asked on any thread. A larger request gets its turn alone. */
    public BodyTurns(LongSupplier limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Joins the line.
     *
     * @param bytes      size of the request; 0 if it is unknown
     * @param waitMillis after this time the connection reads although it is not its turn
     * @param resume     runs as a task of {@code thread} when the wait ends; not if the turn comes at once
     */
    public synchronized Turn request(int bytes, long waitMillis, EventThread thread, Runnable resume) {
        Turn turn = new Turn(bytes == 0 ? UNKNOWN_BYTES : bytes, thread);
        waiting.add(turn);
        grantNext();
        if (turn.isWaiting()) {
            turn.resume = resume;
            turn.restartTimer(waitMillis, turn::waitExpired);
        }
        return turn;
    }

    private void grantNext() {
        while (!waiting.isEmpty()) {
            Turn first = Collections.min(waiting, Comparator.comparingLong(turn -> turn.rank));
            if (grantedBytes > 0 && grantedBytes + first.bytes > limitBytes.getAsLong()) {
                return;
            }
            currentRank = first.rank;
            first.begin(State.GRANTED);
        }
    }

    /** The place of one request. */
    public final class Turn {
        private final int bytes;
        private final long rank;
        private final EventThread thread;
        private Runnable resume = () -> {};
        private EventThread.Timer timer = () -> {};
        private volatile State state = State.WAITING;

        private Turn(int bytes, EventThread thread) {
            this.bytes = bytes;
            this.rank = currentRank + bytes;
            this.thread = thread;
        }

        /** Returns whether the connection must not read yet. */
        public boolean isWaiting() {
            return state == State.WAITING;
        }

        private void waitExpired() {
            synchronized (BodyTurns.this) {
                if (isWaiting()) {
                    begin(State.OVERDUE);
                }
            }
        }

        private void begin(State reading) {
            waiting.remove(this);
            state = reading;
            grantedBytes += bytes;
            try {
                restartTimer(TURN_MILLIS, this::end);
                thread.schedule(0, resume);
            } catch (RejectedExecutionException threadEnded) {
                // The node stops, and the connection has ended with its thread.
            }
        }

        private void restartTimer(long millis, Runnable task) {
            timer.cancel();
            timer = thread.schedule(millis, task);
        }

        /**
         * Notes that the request is complete. Its turn then lasts until {@link #end}. A request that was read out of turn holds no place,
         * so that it cannot keep out those that wait.
         */
        public void arrived() {
            synchronized (BodyTurns.this) {
                if (state == State.GRANTED) {
                    timer.cancel();
                } else {
                    end();
                }
            }
        }

        /** Ends the turn or the wait. Idempotent. */
        public void end() {
            synchronized (BodyTurns.this) {
                timer.cancel();
                waiting.remove(this);
                grantedBytes -= state == State.GRANTED || state == State.OVERDUE ? bytes : 0;
                state = State.ENDED;
                grantNext();
            }
        }
    }
}
