package org.ftqueue.lab.causal.node;

import java.util.ArrayDeque;
import java.util.Deque;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.causal.config.LinkDelay;

/**
 * Holds messages back and lets them go in the order in which they came, each at its time or when the one before it has
 * gone. Pure: time is handed in. Not safe for use by two threads.
 */
final class DelayLine<T> {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Randomness randomness;
    private final Deque<Held<T>> held = new ArrayDeque<>();
    private LinkDelay delay;

    private record Held<T>(T message, long dueNanos) {}

    DelayLine(LinkDelay delay, Randomness randomness) {
        this.delay = delay;
        this.randomness = randomness;
    }

    LinkDelay delay() {
        return delay;
    }

    /** For messages from now on. */
    void delay(LinkDelay changed) {
        delay = changed;
    }

    void add(T message, long nowNanos) {
        long min = delay.min().toMillis();
        long more = delay.max().toMillis() - min;
        long drawn = min + (more == 0 ? 0 : randomness.below((int) more + 1));
        held.add(new Held<>(message, nowNanos + drawn * NANOS_PER_MILLI));
    }

    int size() {
        return held.size();
    }

    /** Whether the first may go. */
    boolean isDue(long nowNanos) {
        return !held.isEmpty() && held.peek().dueNanos() - nowNanos <= 0;
    }

    /** How long until the first may go, rounded up; only if there is one. */
    long millisUntilDue(long nowNanos) {
        return Math.max(0, (held.element().dueNanos() - nowNanos + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI);
    }

    T take() {
        return held.remove().message();
    }

    void clear() {
        held.clear();
    }
}
