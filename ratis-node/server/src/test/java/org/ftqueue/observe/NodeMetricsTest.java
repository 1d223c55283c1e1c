package org.ftqueue.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReference;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.report.JobFigures;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;
import org.ftqueue.report.RecentOutcomes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMetricsTest {
    @TempDir
    Path data;

    /** An alert on "nobody leads" would go off, and for ever once all founders were replaced. */
    @Test
    void aLeaderThatWasAddedLaterIsShownAsWell() {
        AtomicReference<NodeState> now = new AtomicReference<>(HealthTest.standing("running", "n2", 0, 0, 5, 5));
        try (NodeMetrics metrics = new NodeMetrics(data)) {
            metrics.show(now::get, Duration.ofSeconds(2));
            assertThat(leaders(metrics)).containsExactly("{peer=\"n1\"} 0.0", "{peer=\"n2\"} 1.0", "{peer=\"n3\"} 0.0");

            now.set(HealthTest.standing("running", "n4", 0, 0, 5, 5, 5));
            assertThat(leaders(metrics)).hasSize(4).contains("{peer=\"n2\"} 0.0", "{peer=\"n4\"} 1.0");
        }
    }

    /** A label is any text of a user; 1,000 of them are no more series than 100. */
    @Test
    void queuesAreShownByNameAndTheOthersWithoutOne() {
        QueueTraffic traffic = new QueueTraffic(2, OptionalDouble.empty(), OptionalDouble.empty());
        Label label = Label.of("a \"b\\c\"\nftqueue_live 0 <é>");
        QueueDetails queue = new QueueDetails(
                new QueueSummary(1, label, 3, 9, 10, 5),
                1,
                1,
                4,
                1_500,
                QueueOptions.DEFAULT,
                traffic.withDiagnosis(Optional.of(new Diagnosis("paused", false, 61_000, "", ""))),
                QueueSettings.DEFAULT.withPaused(true).withFairness(new Fairness(true, 0, Rate.NONE, 0)),
                QueueOutcomes.NONE,
                2,
                0,
                0,
                3);
        Others others = new Others(900, 5, 6, 7, 8, 90_000, 9, new RecentOutcomes(1, 2, 3));
        AtomicReference<Optional<QueueOverview>> shown = new AtomicReference<>(Optional.empty());
        try (NodeMetrics metrics = new NodeMetrics(data)) {
            metrics.show(() -> HealthTest.standing("running", "n2", 0, 0, 5, 5), Duration.ofSeconds(2));
            metrics.showQueues(sight -> shown.get());
            assertThat(metrics.text()).doesNotContain("ftqueue_queue_", "ftqueue_pushed");

            shown.set(Optional.of(new QueueOverview(
                    List.of(new QueueOverview.Ranked(
                            queue,
                            new RecentOutcomes(0.5, 0, 0),
                            true,
                            Optional.of(new QueueOverview.GroupWaits(500, 1_000, 0.75)))),
                    others,
                    20,
                    10,
                    traffic,
                    new JobFigures(new QueueOutcomes(1, 2, 3, 4, 5, 6, 0), 11, 7, 9, 8),
                    Map.of("noWorker", 90_000L),
                    1,
                    List.of(new OutboxReport.Entry(
                            Label.of("ftq.outbox.0123456789abcdef"),
                            7,
                            0,
                            OutboxReport.State.READY,
                            200_000,
                            Optional.of(Label.of("shop")),
                            false)))));
            String name = "queue=\"a \\\"b\\\\c\\\"\\nftqueue_live 0 <é>\"";
            assertThat(metrics.text().lines())
                    .contains(
                            "ftqueue_queue_items{" + name + ",state=\"ready\"} 3.0",
                            "ftqueue_queue_items{" + name + ",state=\"leased\"} 1.0",
                            "ftqueue_queue_items{" + name + ",state=\"delayed\"} 1.0",
                            "ftqueue_queue_dead_items{" + name + "} 4.0",
                            "ftqueue_queue_oldest_ready_seconds{" + name + "} 1.5",
                            "ftqueue_queue_waiting_consumers{" + name + "} 2.0",
                            "ftqueue_queue_held_groups{" + name + "} 3.0",
                            "ftqueue_queue_groups{" + name + "} 2.0",
                            "ftqueue_queue_oldest_deliverable_seconds{" + name + "} 0.5",
                            "ftqueue_queue_oldest_paused_seconds{" + name + "} 1.0",
                            "ftqueue_queue_fullest_group_ratio{" + name + "} 0.75",
                            "ftqueue_queue_paused{" + name + "} 1.0",
                            "ftqueue_queue_standstill_seconds{cause=\"paused\"," + name + "} 61.0",
                            "ftqueue_queue_standstill_seconds{cause=\"noWorker\",queue=\"\"} 90.0",
                            "ftqueue_queue_pushed_items_total{" + name + "} 10.0",
                            "ftqueue_queue_popped_items_total{" + name + "} 5.0",
                            "ftqueue_queue_items{queue=\"\",state=\"ready\"} 5.0",
                            "ftqueue_queue_oldest_ready_seconds{queue=\"\"} 90.0",
                            "ftqueue_pushed_items_total 20.0",
                            "ftqueue_queue_failure_ratio{" + name + "} 0.5",
                            "ftqueue_queue_for_dead_letters{" + name + "} 1.0",
                            "ftqueue_queue_failure_ratio{queue=\"\"} 1.0",
                            "ftqueue_queue_recently_dead_lettered_items{queue=\"\"} 2.0",
                            "ftqueue_queue_recently_dropped_items{queue=\"\"} 3.0",
                            "ftqueue_queue_done_items{queue=\"\"} 5.0",
                            "ftqueue_acknowledged_items_total 1.0",
                            "ftqueue_failed_attempts_total 2.0",
                            "ftqueue_uncounted_returns_total 11.0",
                            "ftqueue_dead_lettered_items_total 3.0",
                            "ftqueue_dropped_items_total 4.0",
                            "ftqueue_done_items 5.0",
                            "ftqueue_evicted_done_items_total 6.0",
                            "ftqueue_failing_schedules 7.0",
                            "ftqueue_blocked_batches 8.0",
                            "ftqueue_unfinished_batches 9.0",
                            "ftqueue_popped_items_total 10.0")
                    .noneMatch(line -> line.startsWith("ftqueue_queue_pushed_items_total{queue=\"\"}"));
        }
    }

    private static String[] leaders(NodeMetrics metrics) {
        String name = "ftqueue_raft_leader";
        return metrics.text()
                .lines()
                .filter(line -> line.startsWith(name + "{"))
                .map(line -> line.substring(name.length()))
                .toArray(String[]::new);
    }
}
