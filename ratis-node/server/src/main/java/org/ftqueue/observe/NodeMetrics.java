package org.ftqueue.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.report.JobHistograms;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.Sight;

/**
 * The metrics of a node. What happens is counted as it happens; what is a state is looked up when somebody asks.
 * Thread-safe.
 */
public final class NodeMetrics implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final RequestMetrics requests = new RequestMetrics(registry);
    private final RaftMetrics raft = new RaftMetrics(registry);
    private final ProcessMetrics process;

    private Supplier<NodeState> look;
    private StateMetrics standing;
    private volatile Function<Sight, Optional<QueueOverview>> queues = sight -> Optional.empty();
    private volatile Supplier<List<JobHistograms>> jobTimes = List::of;

    /** @param data a directory on the disk that the node writes to */
    public NodeMetrics(Path data) {
        process = new ProcessMetrics(registry, data.toFile());
    }

    public RequestMetrics requests() {
        return requests;
    }

    public RaftMetrics raft() {
        return raft;
    }

    /**
     * Adds where the node stands. Once, before the first {@link #text}.
     *
     * @param patience as for {@link Health#of}
     */
    public synchronized void show(Supplier<NodeState> newLook, Duration patience) {
        look = newLook;
        standing = new StateMetrics(registry, newLook.get(), patience);
    }

    /** Adds the queues; {@code inSight} is called by any thread, and is empty as long as nothing is to be shown. */
    public void showQueues(Function<Sight, Optional<QueueOverview>> inSight) {
        queues = inSight;
        registry.getPrometheusRegistry().register(new QueueMetrics(() -> inSight.apply(Sight.ALL)));
    }

    /** Adds the wait and run times of jobs, and the heap that measuring them takes; the suppliers are called by any thread. */
    public void showJobTimes(Supplier<List<JobHistograms>> histograms, Supplier<Number> bytes) {
        jobTimes = histograms;
        registry.getPrometheusRegistry().register(new JobTimeMetrics(histograms));
        Gauge.builder("ftqueue_job_times_bytes", bytes)
                .description("Heap used by the wait and run times of queues, tasks and workers")
                .register(registry);
    }

    /** Adds the error of this machine's clock; the suppliers are called by any thread. */
    public void showClock(LongSupplier offsetMillis, LongSupplier spreadMillis) {
        Gauge.builder("ftqueue_clock_spread_seconds", () -> spreadMillis.getAsLong() / 1e3)
                .description("How far clocks differ between which no majority decides")
                .register(registry);
        Gauge.builder("ftqueue_clock_offset_seconds", () -> offsetMillis.getAsLong() / 1e3)
                .description("How far this machine's clock is ahead of the cluster's time of day; negative if behind")
                .register(registry);
    }

    /** Adds how many log lines were lost; {@code lines} is called by any thread. */
    public void showDroppedLines(LongSupplier lines) {
        FunctionCounter.builder("ftqueue_output_lines_dropped", this, any -> (double) lines.getAsLong())
                .description("Log lines that were lost, because standard output was not read or could not be written")
                .register(registry);
    }

    /** Adds the number of exceptions that the node has survived. */
    public void showBugs(BugLog bugs) {
        FunctionCounter.builder("ftqueue_internal_errors", this, any -> (double) bugs.count())
                .description(
                        "Reads, meters and checks of the leader that met a bug in FTQueue; the log has the stack trace")
                .register(registry);
    }

    /** Adds the heap that the charts of the console take; {@code bytes} is called by any thread. */
    public void showHistory(Supplier<Number> bytes) {
        Gauge.builder("ftqueue_console_history_bytes", bytes)
                .description("Heap used by the last hour of figures, which the node keeps for its console")
                .register(registry);
    }

    /** Adds how many connections a protocol has; {@code connections} is called by any thread. */
    public void showConnections(String protocol, Supplier<Number> connections) {
        Gauge.builder("ftqueue_connections", connections)
                .description("Open connections of clients, and of nodes that forward requests")
                .tag("door", protocol)
                .register(registry);
    }

    /** Adds the certificates and access keys of a node with TLS. */
    public void showCredentials(CredentialMetrics.Source credentials) {
        CredentialMetrics.register(registry, credentials);
    }

    /** Adds the time of the last backup, in milliseconds since 1970; {@code millis} is called by any thread. */
    public void showBackup(LongSupplier millis) {
        Gauge.builder("ftqueue_backup_time_seconds", () -> millis.getAsLong() / 1000)
                .description(
                        "Time of the last complete backup that this node served, since 1970; 0 if none since its start")
                .register(registry);
    }

    /** All metrics as they are now, in the text format of Prometheus, version 0.0.4. */
    public synchronized String text() {
        standing.update(look.get());
        return registry.scrape();
    }

    /** As {@link #text()}, with only the node's own figures and those of the queues in a sight. */
    public String text(Sight sight) {
        if (sight.isAll()) {
            return text();
        }
        List<JobHistograms> times = jobTimes.get().stream()
                .filter(series -> series.queue().filter(sight::shows).isPresent())
                .toList();
        MetricSnapshots ofQueues = new QueueMetrics(
                        () -> sight.scope() == Sight.Scope.OWN ? queues.apply(sight) : Optional.empty())
                .collect();
        return PartialMetrics.text(
                snapshots(), Stream.concat(ofQueues.stream(), new JobTimeMetrics(() -> times).collect().stream()));
    }

    private synchronized MetricSnapshots snapshots() {
        standing.update(look.get());
        return registry.getPrometheusRegistry().scrape();
    }

    @Override
    public void close() {
        process.close();
        registry.close();
    }
}
