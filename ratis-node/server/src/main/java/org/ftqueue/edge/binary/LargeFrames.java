package org.ftqueue.edge.binary;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.BodyTurns;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.internal.env.EventThread;
import org.jspecify.annotations.Nullable;

/**
 * Makes the large requests of the binary port wait in their sockets while others fill the memory. A refused request would be sent again
 * with all its bytes, and would compete with the others by chance. A turn lasts from the frame's length until the answer. Thread-safe.
 *
 * <p>The times follow the clients of all releases. They leave a node that is silent for 2 s, or has not answered for 10 s; they add
 * 10 ms to both for each 1,000 bytes of the request.
 */
final class LargeFrames {
    /** Leaves half of a client's 10 s for the log. */
    static final long WAIT_MILLIS = 5_000;

    static final long KEEP_ALIVE_MILLIS = 500;

    private static final int BYTES_PER_MILLI = 100;

    private final BodyTurns turns;
    private final AtomicLong applied = new AtomicLong();

    /** Creates the turns for this JVM's heap. {@code leads} is asked on any thread. */
    LargeFrames(BooleanSupplier leads) {
        this(BufferLimit.WAITING_REQUESTS.bytes(), BufferLimit.PARTIAL_MESSAGES.bytes(), leads);
    }

    /**
     * The turns of a leader and two followers together stay within {@code waitingBytes}, at which the leader refuses. It cannot pause
     * the link of a follower, since the small requests of many clients share that. Half of {@code partialBytes} is left for the line.
     */
    LargeFrames(long waitingBytes, long partialBytes, BooleanSupplier leads) {
        this.turns = new BodyTurns(
                () -> Math.min(partialBytes / 2, leads.getAsBoolean() ? waitingBytes * 3 / 4 : waitingBytes / 8));
    }

    /**
     * Returns the part of one connection. Both tasks run on {@code thread}.
     *
     * @param resume    runs when the connection may read again
     * @param keepAlive sends a frame that shows the client that its wait is not in vain
     */
    OfConnection open(EventThread thread, Runnable resume, Runnable keepAlive) {
        return new OfConnection(thread, resume, keepAlive);
    }

    /** The large requests of one connection. Confined to its thread. */
    final class OfConnection {
        private final EventThread thread;
        private final Runnable resume;
        private final Runnable keepAlive;
        private final AtomicInteger unanswered = new AtomicInteger();
        private BodyTurns.@Nullable Turn arriving;
        private boolean watching;

        /** How many commands the client had in flight when it sent its last. They share the time that it waits. */
        private long depth = 1;

        private OfConnection(EventThread thread, Runnable resume, Runnable keepAlive) {
            this.thread = thread;
            this.resume = resume;
            this.keepAlive = keepAlive;
        }

        /** Notes the length of the frame that has partly arrived; 0 if there is none. */
        void announced(int bytes) {
            if (bytes >= BodyTurns.LARGE_BYTES && arriving == null) {
                long inFlight = depth + Math.min(1, unanswered.get());
                arriving = turns.request(bytes, (WAIT_MILLIS + bytes / BYTES_PER_MILLI) / inFlight, thread, resume);
                if (!watching) {
                    watch();
                }
            }
        }

        /** Returns whether the connection must not read. */
        boolean isWaiting() {
            return arriving != null && arriving.isWaiting();
        }

        /** Notes a complete request. Returns what must get its outcome, on any thread; null if the request has no turn. */
        @Nullable
        Consumer<Outcome> submitted(Envelope request) {
            if (request.kind() == Envelope.Kind.COMMAND && !request.isAcknowledgement()) {
                depth = Math.max(1, request.number() - request.acknowledgedThrough());
            }
            BodyTurns.Turn turn = arriving;
            if (turn == null) {
                return null;
            }
            arriving = null;
            turn.arrived();
            unanswered.incrementAndGet();
            return outcome -> {
                unanswered.decrementAndGet();
                applied.addAndGet(outcome instanceof Outcome.Applied ? 1 : 0);
                turn.end();
            };
        }

        /** Ends the turn of the frame that was arriving, unless that was {@linkplain #submitted submitted}. */
        void frameEnded() {
            if (arriving != null) {
                arriving.end();
                arriving = null;
            }
        }

        /** A node that gets no large request applied stays silent, so that its clients go to another. */
        private void watch() {
            long before = applied.get();
            watching = true;
            thread.schedule(KEEP_ALIVE_MILLIS, () -> {
                watching = false;
                if (arriving != null || unanswered.get() > 0) {
                    if (applied.get() != before) {
                        keepAlive.run();
                    }
                    watch();
                }
            });
        }
    }
}
