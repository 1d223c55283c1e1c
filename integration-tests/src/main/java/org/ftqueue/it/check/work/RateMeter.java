package org.ftqueue.it.check.work;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Position;
import org.ftqueue.api.Rate;

/**
 * Finds spans of time with more deliveries than a rate and one burst allow. A take was executed after all events up to it were invoked,
 * and before any event from it on returned. Each span is as long as these two bounds allow.
 *
 * @param <K> names a queue or a tenant
 */
public final class RateMeter<K> {
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(Rate.BURST_MILLIS);

    private final Map<Position, Execution> executions = new HashMap<>();
    private final Map<K, Span> spans = new HashMap<>();

    private record Execution(long earliestNanos, long latestNanos) {}

    /**
     * The deliveries since the queue or tenant was last below its rate.
     *
     * @param fromNanos the first of them was not earlier
     */
    private record Span(WorkEvent first, long fromNanos, long deliveries) {
        /** Returns when the next delivery would come if all were evenly spaced. */
        long nextNanos(Rate rate) {
            return fromNanos + deliveries * (TimeUnit.MILLISECONDS.toNanos(rate.periodMillis()) / rate.count());
        }
    }

    /** @param events all answered events, in the order of their positions */
    public RateMeter(List<WorkEvent> events) {
        long[] latestNanos = new long[events.size()];
        long soFar = Long.MAX_VALUE;
        for (int i = events.size() - 1; i >= 0; i--) {
            soFar = Math.min(soFar, events.get(i).returned());
            latestNanos[i] = soFar;
        }
        long earliestNanos = Long.MIN_VALUE;
        for (int i = 0; i < events.size(); i++) {
            earliestNanos = Math.max(earliestNanos, events.get(i).invoked());
            executions.put(events.get(i).answer().position(), new Execution(earliestNanos, latestNanos[i]));
        }
    }

    /** Forgets the earlier deliveries, because the rate was changed. */
    public void restart(K key) {
        spans.remove(key);
    }

    /** Counts one delivery of a take, in the order of the history. Returns the violation if it came too early. */
    public Optional<String> delivered(K key, Rate rate, WorkEvent take) {
        if (!rate.limits()) {
            return Optional.empty();
        }
        Execution time = Objects.requireNonNull(executions.get(take.answer().position()));
        Span span = spans.put(key, new Span(take, time.earliestNanos(), 1));
        if (span == null || span.nextNanos(rate) <= time.earliestNanos()) {
            return Optional.empty();
        } else if (span.nextNanos(rate) - BURST_NANOS > time.latestNanos()) {
            return Optional.of("faster than " + rate + ": " + (span.deliveries() + 1) + " deliveries in at most "
                    + TimeUnit.NANOSECONDS.toMillis(time.latestNanos() - span.fromNanos()) + " ms, from "
                    + span.first() + " to " + take);
        }
        spans.put(key, new Span(span.first(), span.fromNanos(), span.deliveries() + 1));
        return Optional.empty();
    }
}
