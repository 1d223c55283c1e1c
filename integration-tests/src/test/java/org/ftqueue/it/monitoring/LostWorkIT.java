package org.ftqueue.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.awaitility.Awaitility;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.Watcher;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Work that fails or is lost shows in the metrics and in {@code ftq doctor}, also when no item is left of it. */
class LostWorkIT {
    private static final Label GONE = Label.of("gone");
    private static final byte[] BODY = Item.of("x");

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.inThisJvm(1));

    @Test
    void eachBadOutcomeMovesAFigure(@TempDir Path home) {
        FtqClient client = SCENARIO.client();
        awaitMetrics(Map.of("failing_schedules", 0));
        acknowledgeRejectAndDrop(client);
        client.create(GONE).join();
        client.addSchedule(new ScheduleDefinition("tick", new Timetable.Every(1_000), GONE, BODY))
                .join();
        client.call(JobOps.OPEN_BATCH, new QueueCommand.OpenBatch(new BatchDefinition(Label.of("import"), GONE, BODY)))
                .join();
        client.destroy(QueueRef.of(GONE), false).join();
        client.call(JobOps.CLOSE_BATCH, new QueueCommand.CloseBatch(Label.of("import")))
                .join();

        awaitMetrics(Map.of("failing_schedules", 1, "blocked_batches", 1, "unfinished_batches", 1));
        Map.of(
                        "acknowledged_items_total",
                        1,
                        "done_items",
                        1,
                        "failed_attempts_total",
                        1,
                        "dead_lettered_items_total",
                        1,
                        "dropped_items_total",
                        3)
                .forEach((name, count) -> awaitMetrics(Map.of(name, count, ofMail(name), count)));
        awaitMetrics(Map.of(
                ofMail("dead_items"),
                0,
                ofMail("recently_dead_lettered_items"),
                1,
                ofMail("recently_dropped_items"),
                3,
                ofMail("failure_ratio"),
                0.5));
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses())));
        // The doctor gives a node a second to say that it leads.
        Awaitility.await()
                .untilAsserted(() -> assertThat(ftq.run("doctor").out())
                        .contains(
                                "schedule tick\twarning\tits last push was rejected: there is no queue",
                                "batch import\twarning\tits follow-up is blocked: there is no queue",
                                "queue mail\tok\t1 acknowledged, 1 failed attempt, 1 dead-lettered, 3 dropped"));

        client.create(GONE).join();
        awaitMetrics(Map.of("failing_schedules", 0, "blocked_batches", 0, "unfinished_batches", 0));
    }

    private static void acknowledgeRejectAndDrop(FtqClient client) {
        QueueRef mail = QueueRef.of(client.create(Label.of("mail")).join());
        client.configure(QueueCommand.Configure.keepDone(mail, 3_600_000)).join();
        client.configure(new QueueCommand.Configure(
                        mail, Optional.empty(), Optional.of(true), OptionalLong.empty(), OptionalLong.empty()))
                .join();
        client.push(mail, List.of(BODY, BODY), PushOptions.NONE).join();
        List<TakenItem> taken = client.takeItems(List.of(mail), 2, Duration.ofHours(1), Duration.ZERO, "w")
                .join();
        client.call(
                        JobOps.ACK_WITH,
                        new QueueCommand.AcknowledgeWith(taken.get(0).lease(), BODY))
                .join();
        client.giveBack(new GiveBack(taken.get(1).lease(), GiveBack.How.REJECT, 0, ""))
                .join();
        client.pop(QueueRef.of(Label.of("mail.dead")), 1).join();
        client.push(mail, List.of(BODY, BODY, BODY), PushOptions.NONE.expiringAfter(1))
                .join();
    }

    private static String ofMail(String name) {
        return "queue_" + name + "{queue=\"mail\"}";
    }

    private static void awaitMetrics(Map<String, Number> expected) {
        Watcher watcher = Watcher.of(SCENARIO.cluster());
        NodeId node = SCENARIO.cluster().awaitLeader();
        Awaitility.await().untilAsserted(() -> {
            Map<String, Double> shown = watcher.metrics(node).samples();
            expected.forEach((name, value) ->
                    assertThat(shown.get("ftqueue_" + name)).as(name).isEqualTo(value.doubleValue()));
        });
    }
}
