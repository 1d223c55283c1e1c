package org.ftqueue.ordering.raft;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Work that a timer repeats even after an exception; the timer alone would silently cancel it. Runs on one thread at a time. */
final class PeriodicTask implements Runnable {
    private final String purpose;
    private final Runnable work;
    private final Consumer<String> warnings;
    private boolean failing;

    /**
     * @param purpose  completes "the node cannot ..."
     * @param warnings told of the first of several failures in a row
     */
    PeriodicTask(String purpose, Runnable work, Consumer<String> warnings) {
        this.purpose = purpose;
        this.work = work;
        this.warnings = warnings;
    }

    /** Repeats the work until the timer is shut down. */
    void start(ScheduledExecutorService timer, long firstMillis, long pauseMillis) {
        Future<?> unused = timer.scheduleWithFixedDelay(this, firstMillis, pauseMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void run() {
        try {
            work.run();
            failing = false;
        } catch (RuntimeException e) {
            // Shutting the timer down interrupts its thread, and closes what the work uses.
            if (!failing && !Thread.currentThread().isInterrupted()) {
                warnings.accept("the node cannot " + purpose + ", and keeps trying: " + e);
            }
            failing = true;
        }
    }
}
