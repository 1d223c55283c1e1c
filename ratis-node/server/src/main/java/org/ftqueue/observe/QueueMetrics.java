package org.ftqueue.observe;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.report.MissingRelay;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;

/**
 * Queues as metrics, a bounded number of them by name. The others are one more, without a name: no queue can be called so, and for
 * Prometheus a label without a value is no label, so that sums are right.
 */
final class QueueMetrics implements MultiCollector {
    static final String QUEUE = "queue";
    private static final String CAUSE = "cause";
    private static final String STATE = "state";
    static final String NO_NAME = "";
    private static final double MILLIS_PER_SECOND = 1000;

    private final Supplier<Optional<QueueOverview>> look;

    /** @param look empty as long as nothing is to be shown */
    QueueMetrics(Supplier<Optional<QueueOverview>> look) {
        this.look = look;
    }

    /** The metrics of one answer. */
    static final class Samples {
        private final GaugeSnapshot.Builder items = gauge("ftqueue_queue_items", "Items in the queue, by state");
        private final GaugeSnapshot.Builder dead = gauge("ftqueue_queue_dead_items", "Dead letters of the queue");
        private final GaugeSnapshot.Builder oldest =
                gauge("ftqueue_queue_oldest_ready_seconds", "For how long the oldest ready item has been ready");
        private final GaugeSnapshot.Builder waiting =
                gauge("ftqueue_queue_waiting_consumers", "Consumers that wait at this node for an item of the queue");
        private final GaugeSnapshot.Builder paused =
                gauge("ftqueue_queue_paused", "1 while the queue is paused and delivers nothing");
        private final GaugeSnapshot.Builder groups =
                gauge("ftqueue_queue_groups", "Groups of a fair queue that have items");
        private final GaugeSnapshot.Builder heldGroups =
                gauge("ftqueue_queue_held_groups", "Ordered groups that wait for a dead letter");
        private final GaugeSnapshot.Builder oldestDeliverable = gauge(
                "ftqueue_queue_oldest_deliverable_seconds",
                "For how long the oldest item of a fair queue has been ready that its own group does not hold back");
        private final GaugeSnapshot.Builder oldestPaused = gauge(
                "ftqueue_queue_oldest_paused_seconds", "For how long the oldest item of a paused group has been ready");
        private final GaugeSnapshot.Builder fullestGroup = gauge(
                "ftqueue_queue_fullest_group_ratio",
                "Items of the largest group of a fair queue, divided by the limit for each group");
        private final GaugeSnapshot.Builder standstill = gauge(
                "ftqueue_queue_standstill_seconds", "For how long the work of a stuck queue has stood still, by cause");
        private final GaugeSnapshot.Builder relayAge = gauge(
                "ftqueue_relay_checkpoint_age_seconds",
                "Time since a relay has rewritten the checkpoint of a database");
        private final CounterSnapshot.Builder pushed =
                counter("ftqueue_queue_pushed_items", "Items pushed since the queue was created");
        private final CounterSnapshot.Builder popped = counter(
                "ftqueue_queue_popped_items", "Items popped, acknowledged or moved away since the queue was created");

        static GaugeSnapshot.Builder gauge(String name, String help) {
            return GaugeSnapshot.builder().name(name).help(help);
        }

        static CounterSnapshot.Builder counter(String name, String help) {
            return CounterSnapshot.builder().name(name).help(help);
        }

        void add(QueueOverview.Ranked ranked) {
            QueueDetails queue = ranked.details();
            String label = queue.summary().label().toString();
            states(label, queue.summary().size(), queue.leased(), queue.delayed());
            add(dead, queue.dead(), QUEUE, label);
            add(oldest, queue.oldestReadyMillis() / MILLIS_PER_SECOND, QUEUE, label);
            add(waiting, queue.traffic().waiting(), QUEUE, label);
            add(paused, queue.settings().paused() ? 1 : 0, QUEUE, label);
            if (queue.settings().fairness().fair()) {
                add(groups, queue.groups(), QUEUE, label);
            }
            if (queue.heldGroups() > 0) {
                add(heldGroups, queue.heldGroups(), QUEUE, label);
            }
            ranked.groupWaits().ifPresent(waits -> {
                add(oldestDeliverable, waits.deliverableMillis() / MILLIS_PER_SECOND, QUEUE, label);
                add(oldestPaused, waits.pausedMillis() / MILLIS_PER_SECOND, QUEUE, label);
                add(fullestGroup, waits.fullestRatio(), QUEUE, label);
            });
            queue.traffic()
                    .diagnosis()
                    .filter(Diagnosis::isStuck)
                    .ifPresent(found -> addStandstill(label, found.cause(), found.stillMillis()));
            add(pushed, queue.summary().pushed(), QUEUE, label);
            add(popped, queue.summary().popped(), QUEUE, label);
        }

        /** Without counters: they would fall whenever a queue gets its name. */
        void add(Others others) {
            states(NO_NAME, others.ready(), others.leased(), others.delayed());
            add(dead, others.dead(), QUEUE, NO_NAME);
            add(oldest, others.oldestReadyMillis() / MILLIS_PER_SECOND, QUEUE, NO_NAME);
            add(waiting, others.waiting(), QUEUE, NO_NAME);
        }

        void add(OutboxReport.Entry checkpoint) {
            add(
                    relayAge,
                    checkpoint.ageMillis() / MILLIS_PER_SECOND,
                    "checkpoint",
                    checkpoint.label().toString(),
                    "database",
                    new MissingRelay(checkpoint).database());
        }

        void addStandstill(String label, String cause, long millis) {
            add(standstill, (double) millis / MILLIS_PER_SECOND, QUEUE, label, CAUSE, cause);
        }

        private void states(String label, long ready, long leased, long delayed) {
            add(items, ready, QUEUE, label, STATE, "ready");
            add(items, leased, QUEUE, label, STATE, "leased");
            add(items, delayed, QUEUE, label, STATE, "delayed");
        }

        static void add(GaugeSnapshot.Builder gauge, double value, String... labels) {
            gauge.dataPoint(GaugeDataPointSnapshot.builder()
                    .value(value)
                    .labels(Labels.of(labels))
                    .build());
        }

        static void add(CounterSnapshot.Builder counter, double value, String... labels) {
            counter.dataPoint(CounterDataPointSnapshot.builder()
                    .value(value)
                    .labels(Labels.of(labels))
                    .build());
        }

        MetricSnapshots all(QueueOverview overview) {
            CounterSnapshot.Builder allPushed =
                    counter("ftqueue_pushed_items", "Items pushed to all queues since this node was ready");
            add(allPushed, overview.pushed());
            CounterSnapshot.Builder allPopped = counter(
                    "ftqueue_popped_items", "Items popped, acknowledged or moved away since this node was ready");
            add(allPopped, overview.popped());
            return MetricSnapshots.of(
                    items.build(),
                    dead.build(),
                    oldest.build(),
                    waiting.build(),
                    paused.build(),
                    groups.build(),
                    heldGroups.build(),
                    oldestDeliverable.build(),
                    oldestPaused.build(),
                    fullestGroup.build(),
                    standstill.build(),
                    relayAge.build(),
                    pushed.build(),
                    popped.build(),
                    allPushed.build(),
                    allPopped.build());
        }
    }

    @Override
    public MetricSnapshots collect() {
        return look.get().map(QueueMetrics::samples).orElseGet(MetricSnapshots::of);
    }

    private static MetricSnapshots samples(QueueOverview overview) {
        Samples samples = new Samples();
        overview.queues().forEach(samples::add);
        if (overview.others().count() > 0) {
            samples.add(overview.others());
        }
        overview.checkpoints().stream().filter(each -> !each.inMemory()).forEach(samples::add);
        overview.standstillsOfOthers().forEach((cause, millis) -> samples.addStandstill(NO_NAME, cause, millis));
        return new MetricSnapshots(Stream.concat(samples.all(overview).stream(), JobMetrics.of(overview).stream())
                .toList());
    }
}
