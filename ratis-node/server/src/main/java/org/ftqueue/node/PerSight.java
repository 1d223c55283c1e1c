package org.ftqueue.node;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.report.Sight;

/** Keeps the result of a pass over all queues for each sight, so that no caller can keep the node busy with such passes. Thread-safe. */
final class PerSight<T> {
    /** The passes for one sight take at most this part of the time. */
    static final int SHARE = 20;

    private final Clock clock;
    private final long shortestNanos;
    private final Function<Sight, T> pass;
    private final Map<Sight, Kept<T>> kept = new HashMap<>();

    private record Kept<T>(T result, long renewNanos) {}

    /** Creates a store that keeps each result for at least {@code shortestNanos}. */
    PerSight(Clock clock, long shortestNanos, Function<Sight, T> pass) {
        this.clock = clock;
        this.shortestNanos = shortestNanos;
        this.pass = pass;
    }

    synchronized T get(Sight sight) {
        long now = clock.monotonicNanos();
        kept.values().removeIf(old -> now - old.renewNanos() >= 0);
        return kept.computeIfAbsent(sight, absent -> {
                    T result = pass.apply(sight);
                    return new Kept<>(result, now + Math.max(shortestNanos, SHARE * (clock.monotonicNanos() - now)));
                })
                .result();
    }

    synchronized void clear() {
        kept.clear();
    }
}
