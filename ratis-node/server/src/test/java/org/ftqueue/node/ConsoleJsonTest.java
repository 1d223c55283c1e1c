package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.observe.NodeState;
import org.ftqueue.observe.RaftFigures;
import org.ftqueue.report.JobFigures;
import org.ftqueue.report.MemoryFigures;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;
import org.ftqueue.report.RecentOutcomes;
import org.ftqueue.report.Sight;
import org.junit.jupiter.api.Test;

class ConsoleJsonTest {
    private static final QueueTraffic TRAFFIC = new QueueTraffic(2, OptionalDouble.of(1.25), OptionalDouble.empty());
    private static final Others NONE = new Others(0, 0, 0, 0, 0, 0, 0, RecentOutcomes.NONE);

    private static NodeState node() {
        List<NodeStatus.Peer> peers = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            Endpoints endpoints = new Endpoints(
                    "h:710" + i, "h:720" + i, Optional.empty(), Optional.empty(), Optional.of("h:730" + i));
            peers.add(new NodeStatus.Peer(new NodeId("n" + i), endpoints, i == 3 ? 41_000 : i));
        }
        NodeStatus status = new NodeStatus(
                "demo",
                Optional.of(new UUID(1, 2)),
                new NodeId("n1"),
                4_000,
                "0.2.0",
                "running",
                "leader",
                7,
                Optional.of(new NodeId("n1")),
                5,
                5,
                -1,
                3,
                2,
                40,
                0,
                60_000,
                peers,
                NodeLevels.FIRST);
        return new NodeState(status, RaftFigures.NONE, true, Optional.of("3 MiB left"), new MemoryFigures(0, 0, 0, 0));
    }

    private static QueueDetails queue(int id, String label, long size, long dead, long oldestReadyMillis) {
        QueueSummary summary = new QueueSummary(id, Label.of(label), size, 10 * size, 100, 90);
        return new QueueDetails(summary, 1, 2, dead, oldestReadyMillis, QueueOptions.DEFAULT, TRAFFIC);
    }

    private static String json(QueueDetails... queues) {
        return ConsoleJson.of(
                node(),
                Duration.ofSeconds(2),
                new QueueOverview(
                        Stream.of(queues)
                                .map(queue -> new QueueOverview.Ranked(queue, RecentOutcomes.NONE, false))
                                .toList(),
                        NONE,
                        100,
                        90,
                        TRAFFIC,
                        new JobFigures(QueueOutcomes.NONE, 0, 0, 0, 0)),
                node().space(),
                Sight.ALL,
                Set.of());
    }

    @Test
    void aQueueHasTheNamesOfTheCommandLineAndNoItems() {
        assertThat(json(queue(3, "<img src=x onerror=alert(1)>", 4, 5, 6)))
                .contains(
                        "\"queues\":[{\"id\":3,\"label\":\"<img src=x onerror=alert(1)>\",\"size\":4,\"leased\":1,\"delayed\":2,"
                                + "\"dead\":5,\"oldestReadyMillis\":6,\"bytes\":40,\"pushed\":100,\"popped\":90,\"maxDeliveries\":20,"
                                + "\"deadLetters\":\"<img src=x onerror=alert(1)>.dead\",\"waiting\":2,\"pushesPerSecond\":1.3,"
                                + "\"popsPerSecond\":null,\"paused\":false,"
                                + "\"acknowledged\":0,\"failed\":0,\"deadLettered\":0,\"dropped\":0,\"done\":0,\"doneEvicted\":0,"
                                + "\"cancelled\":0,\"waitP50Millis\":null,\"waitP95Millis\":null,\"waitP99Millis\":null,"
                                + "\"runP50Millis\":null,\"runP95Millis\":null,\"runP99Millis\":null,\"drainMillis\":null,\"unconverted\":0,"
                                + "\"forDeadLetters\":false,\"recentAttempts\":0,\"options\":[{\"text\":\"20\",\"title\":\"max deliveries\"},"
                                + "{\"text\":\"<img src=x onerror=alert(1)>.dead\",\"title\":\"dead-letter queue\"}],\"failureRatio\":0.0,"
                                + "\"topCommand\":\"ftq queue top --connect h:7201 --id 3\","
                                + "\"itemsCommand\":\"ftq queue items --connect h:7201 '<img src=x onerror=alert(1)>'\","
                                + "\"moveCommand\":\"ftq queue move --connect h:7201 '<img src=x onerror=alert(1)>.dead'"
                                + " '<img src=x onerror=alert(1)>'\","
                                + "\"retryCommand\":\"ftq queue retry --connect h:7201 --all '<img src=x onerror=alert(1)>'\"}]")
                .contains("{\"check\":\"room\",\"text\":\"3 MiB left\"}")
                .contains("{\"id\":\"n3\",\"lastHeardMillis\":41000,\"silent\":true,");
        assertThat(json(queue(3, "-x", 4, 1, 6))).contains("ftq queue move --connect h:7201 -- -x.dead -x");
        assertThat(json(queue(3, "jobs", 4, 0, 6))).doesNotContain("moveCommand");
    }

    @Test
    void whatHasWaitedForLongComesFirstAndThenTheFullest() {
        String json = json(
                queue(1, "empty", 0, 0, 0),
                queue(2, "busy", 1_000, 0, 20),
                queue(3, "stuck", 1, 0, 60_000),
                queue(4, "as busy", 1_010, 0, 900),
                queue(5, "worse", 1, 0, 90_000));
        assertThat(Pattern.compile("\"id\":([0-9])").matcher(json).results().map(match -> match.group(1)))
                .containsExactly("5", "3", "2", "4", "1");
    }
}
