package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.FTQueue;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/reference/metrics.md} names what nodes show, with type and labels, and nothing else. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class MetricsDocumentTest {
    private static final Path DOCUMENT = Path.of("../docs/reference/metrics.md");
    private static final Pattern ROW = Pattern.compile("\\| `([a-z0-9_]+)` \\| ([a-z]+) \\| ([^|]*)\\| (.*)\\|");
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    private static final Pattern SAMPLE = Pattern.compile("([a-z0-9_]+)\\{([^}]*)\\} .*");
    private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"[^\"]*\"");
    private static final Pattern SOMETIMES = Pattern.compile(
            "not with every collector|only with TLS|only for a relayed|only for a queue that has some|only for a \\[stuck");
    private static final int FEWEST = 50;

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path data;

    /** Type and labels of a metric. */
    private record Kind(String type, Set<String> labels) {}

    @Test
    void nodesShowWhatTheTableSaysAndTheTableSaysWhatTheyShow() throws Exception {
        Map<String, Kind> documented = new TreeMap<>();
        Set<String> sometimes = new TreeSet<>();
        for (String line : Files.readAllLines(DOCUMENT)) {
            Matcher row = ROW.matcher(line);
            // OutboxCommandIT checks those of the relay.
            if (row.matches() && !row.group(1).startsWith("ftqueue_outbox_")) {
                documented.put(row.group(1), new Kind(row.group(2), words(row.group(3))));
                if (SOMETIMES.matcher(row.group(4)).find()) {
                    sometimes.add(row.group(1));
                }
            }
        }
        assertThat(documented).hasSizeGreaterThan(FEWEST);

        try (ThreeNodes cluster = new ThreeNodes(data, 1000).startAll()) {
            FTQueue queue = cluster.client().queue();
            int id = queue.qCreate(7);
            cluster.client().groups(QueueRef.of(id)).makeFair().join();
            queue.qPush(id, 42);
            // Pauses are shown from the first collection on, and Java tells of it when it likes.
            System.gc();
            Awaitility.await().untilAsserted(() -> {
                Map<String, Kind> shown = shown(cluster);
                Map<String, Kind> expected = new TreeMap<>(documented);
                sometimes.stream().filter(name -> !shown.containsKey(name)).forEach(expected::remove);
                assertThat(shown).isEqualTo(expected);
            });
            assertHistogramsAddUpAndNameNoTask(cluster);
        }
    }

    private void assertHistogramsAddUpAndNameNoTask(ThreeNodes cluster) throws Exception {
        int jobs = 10;
        FtqClient worker = cluster.patientClient();
        QueueRef queue = QueueRef.of(worker.create(Label.of("tasks")).join());
        for (int i = 0; i < jobs; i++) {
            worker.push(queue, List.of(Item.of("{\"task\": \"shop.send\"}")), PushOptions.NONE)
                    .join();
            TakenItem job = worker.takeItems(List.of(queue), 1, Duration.ofHours(1), Duration.ZERO, "w")
                    .join()
                    .get(0);
            worker.call(DeliveryOps.ACK, new QueueCommand.Acknowledge(job.lease()))
                    .join();
        }
        StringBuilder pages = new StringBuilder();
        for (NodeConfig node : cluster.config().nodes()) {
            pages.append(get(node));
        }

        assertThat(pages).doesNotContain("shop.send");
        for (String time : List.of("wait", "run")) {
            Pattern count = Pattern.compile("ftqueue_job_" + time + "_seconds_count\\{queue=\"tasks\"} (\\d+)");
            // An election can cost the job that is in flight.
            assertThat(count.matcher(pages)
                            .results()
                            .mapToInt(sample -> Integer.parseInt(sample.group(1)))
                            .sum())
                    .isBetween(jobs / 2, jobs);
        }
    }

    private static Set<String> words(String cell) {
        return Arrays.stream(cell.split("[`, ]+"))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Of all nodes together: only the leader knows of lag. */
    private Map<String, Kind> shown(ThreeNodes cluster) throws Exception {
        Map<String, Kind> shown = new TreeMap<>();
        for (NodeConfig node : cluster.config().nodes()) {
            String name = "";
            String type = "";
            for (String line : get(node).lines().toList()) {
                Matcher head = TYPE.matcher(line);
                Matcher sample = SAMPLE.matcher(line);
                if (head.matches()) {
                    name = head.group(1);
                    type = head.group(2);
                    shown.putIfAbsent(name, new Kind(type, Set.of()));
                } else if (sample.matches()) {
                    Set<String> labels = labels(sample.group(2));
                    shown.merge(
                            name,
                            new Kind(type, labels),
                            (old, now) -> old.labels().isEmpty() ? now : old);
                }
            }
        }
        return shown;
    }

    private static Set<String> labels(String text) {
        return LABEL.matcher(text)
                .results()
                .map(label -> label.group(1))
                .filter(label -> !label.equals("le"))
                .collect(Collectors.toSet());
    }

    private String get(NodeConfig node) throws Exception {
        URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + "/metrics");
        HttpResponse<String> answer =
                client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.body();
    }
}
