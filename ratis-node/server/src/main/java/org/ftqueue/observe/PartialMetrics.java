package org.ftqueue.observe;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the metrics for a caller who does not see all queues. A metric that is not listed here stays hidden from such a caller. */
final class PartialMetrics {
    /** The node's own figures. They do not depend on the queues of any client. */
    private static final Pattern OF_NODE = Pattern.compile("(jvm|process|system)_.*"
            + "|ftqueue_(node|live|ready|short_of_room|cluster_level|newest_level|clock_.*|disk_.*|chunks_missing"
            + "|internal_errors|output_lines_dropped|certificate_renewal_refused|(certificate|ca)_end_time_seconds"
            + "|raft_(role|leader|leader_changes|term|.*_index|follower_lag_entries|last_heard_seconds|log_sync.*))");

    /** The other totals are counters, and a sum of the caller's queues would fall when one is destroyed. */
    private static final Pattern OF_QUEUES = Pattern.compile(
            "ftqueue_(queue_.*|job_.*|done_items|failing_schedules|unfinished_batches|blocked_batches)");

    private PartialMetrics() {}

    /**
     * Returns the text for Prometheus.
     *
     * @param all      every metric of the node
     * @param ofQueues the metrics that were made from the caller's queues alone
     */
    static String text(MetricSnapshots all, Stream<MetricSnapshot> ofQueues) {
        List<MetricSnapshot> shown = Stream.concat(named(OF_NODE, all.stream()), named(OF_QUEUES, ofQueues))
                .toList();
        PrometheusMeterRegistry writer = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try {
            writer.getPrometheusRegistry().register((MultiCollector) () -> new MetricSnapshots(shown));
            return writer.scrape();
        } finally {
            writer.close();
        }
    }

    private static Stream<MetricSnapshot> named(Pattern names, Stream<MetricSnapshot> metrics) {
        return metrics.filter(
                metric -> names.matcher(metric.getMetadata().getName()).matches());
    }
}
