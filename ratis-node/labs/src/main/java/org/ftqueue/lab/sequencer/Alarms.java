package org.ftqueue.lab.sequencer;

import java.util.OptionalInt;
import org.ftqueue.internal.env.Randomness;

/** The three times at which a member speaks unasked, and what sets each of them back. */
final class Alarms {
    /** Members that miss the same must not go on asking at the same time. */
    private static final int SPREAD_PERMILLE = 250;

    private final Randomness randomness;
    private final BackoffTimer nack;
    private final BackoffTimer probe;
    private final BackoffTimer status;

    /** What has happened since they were last set. */
    private boolean filled;

    private boolean ordered;
    private boolean delivered;

    Alarms(SequencerTimers timers, Randomness randomness, long nowNanos) {
        this.randomness = randomness;
        nack = new BackoffTimer(timers.firstNack(), timers.longestNack(), SPREAD_PERMILLE);
        probe = new BackoffTimer(timers.firstProbe(), timers.longestProbe(), SPREAD_PERMILLE);
        status = new BackoffTimer(timers.firstStatus(), timers.longestStatus(), 0);
        status.restart(nowNanos);
    }

    /** Something that was missing has arrived. */
    void filled() {
        filled = true;
    }

    /** The turn has moved. */
    void ordered() {
        ordered = true;
    }

    void delivered() {
        delivered = true;
    }

    /** After each event. */
    void set(boolean somethingMissing, boolean waitsForTurn, long nowNanos) {
        set(nack, somethingMissing, filled || delivered, nowNanos);
        set(probe, waitsForTurn, ordered, nowNanos);
        set(status, true, delivered, nowNanos);
        filled = false;
        ordered = false;
        delivered = false;
    }

    private static void set(BackoffTimer timer, boolean needed, boolean progress, long nowNanos) {
        if (!needed) {
            timer.stop();
        } else if (progress) {
            timer.restart(nowNanos);
        } else {
            timer.start(nowNanos);
        }
    }

    /** How often it was asked for what is missing since there was progress, this time included; empty if it is not time yet. */
    OptionalInt nackRings(long nowNanos) {
        return nack.isDue(nowNanos) ? OptionalInt.of(nack.ring(nowNanos, randomness)) : OptionalInt.empty();
    }

    boolean probeRings(long nowNanos) {
        return rings(probe, nowNanos);
    }

    boolean statusRings(long nowNanos) {
        return rings(status, nowNanos);
    }

    private boolean rings(BackoffTimer timer, long nowNanos) {
        boolean due = timer.isDue(nowNanos);
        if (due) {
            timer.ring(nowNanos, randomness);
        }
        return due;
    }

    long earliestNanos() {
        return probe.earlierOf(nack.earlierOf(status.dueNanos()));
    }
}
