package org.ftqueue.edge.http;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.ftqueue.env.EventThread;

/**
 * Lets connections take turns with large bodies, so that a burst waits in the senders' sockets and is not refused for lack of memory.
 * This only paces: turns and waits end after a time, so that a stalled sender blocks no other. The hard bound is
 * {@link org.ftqueue.env.InputBudget}. Confined to the port's thread.
 */
final class BodyTurns {
    /** Smaller bodies need no turn. */
    static final int LARGE_BYTES = 32 << 10;

    static final long TURN_MILLIS = 1_000;
    static final long WAIT_MILLIS = 5_000;

    /** Assumed for a chunked body. */
    private static final int UNKNOWN_BYTES = 1 << 20;

    private final long limitBytes;
    private final Set<Turn> waiting = new LinkedHashSet<>();
    private long grantedBytes;

    /** Creates turns for {@code limitBytes} at once; a larger body gets its turn alone. */
    BodyTurns(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Joins the line.
     *
     * @param bytes  size of the body; 0 if it is unknown
     * @param resume runs as a task of {@code thread} when the turn begins
     */
    Turn request(int bytes, EventThread thread, Runnable resume) {
        Turn turn = new Turn(bytes == 0 ? UNKNOWN_BYTES : bytes, thread, resume);
        waiting.add(turn);
        grantNext();
        return turn;
    }

    private void grantNext() {
        while (!waiting.isEmpty()) {
            // The smallest goes first, so that senders who announce much and stall delay it by one turn only.
            Turn first = Collections.min(waiting, Comparator.comparingInt(turn -> turn.bytes));
            if (grantedBytes > 0 && grantedBytes + first.bytes > limitBytes) {
                return;
            }
            first.grant();
        }
    }

    /** The place of one request. */
    final class Turn {
        private final int bytes;
        private final EventThread thread;
        private final Runnable resume;
        private EventThread.Timer timer;
        private boolean granted;

        private Turn(int bytes, EventThread thread, Runnable resume) {
            this.bytes = bytes;
            this.thread = thread;
            this.resume = resume;
            this.timer = thread.schedule(WAIT_MILLIS, this::grant);
        }

        /** Returns whether the connection must not read yet. */
        boolean isWaiting() {
            return waiting.contains(this);
        }

        private void grant() {
            waiting.remove(this);
            granted = true;
            grantedBytes += bytes;
            timer.cancel();
            timer = thread.schedule(TURN_MILLIS, this::end);
            thread.schedule(0, resume);
        }

        /** Ends the turn or the wait. Idempotent. */
        void end() {
            timer.cancel();
            waiting.remove(this);
            grantedBytes -= granted ? bytes : 0;
            granted = false;
            grantNext();
        }
    }
}
