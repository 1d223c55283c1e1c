package org.ftqueue.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToDoubleFunction;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.outbox.relay.Relay.Backlog;
import org.jspecify.annotations.Nullable;

/** The gauges {@code ftqueue.outbox.*}. A slow database delays a scrape by at most a second for each gauge. Thread-safe. */
final class OutboxGauges implements MeterBinder {
    private static final long WAIT_SECONDS = 1;

    private final JobOutbox outbox;
    private @Nullable FutureTask<Backlog> query;

    /** Of the last query that has ended; null if it failed. */
    private volatile @Nullable Backlog last;

    OutboxGauges(JobOutbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        Gauge.builder("ftqueue.outbox.size", () -> read(Backlog::rows))
                .description("Rows that wait in ftq_outbox")
                .register(meters);
        Gauge.builder("ftqueue.outbox.age", () -> read(backlog -> backlog.age().toMillis() / 1000.0))
                .description("Age of the oldest row in ftq_outbox")
                .baseUnit("seconds")
                .register(meters);
        Gauge.builder(
                        "ftqueue.outbox.refusals",
                        () -> outbox.relays().stream()
                                .mapToInt(relay -> relay.refusals().size())
                                .sum())
                .description("Queues and batches whose rows the cluster refuses")
                .register(meters);
    }

    private double read(ToDoubleFunction<Backlog> figure) {
        try {
            query().get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The relay logs what is wrong with the database.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Backlog backlog = last;
        return backlog == null ? Double.NaN : figure.applyAsDouble(backlog);
    }

    /** Scrapes share one query, so that queries do not pile up. */
    private synchronized Future<Backlog> query() {
        if (query == null || query.isDone()) {
            query = new FutureTask<>(() -> {
                Backlog found = null;
                try {
                    found = outbox.backlog();
                    return found;
                } finally {
                    last = found;
                }
            });
            DaemonThreads.unstarted("ftq-outbox-gauges", query).start();
        }
        return query;
    }
}
