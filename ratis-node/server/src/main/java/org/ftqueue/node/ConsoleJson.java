package org.ftqueue.node;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.edge.http.JsonText;
import org.ftqueue.edge.http.QueueJson;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.NodeState;
import org.ftqueue.report.MissingRelay;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;
import org.ftqueue.report.QueueOverview.Ranked;
import org.ftqueue.report.QueueSpace;
import org.ftqueue.report.Sight;
import org.ftqueue.view.QueueView;
import org.ftqueue.view.ViewJson;

/**
 * What the console shows of a node, in the JSON of {@code docs/reference/metrics.md}. Names are those of {@code ftq -o json}. No items:
 * a monitor may read this, and everybody while access control is off.
 */
final class ConsoleJson {
    /** Ages below change with every look, and would make rows jump. */
    private static final long LONG_MILLIS = 10_000;

    /** As in the alert {@code FtqueueJobsFail}. */
    private static final double FAILING_RATIO = 0.25;

    /** Most important first: what is stuck; what fails; what has waited for long, by age; what holds much, by its magnitude; what is busy; then as they were made. */
    private static final Comparator<Ranked> ORDER = Comparator.comparing((Ranked queue) -> queue.details()
                    .traffic()
                    .diagnosis()
                    .filter(Diagnosis::isStuck)
                    .isPresent())
            .thenComparing(queue -> queue.recent().failureRatio() > FAILING_RATIO)
            .thenComparingLong(
                    queue -> queue.forDeadLetters() || queue.details().oldestReadyMillis() < LONG_MILLIS
                            ? 0
                            : queue.details().oldestReadyMillis())
            .thenComparingInt(queue -> Long.SIZE - Long.numberOfLeadingZeros(held(queue.details())))
            .thenComparing(queue -> queue.details().traffic().jobs().attempts().count() > 0)
            .reversed()
            .thenComparingInt(queue -> queue.details().summary().id());

    private final JsonGenerator json;
    private final NodeStatus node;
    private final long patienceMillis;
    private final Sight sight;

    private ConsoleJson(JsonGenerator json, NodeStatus node, long patienceMillis, Sight sight) {
        this.json = json;
        this.node = node;
        this.patienceMillis = patienceMillis;
        this.sight = sight;
    }

    /**
     * Returns the JSON for one caller.
     *
     * @param patience as for {@link Health#of}
     * @param queues   those in the caller's sight
     * @param space    that these queues take
     * @param unreachable the members that do not answer this node's probes
     */
    static String of(
            NodeState state,
            Duration patience,
            QueueOverview queues,
            NodeSpace space,
            Sight sight,
            Set<NodeId> unreachable) {
        return JsonText.object(json -> {
            ConsoleJson console = new ConsoleJson(json, state.status(), patience.toMillis(), sight);
            console.caller();
            console.node(Health.of(state, patience), unreachable);
            console.space(space);
            console.queues(queues);
        });
    }

    private static long held(QueueDetails queue) {
        return queue.summary().size() + queue.leased() + queue.delayed();
    }

    private void caller() throws IOException {
        json.writeObjectFieldStart("caller");
        JsonText.optional(json, "name", Optional.of(sight.caller().name()).filter(name -> !name.isEmpty()));
        json.writeStringField("sees", sight.scope().name().toLowerCase(Locale.ROOT));
        json.writeEndObject();
    }

    private void node(Health health, Set<NodeId> unreachable) throws IOException {
        json.writeStringField("cluster", node.cluster());
        json.writeStringField("node", node.id().value());
        json.writeStringField("version", node.version());
        json.writeStringField("state", node.state());
        json.writeStringField("role", node.role());
        json.writeNumberField("term", node.term());
        JsonText.optional(json, "leader", node.leader());
        json.writeNumberField("level", node.levels().cluster().number());
        json.writeNumberField("newestLevel", node.levels().node().number());
        json.writeNumberField("uptimeMillis", node.uptimeMillis());
        json.writeNumberField("sessions", node.sessions());
        json.writeArrayFieldStart("problems");
        for (Health.Check check : health.ready()) {
            problem(check);
        }
        problem(health.room());
        // These name any queue. The diagnosis of a caller's own queue tells it of a missing chunk.
        if (sight.isAll()) {
            for (Health.Check check : health.backlog()) {
                problem(check);
            }
        }
        json.writeEndArray();
        json.writeArrayFieldStart("nodes");
        for (NodeStatus.Peer peer : node.peers()) {
            json.writeStartObject();
            json.writeStringField("id", peer.id().value());
            json.writeNumberField("lastHeardMillis", peer.lastHeardMillis());
            json.writeBooleanField(
                    "silent",
                    peer.lastHeardMillis() < 0
                            ? unreachable.contains(peer.id())
                            : peer.lastHeardMillis() > patienceMillis);
            json.writeStringField("binary", peer.endpoints().binary());
            JsonText.optional(json, "http", peer.endpoints().http());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void space(NodeSpace space) throws IOException {
        json.writeArrayFieldStart("space");
        use("heap", space.heap(), space.largest().byHeap(), QueueSpace::heapBytes);
        use("disk", space.disk(), space.largest().byDisk(), QueueSpace::diskBytes);
        json.writeEndArray();
    }

    private void use(String resource, NodeSpace.Use use, List<QueueSpace> largest, ToLongFunction<QueueSpace> bytes)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("resource", resource);
        json.writeNumberField("usedBytes", use.usedBytes());
        json.writeNumberField("limitBytes", use.limitBytes());
        json.writeBooleanField("nearlyFull", use.isNearlyFull());
        json.writeArrayFieldStart("largest");
        for (QueueSpace queue : largest) {
            json.writeStartObject();
            json.writeStringField("queue", queue.label().toString());
            json.writeNumberField("bytes", bytes.applyAsLong(queue));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void problem(Health.Check check) throws IOException {
        if (!check.passed()) {
            json.writeStartObject();
            json.writeStringField("check", check.name());
            json.writeStringField("text", check.failure().orElseThrow());
            json.writeEndObject();
        }
    }

    private void queues(QueueOverview all) throws IOException {
        json.writeNumberField("queueCount", sight.isAll() ? node.queues() : all.queueCount());
        json.writeNumberField("items", sight.isAll() ? node.items() : all.itemCount());
        ViewJson.fields(json, QueueView.traffic().of(all.traffic()));
        ViewJson.fields(json, QueueView.outcomes().of(all.jobs().outcomes()));
        json.writeNumberField("cancelled", all.jobs().outcomes().cancelled());
        json.writeNumberField("stuckQueues", all.stuckCount());
        json.writeNumberField("failingSchedules", all.jobs().failingSchedules());
        json.writeNumberField("unfinishedBatches", all.jobs().unfinishedBatches());
        json.writeNumberField("blockedBatches", all.jobs().blockedBatches());
        json.writeArrayFieldStart("missingRelays");
        for (OutboxReport.Entry checkpoint : all.checkpoints()) {
            if (checkpoint.lacksRelay()) {
                missingRelay(new MissingRelay(checkpoint));
            }
        }
        json.writeEndArray();
        json.writeArrayFieldStart("queues");
        for (Ranked queue : all.queues().stream().sorted(ORDER).toList()) {
            queue(queue);
        }
        json.writeEndArray();
        Others others = all.others();
        json.writeObjectFieldStart("others");
        json.writeNumberField("count", others.count());
        json.writeNumberField("size", others.ready());
        json.writeNumberField("leased", others.leased());
        json.writeNumberField("delayed", others.delayed());
        json.writeNumberField("dead", others.dead());
        json.writeNumberField("oldestReadyMillis", others.oldestReadyMillis());
        json.writeNumberField("waiting", others.waiting());
        json.writeNumberField("failureRatio", others.recent().failureRatio());
        json.writeEndObject();
    }

    private void missingRelay(MissingRelay missing) throws IOException {
        json.writeStartObject();
        json.writeStringField("database", missing.database());
        json.writeStringField("finding", missing.finding());
        json.writeStringField("remedy", missing.remedy());
        json.writeEndObject();
    }

    private void queue(Ranked ranked) throws IOException {
        QueueDetails details = ranked.details();
        QueueSummary queue = details.summary();
        json.writeStartObject();
        ViewJson.fields(json, QueueJson.figures(details, ranked.forDeadLetters()));
        json.writeNumberField("failureRatio", ranked.recent().failureRatio());
        json.writeStringField("topCommand", command("top", "--id " + queue.id()));
        json.writeStringField("itemsCommand", command("items", words(queue.label())));
        Optional<Label> deadLetters = QueueJson.deadLetters(details);
        if (deadLetters.isPresent()) {
            json.writeStringField("moveCommand", command("move", words(deadLetters.get(), queue.label())));
            json.writeStringField("retryCommand", command("retry", "--all " + words(queue.label())));
        }
        json.writeEndObject();
    }

    private static String words(Label... labels) {
        boolean dashed = Stream.of(labels).anyMatch(label -> label.toString().startsWith("-"));
        return Stream.of(labels)
                .map(label -> ShellWord.of(label.toString()))
                .collect(Collectors.joining(" ", dashed ? "-- " : "", ""));
    }

    /** A command that reaches this cluster from wherever its nodes can be reached. */
    private String command(String name, String words) {
        String address = node.peers().stream()
                .filter(peer -> peer.id().equals(node.id()))
                .map(peer -> " --connect " + ShellWord.of(peer.endpoints().binary()))
                .findFirst()
                .orElse("");
        return "ftq queue " + name + address + " " + words;
    }
}
