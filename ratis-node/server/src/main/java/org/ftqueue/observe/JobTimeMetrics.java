package org.ftqueue.observe;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.report.JobHistograms;
import org.ftqueue.report.JobHistograms.Buckets;

/** The histograms of wait and run time. They name no task, because metrics need no right to read jobs. */
record JobTimeMetrics(Supplier<List<JobHistograms>> source) implements MultiCollector {
    private static final double MILLIS_PER_SECOND = 1000;

    private static final List<Double> BOUNDS_SECONDS = Stream.concat(
                    JobHistograms.BOUNDS_MILLIS.stream().map(millis -> millis / MILLIS_PER_SECOND),
                    Stream.of(Double.POSITIVE_INFINITY))
            .toList();

    @Override
    public MetricSnapshots collect() {
        List<JobHistograms> queues = source.get();
        return MetricSnapshots.of(
                histogram(
                        "ftqueue_job_wait_seconds",
                        "Time from being ready to being taken",
                        queues,
                        JobHistograms::waitTime),
                histogram(
                        "ftqueue_job_run_seconds",
                        "Time from being taken to being settled",
                        queues,
                        JobHistograms::runTime));
    }

    private static HistogramSnapshot histogram(
            String name, String help, List<JobHistograms> queues, Function<JobHistograms, Buckets> part) {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(name).help(help + ", of the jobs while this node was the leader");
        for (JobHistograms queue : queues) {
            Buckets buckets = part.apply(queue);
            String label = queue.queue().map(Label::toString).orElse(QueueMetrics.NO_NAME);
            histogram.dataPoint(HistogramDataPointSnapshot.builder()
                    .labels(Labels.of(QueueMetrics.QUEUE, label))
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_SECONDS, buckets.counts()))
                    .sum(buckets.sumMillis() / MILLIS_PER_SECOND)
                    .build());
        }
        return histogram.build();
    }
}
