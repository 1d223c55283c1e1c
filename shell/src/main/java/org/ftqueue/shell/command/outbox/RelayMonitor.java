package org.ftqueue.shell.command.outbox;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.Health.Check;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Relay.Backlog;
import org.jspecify.annotations.Nullable;

/** The health and the metrics of a relay. A thread of its own asks database and cluster, so no probe waits for them. Thread-safe. */
final class RelayMonitor implements AutoCloseable {
    private static final long PAUSE_MILLIS = 2_000;
    private static final long CLUSTER_SECONDS = 2;
    private static final Optional<String> STARTING = Optional.of("the relay is starting");

    private final Relay relay;
    private final FtqClient client;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Thread thread = DaemonThreads.unstarted("ftq-outbox-monitor", this::run);
    private volatile Optional<String> databaseFailure = STARTING;
    private volatile Optional<String> clusterFailure = STARTING;

    /** Null while the database cannot be read. */
    private volatile @Nullable Backlog backlog;

    RelayMonitor(Relay relay, FtqClient client) {
        this.relay = relay;
        this.client = client;
        gauge("ftqueue_outbox_size", "Rows that wait in ftq_outbox", () -> of(Backlog::rows));
        gauge(
                "ftqueue_outbox_age_seconds",
                "Age of the oldest row",
                () -> of(rows -> rows.age().toMillis() / 1000.0));
        gauge(
                "ftqueue_outbox_refusals",
                "Queues and batches that wait for a refused row",
                () -> relay.refusals().size());
        gauge("ftqueue_outbox_active", "1 while this relay is the active one", () -> relay.isActive() ? 1 : 0);
        gauge("ftqueue_outbox_ready", "1 while /readyz answers 200", () -> Health.passed(checks()) ? 1 : 0);
        FunctionCounter.builder("ftqueue_outbox_moved_total", relay, Relay::moved)
                .description("Rows that this relay has moved to the cluster")
                .register(registry);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    private double of(ToDoubleFunction<Backlog> figure) {
        Backlog last = backlog;
        return last == null ? Double.NaN : figure.applyAsDouble(last);
    }

    void start() {
        thread.start();
    }

    /** A full queue or a malformed row is no fault of the relay. A missing queue or right needs an operator. */
    List<Check> checks() {
        return List.of(
                new Check("database", databaseFailure),
                new Check("cluster", clusterFailure),
                new Check("relay", relay.failure().map(RelayLog::line)),
                new Check(
                        "queues",
                        queuesFailure(
                                relay.missingQueues().size(), relay.denied().size())));
    }

    /** Gives counts and no names, since everybody can read the probes. */
    static Optional<String> queuesFailure(int missing, int denied) {
        List<String> causes = new ArrayList<>();
        if (missing > 0) {
            causes.add("rows wait for queues that do not exist (" + missing
                    + "); see the column refusal, and create the queues or delete the rows");
        }
        if (denied > 0) {
            causes.add("rows wait for queues or batches on which the relay lacks a right (" + denied
                    + "); see the column refusal, and grant the right or delete the rows");
        }
        return causes.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", causes));
    }

    String metrics() {
        return registry.scrape();
    }

    private void run() {
        try {
            while (true) {
                askDatabase();
                askCluster();
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException closing) {
            registry.close();
        }
    }

    private void askDatabase() {
        try {
            backlog = relay.backlog();
            databaseFailure = Optional.empty();
        } catch (SQLException | RuntimeException e) {
            backlog = null;
            databaseFailure = Optional.of("the database cannot be read: " + RelayLog.line(e.getMessage()));
        }
    }

    private void askCluster() throws InterruptedException {
        try {
            client.list("*", 0, 1).get(CLUSTER_SECONDS, TimeUnit.SECONDS);
            clusterFailure = Optional.empty();
        } catch (ExecutionException | RuntimeException e) {
            clusterFailure = Optional.of("the cluster cannot be read: " + RelayLog.line(e.getMessage()));
        } catch (TimeoutException e) {
            clusterFailure = Optional.of("no leader has answered within " + CLUSTER_SECONDS + " s");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
