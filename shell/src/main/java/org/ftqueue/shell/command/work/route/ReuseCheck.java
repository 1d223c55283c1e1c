package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Knows whether connections to the route may be reused. A server or proxy can ignore {@code Expect: 100-continue}, or fail on it, so a
 * probe must pass with that header before any job has it. The probe is sent only while jobs follow each other closely, and ever more
 * rarely while it fails. Thread-safe.
 */
final class ReuseCheck {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final BooleanSupplier probe;
    private final Executor thread;
    private final long longestIdleNanos;
    private final LongSupplier nanos;

    private boolean passed;
    private boolean running;
    private long pauseNanos = FIRST_PAUSE_NANOS;
    private long dueNanos;
    private long outcomeNanos;

    /** The probe blocks, on the given thread. */
    ReuseCheck(BooleanSupplier probe, Executor thread, Duration longestIdle, LongSupplier nanos) {
        this.probe = probe;
        this.thread = thread;
        this.longestIdleNanos = longestIdle.toNanos();
        this.nanos = nanos;
        dueNanos = nanos.getAsLong();
        outcomeNanos = dueNanos - longestIdleNanos;
    }

    /** Returns whether a request that begins now may reuse a connection, and keep it. Starts the probe if it is due. */
    synchronized boolean allowsReuse() {
        long now = nanos.getAsLong();
        if (!passed && !running && now - dueNanos >= 0 && now - outcomeNanos < longestIdleNanos) {
            running = true;
            thread.execute(() -> probed(probe.getAsBoolean()));
        }
        return passed;
    }

    /** Notes that a job has got an outcome. */
    synchronized void answered() {
        outcomeNanos = nanos.getAsLong();
    }

    /** Notes a failure that the reuse may have caused, as after a deployment of another proxy. The probe must pass again. */
    synchronized void doubt() {
        passed = false;
    }

    /** Blocks for at most this time while the probe runs. */
    synchronized void awaitProbe(Duration time) throws InterruptedException {
        long endNanos = System.nanoTime() + time.toNanos();
        while (running && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
    }

    private synchronized void probed(boolean success) {
        passed = success;
        running = false;
        pauseNanos = success ? FIRST_PAUSE_NANOS : Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS);
        dueNanos = nanos.getAsLong() + pauseNanos;
        notifyAll();
    }
}
