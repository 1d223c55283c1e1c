package org.ftqueue.observe;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.function.Supplier;
import org.ftqueue.observe.RaftFigures.LogSync;

/**
 * The quantiles of the log's fsync time, as an untyped metric. A gauge must not have the label {@code quantile}. In a summary,
 * the client library would write {@code quantile="1"} as {@code "1.0"}, and queries that name the released value would find nothing.
 */
final class LogSyncMetric implements Collector {
    private final Supplier<LogSync> figures;

    /** Creates the metric; {@code figures} is called by the thread that scrapes. */
    LogSyncMetric(Supplier<LogSync> figures) {
        this.figures = figures;
    }

    @Override
    public MetricSnapshot collect() {
        LogSync now = figures.get();
        return UnknownSnapshot.builder()
                .name("ftqueue_raft_log_sync_seconds")
                .help("Time of an fsync of the log; the last five minutes weigh most")
                .dataPoint(quantile("0.5", now.medianSeconds()))
                .dataPoint(quantile("0.99", now.p99Seconds()))
                .dataPoint(quantile("1", now.maxSeconds()))
                .build();
    }

    private static UnknownDataPointSnapshot quantile(String quantile, double seconds) {
        return UnknownDataPointSnapshot.builder()
                .labels(Labels.of("quantile", quantile))
                .value(seconds)
                .build();
    }
}
