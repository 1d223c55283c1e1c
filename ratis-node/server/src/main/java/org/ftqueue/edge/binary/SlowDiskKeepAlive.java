package org.ftqueue.edge.binary;

import java.util.function.LongSupplier;
import org.ftqueue.internal.env.EventThread;

/**
 * Keeps waiting clients with a node whose disk is slow. Clients leave a node that says nothing for 2 s. On a slow disk a request can take
 * longer than that, and would begin again at each new connection. So the node speaks while it still applies entries; one that is cut
 * off or hangs stays silent. Confined to the timer's thread.
 */
public final class SlowDiskKeepAlive {
    static final long TICK_MILLIS = 500;

    /** With faster fsyncs, a request that needs several entries is answered in time. */
    private static final long SLOW_FSYNC_MILLIS = 100;

    /** A working node applies an entry within so many fsyncs. */
    private static final int FSYNCS_FOR_AN_ENTRY = 3;

    private final LongSupplier fsyncMillis;
    private final LongSupplier appliedIndex;
    private final Runnable speak;
    private long applied = -1;
    private long unchangedMillis;

    /** {@code speak} sends a frame to each client that waits for an answer. */
    public SlowDiskKeepAlive(LongSupplier fsyncMillis, LongSupplier appliedIndex, Runnable speak) {
        this.fsyncMillis = fsyncMillis;
        this.appliedIndex = appliedIndex;
        this.speak = speak;
    }

    /** Runs until the thread ends. */
    public void start(EventThread timer) {
        timer.schedule(TICK_MILLIS, () -> {
            start(timer);
            tick();
        });
    }

    void tick() {
        long fsync = fsyncMillis.getAsLong();
        if (fsync < SLOW_FSYNC_MILLIS) {
            return;
        }
        long now = appliedIndex.getAsLong();
        unchangedMillis = now == applied ? unchangedMillis + TICK_MILLIS : 0;
        applied = now;
        if (unchangedMillis <= FSYNCS_FOR_AN_ENTRY * fsync) {
            speak.run();
        }
    }
}
