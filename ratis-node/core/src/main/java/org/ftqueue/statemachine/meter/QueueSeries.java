package org.ftqueue.statemachine.meter;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.report.JobHistograms;

/**
 * The cumulative histograms for Prometheus: a bounded number by queue, and one pair for all other queues. An idle queue keeps its
 * series, since Prometheus computes no rate from the first sample of a new one.
 */
final class QueueSeries {
    static final int MOST_NAMED = 50;

    /** Each replacement costs Prometheus new series. */
    static final int MOST_REPLACED = 5;

    private static final int SERIES_BYTES = 500;
    private static final long[] BOUNDS_MILLIS =
            JobHistograms.BOUNDS_MILLIS.stream().mapToLong(Long::longValue).toArray();

    private final Map<Integer, Series> named = new LinkedHashMap<>();
    private final Series others = new Series(Optional.empty(), new Histogram(), new Histogram());

    record Series(Optional<Label> queue, Histogram waitTime, Histogram runTime) {}

    static final class Histogram {
        private final long[] counts = new long[BOUNDS_MILLIS.length + 1];
        private long sumMillis;

        void add(long millis) {
            int found = Arrays.binarySearch(BOUNDS_MILLIS, millis);
            counts[found >= 0 ? found : -found - 1]++;
            sumMillis += millis;
        }

        private JobHistograms.Buckets buckets() {
            return new JobHistograms.Buckets(Arrays.stream(counts).boxed().toList(), sumMillis);
        }
    }

    /** Returns the series in which the jobs of a queue count. The queue gets its own if a place is free. */
    Series of(int queueId, Label label) {
        Series series = named.get(queueId);
        if (series != null) {
            return series;
        }
        return named.size() < MOST_NAMED ? add(queueId, label) : others;
    }

    private Series add(int queueId, Label label) {
        Series series = new Series(Optional.of(label), new Histogram(), new Histogram());
        // A node that installed a snapshot has not heard that an earlier queue with this label was destroyed.
        named.values().removeIf(earlier -> earlier.queue().equals(series.queue()));
        named.put(queueId, series);
        return series;
    }

    void remove(int queueId) {
        named.remove(queueId);
    }

    /** Gives the places of the quietest queues to those that are more than twice as busy. */
    void favour(Busiest<Integer, QueueJobs> queues) {
        List<QueueJobs> candidates = queues.ranked().stream()
                .map(Map.Entry::getValue)
                .filter(queue -> !named.containsKey(queue.id))
                .limit(MOST_REPLACED)
                .toList();
        for (QueueJobs candidate : candidates) {
            if (named.size() == MOST_NAMED) {
                int quietest = Collections.min(named.keySet(), Comparator.comparingLong(id -> activity(queues, id)));
                if (candidate.activity() <= 2 * activity(queues, quietest)) {
                    return;
                }
                remove(quietest);
            }
            add(candidate.id, candidate.label);
        }
    }

    private static long activity(Busiest<Integer, QueueJobs> queues, int queueId) {
        QueueJobs queue = queues.get(queueId);
        return queue == null ? 0 : queue.activity();
    }

    List<JobHistograms> histograms() {
        return Stream.concat(named.values().stream(), Stream.of(others))
                .map(series -> new JobHistograms(
                        series.queue(),
                        series.waitTime().buckets(),
                        series.runTime().buckets()))
                .toList();
    }

    long heldBytes() {
        return (named.size() + 1L) * SERIES_BYTES;
    }
}
