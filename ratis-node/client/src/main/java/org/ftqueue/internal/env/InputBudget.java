package org.ftqueue.internal.env;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Bounds the memory for messages of which only a part has arrived. A peer that stops in the middle of one is cut off after
 * {@link #SILENT_SECONDS}. If all of them together hold more than the limit, the peer that has been silent for longest is cut
 * off at once, so those that send, however slowly, outlive those that stopped. Of the peers that are not read from, the one that has
 * waited least goes first, so that the others keep their places in line. Thread-safe.
 */
public final class InputBudget {
    /** Long enough for whatever TCP has to send again. */
    static final int SILENT_SECONDS = 30;

    private static final int CHECK_SECONDS = 5;

    /** A peer that is not read from counts as silent for this long: it goes after one that has stopped, and before one that sends. */
    private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final InputBudget PROCESS = new InputBudget(BufferLimit.PARTIAL_MESSAGES.bytes(), Clock.system());

    private final long limitBytes;
    private final Clock clock;
    private final AtomicLong heldBytes = new AtomicLong();
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean checkComing = new AtomicBoolean();
    private final Executor later = CompletableFuture.delayedExecutor(CHECK_SECONDS, TimeUnit.SECONDS);

    InputBudget(long limitBytes, Clock clock) {
        this.limitBytes = limitBytes;
        this.clock = clock;
    }

    /** That of this process, which all connections share. */
    public static InputBudget ofProcess() {
        return PROCESS;
    }

    /**
     * To be closed with the connection.
     *
     * @param cutOff called at most once, on any thread, with the reason: what is held is to be given back, and the peer told
     */
    public Share open(Consumer<String> cutOff) {
        Share share = new Share(cutOff);
        shares.add(share);
        return share;
    }

    /** What one peer has begun. */
    public final class Share implements AutoCloseable {
        private final Consumer<String> cutOff;
        private volatile long bytes;
        private volatile long heardNanos = clock.monotonicNanos();
        private volatile boolean blocked;
        private boolean over;

        private Share(Consumer<String> cutOff) {
            this.cutOff = cutOff;
        }

        /** Something has arrived; so many bytes in all wait for the rest of their message. */
        public void received(long unfinishedBytes) {
            if (unfinishedBytes == 0 && bytes == 0) {
                return;
            }
            heardNanos = clock.monotonicNanos();
            hold(unfinishedBytes);
            if (unfinishedBytes > 0) {
                checkLater();
                if (heldBytes.get() > limitBytes) {
                    relieve();
                }
            }
        }

        /** Whether this side has stopped reading: then the peer's silence says nothing. */
        public void blocked(boolean now) {
            if (blocked && !now) {
                heardNanos = clock.monotonicNanos();
            }
            blocked = now;
        }

        private synchronized void hold(long now) {
            if (!over) {
                heldBytes.addAndGet(now - bytes);
                bytes = now;
            }
        }

        /** @return whether that is new */
        private synchronized boolean end() {
            boolean before = over;
            hold(0);
            over = true;
            return !before;
        }

        private void cutOff(String why) {
            if (end()) {
                try {
                    cutOff.accept(why);
                } catch (RejectedExecutionException threadEnded) {
                    // Its connection ended with its thread, and the other peers must still be checked.
                }
            }
        }

        private long silentNanos() {
            return blocked ? BLOCKED_NANOS : clock.monotonicNanos() - heardNanos;
        }

        @Override
        public void close() {
            end();
            shares.remove(this);
        }
    }

    private synchronized void relieve() {
        while (heldBytes.get() > limitBytes) {
            Optional<Share> silent = shares.stream()
                    .filter(share -> share.bytes > 0)
                    .max(Comparator.comparingLong(Share::silentNanos).thenComparingLong(share -> share.heardNanos));
            if (silent.isEmpty()) {
                return;
            }
            silent.get()
                    .cutOff("incomplete messages exceed this node's memory limit, and this one has been idle longest");
        }
    }

    private void checkLater() {
        if (!checkComing.get() && checkComing.compareAndSet(false, true)) {
            later.execute(this::check);
        }
    }

    /** Cuts off the peers that have been silent for too long. */
    void check() {
        checkComing.set(false);
        for (Share share : shares) {
            if (share.bytes > 0) {
                if (share.silentNanos() >= TimeUnit.SECONDS.toNanos(SILENT_SECONDS)) {
                    share.cutOff("the message is incomplete, and no further byte arrived for " + SILENT_SECONDS + " s");
                } else {
                    checkLater();
                }
            }
        }
    }
}
