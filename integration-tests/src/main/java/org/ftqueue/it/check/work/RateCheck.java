package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.SetPace;

/**
 * In any span of time, ten seconds included, a queue delivers at most its rate and one burst, whoever leads. A take was executed after
 * all events up to it were invoked, and before any event from it on returned. Each span is as long as these two bounds allow.
 */
final class RateCheck {
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(Rate.BURST_MILLIS);

    private RateCheck() {}

    /**
     * The deliveries of a queue since it was last below its rate.
     *
     * @param fromNanos the first of them was not earlier
     */
    private record Span(WorkEvent first, long fromNanos, long deliveries) {
        /** Returns when the next delivery would come if all were evenly spaced. */
        long nextNanos(Rate rate) {
            return fromNanos + deliveries * (TimeUnit.MILLISECONDS.toNanos(rate.periodMillis()) / rate.count());
        }
    }

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Paces paces) {
        List<WorkEvent> events = history.inOrderOfPosition();
        long[] latestNanos = latestNanos(events);
        List<String> violations = new ArrayList<>();
        Map<Integer, Span> spans = new HashMap<>();
        long earliestNanos = Long.MIN_VALUE;
        for (int i = 0; i < events.size(); i++) {
            WorkEvent event = events.get(i);
            earliestNanos = Math.max(earliestNanos, event.invoked());
            event.steps(SetPace.class).forEach(change -> spans.remove(change.queue()));
            for (Result.Delivery delivery : event.given()) {
                int queue = delivery.lease().queueId();
                Rate rate = paces.before(queue, event).rate();
                if (!rate.limits()) {
                    continue;
                }
                Span span = spans.get(queue);
                if (span == null || span.nextNanos(rate) <= earliestNanos) {
                    span = new Span(event, earliestNanos, 0);
                } else if (span.nextNanos(rate) - BURST_NANOS > latestNanos[i]) {
                    violations.add("faster than " + rate + ": " + (span.deliveries() + 1) + " deliveries in at most "
                            + TimeUnit.NANOSECONDS.toMillis(latestNanos[i] - span.fromNanos()) + " ms, from "
                            + span.first() + " to " + event);
                    span = new Span(event, earliestNanos, 0);
                }
                spans.put(queue, new Span(span.first(), span.fromNanos(), span.deliveries() + 1));
            }
        }
        return violations;
    }

    private static long[] latestNanos(List<WorkEvent> events) {
        long[] latest = new long[events.size()];
        long soFar = Long.MAX_VALUE;
        for (int i = events.size() - 1; i >= 0; i--) {
            soFar = Math.min(soFar, events.get(i).returned());
            latest[i] = soFar;
        }
        return latest;
    }
}
