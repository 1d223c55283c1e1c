package org.ftqueue.observe;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.observe.QueueMetrics.Samples;
import org.ftqueue.report.JobFigures;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Ranked;
import org.ftqueue.report.RecentOutcomes;

/** Makes the metrics of outcomes, schedules and batches for one answer. */
final class JobMetrics {
    private final QueueOverview overview;
    private final List<MetricSnapshot> metrics = new ArrayList<>();

    private JobMetrics(QueueOverview overview) {
        this.overview = overview;
    }

    static List<MetricSnapshot> of(QueueOverview overview) {
        return new JobMetrics(overview).all();
    }

    private List<MetricSnapshot> all() {
        counters("acknowledged_items", "Items that were acknowledged", QueueOutcomes::acknowledged);
        counters("failed_attempts", "Attempts that failed", QueueOutcomes::failed);
        counters("dead_lettered_items", "Items that became dead letters", QueueOutcomes::deadLettered);
        counters("dropped_items", "Items that were deleted because they expired or were lost", QueueOutcomes::dropped);
        counters(
                "evicted_done_items",
                "Done items that were evicted because space was short",
                QueueOutcomes::doneEvicted);
        recent("failure_ratio", "Share of the attempts that failed", RecentOutcomes::failureRatio);
        recent("recently_dead_lettered_items", "Items that became dead letters", RecentOutcomes::deadLettered);
        recent("recently_dropped_items", "Items that were dropped", RecentOutcomes::dropped);

        JobFigures jobs = overview.jobs();
        total("uncounted_returns", "Items that were given back without using up a delivery", (double)
                jobs.uncountedReturns());
        ToDoubleFunction<Ranked> done =
                queue -> (double) queue.details().outcomes().done();
        double doneOfOthers = (double) jobs.outcomes().done()
                - overview.queues().stream().mapToDouble(done).sum();
        byQueue("done_items", "Done items that the queue keeps", done, doneOfOthers);
        byQueue("for_dead_letters", "1 for a dead-letter queue", queue -> queue.forDeadLetters() ? 1 : 0, 0);
        gauge("done_items", "Done items that all queues keep", jobs.outcomes().done());
        gauge("failing_schedules", "Schedules whose last push was rejected", jobs.failingSchedules());
        gauge("unfinished_batches", "Batches that are open, closed or blocked", jobs.unfinishedBatches());
        gauge(
                "blocked_batches",
                "Batches that are blocked by failed members, their time limit or a rejected follow-up",
                jobs.blockedBatches());
        return metrics;
    }

    /** Adds one counter with a series for each ranked queue, and one for all queues. */
    private void counters(String name, String help, ToDoubleFunction<QueueOutcomes> count) {
        CounterSnapshot.Builder each = Samples.counter("ftqueue_queue_" + name, help + ", in the queue");
        for (Ranked queue : overview.queues()) {
            Samples.add(each, count.applyAsDouble(queue.details().outcomes()), QueueMetrics.QUEUE, label(queue));
        }
        metrics.add(each.build());
        total(name, help, count.applyAsDouble(overview.jobs().outcomes()));
    }

    private void total(String name, String help, double count) {
        CounterSnapshot.Builder all = Samples.counter("ftqueue_" + name, help + ", since this node was ready");
        Samples.add(all, count);
        metrics.add(all.build());
    }

    private void recent(String name, String help, ToDoubleFunction<RecentOutcomes> figure) {
        byQueue(
                name,
                help + " in the last 5 to 10 minutes",
                queue -> figure.applyAsDouble(queue.recent()),
                figure.applyAsDouble(overview.others().recent()));
    }

    private void byQueue(String name, String help, ToDoubleFunction<Ranked> figure, double ofOthers) {
        GaugeSnapshot.Builder gauge = Samples.gauge("ftqueue_queue_" + name, help);
        for (Ranked queue : overview.queues()) {
            Samples.add(gauge, figure.applyAsDouble(queue), QueueMetrics.QUEUE, label(queue));
        }
        if (overview.others().count() > 0) {
            Samples.add(gauge, ofOthers, QueueMetrics.QUEUE, QueueMetrics.NO_NAME);
        }
        metrics.add(gauge.build());
    }

    private void gauge(String name, String help, long value) {
        GaugeSnapshot.Builder gauge = Samples.gauge("ftqueue_" + name, help);
        Samples.add(gauge, (double) value);
        metrics.add(gauge.build());
    }

    private static String label(Ranked queue) {
        return queue.details().summary().label().toString();
    }
}
