package org.ftqueue.lab.sequencer;

import org.ftqueue.internal.env.Randomness;

/**
 * Goes off again and again, at intervals that grow by a quarter up to the longest, until it is set anew or stopped. Not
 * faster: where each member loses 30 % of what it sends and of what it receives, three of four exchanges fail, and the
 * mean of a wait that grows by a third or more has no bound but the longest wait.
 */
final class BackoffTimer {
    private static final int PERMILLE = 1000;

    private final long firstNanos;
    private final long longestNanos;
    private final int spreadPermille;
    private boolean running;
    private long dueNanos;
    private long waitNanos;
    private int rings;

    /** @param spreadPermille an interval after the first is shorter by chance, by up to so much */
    BackoffTimer(long firstNanos, long longestNanos, int spreadPermille) {
        this.firstNanos = firstNanos;
        this.longestNanos = longestNanos;
        this.spreadPermille = spreadPermille;
    }

    /** From the first interval on, whether it ran or not. */
    void restart(long nowNanos) {
        running = true;
        rings = 0;
        waitNanos = firstNanos;
        dueNanos = nowNanos + firstNanos;
    }

    /** As {@link #restart} unless it runs. */
    void start(long nowNanos) {
        if (!running) {
            restart(nowNanos);
        }
    }

    void stop() {
        running = false;
    }

    boolean isDue(long nowNanos) {
        return running && nowNanos - dueNanos >= 0;
    }

    /** It went off: sets the next interval. How often it has gone off since it was set, from 1. */
    int ring(long nowNanos, Randomness randomness) {
        waitNanos = Math.min(waitNanos + waitNanos / 4, longestNanos);
        long shorter = spreadPermille == 0 ? 0 : waitNanos / PERMILLE * randomness.below(spreadPermille);
        dueNanos = nowNanos + waitNanos - shorter;
        rings++;
        return rings;
    }

    /** The earlier of a time and when this goes off. */
    long earlierOf(long nanos) {
        return running && dueNanos - nanos < 0 ? dueNanos : nanos;
    }

    long dueNanos() {
        return dueNanos;
    }
}
