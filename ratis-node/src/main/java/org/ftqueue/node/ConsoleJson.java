package org.ftqueue.node;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOverview;
import org.ftqueue.api.QueueOverview.Others;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.NodeState;
import org.ftqueue.text.ShellWord;

/**
 * What the console shows of a node, in the JSON of {@code docs/metrics.md}. Names are those of {@code ftq -o json}. No items:
 * everybody may read this.
 */
final class ConsoleJson {
    /** Ages below change with every look, and would make rows jump. */
    private static final long LONG_MILLIS = 10_000;

    /** Most important first: what has waited for long, by age; then what holds much, by its magnitude; then as they were made. */
    static final Comparator<QueueDetails> ORDER = Comparator.comparingLong((QueueDetails queue) ->
                    queue.isForDeadLetters() || queue.oldestReadyMillis() < LONG_MILLIS ? 0 : queue.oldestReadyMillis())
            .thenComparingInt(queue -> Long.SIZE - Long.numberOfLeadingZeros(held(queue)))
            .reversed()
            .thenComparingInt(queue -> queue.summary().id());

    private static final JsonFactory JSON = new JsonFactory();

    private final JsonGenerator json;
    private final NodeStatus node;
    private final long patienceMillis;

    private ConsoleJson(JsonGenerator json, NodeStatus node, long patienceMillis) {
        this.json = json;
        this.node = node;
        this.patienceMillis = patienceMillis;
    }

    /** @param patience as for {@link Health#of} */
    static String of(NodeState state, Duration patience, QueueOverview queues) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            ConsoleJson console = new ConsoleJson(json, state.status(), patience.toMillis());
            console.node(Health.of(state, patience));
            console.queues(queues);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static long held(QueueDetails queue) {
        return queue.summary().size() + queue.leased() + queue.delayed();
    }

    private void node(Health health) throws IOException {
        json.writeStringField("cluster", node.cluster());
        json.writeStringField("node", node.id().value());
        json.writeStringField("version", node.version());
        json.writeStringField("state", node.state());
        json.writeStringField("role", node.role());
        json.writeNumberField("term", node.term());
        optional("leader", node.leader().map(Object::toString));
        json.writeNumberField("level", node.levels().cluster().number());
        json.writeNumberField("newestLevel", node.levels().node().number());
        json.writeNumberField("uptimeMillis", node.uptimeMillis());
        json.writeNumberField("sessions", node.sessions());
        json.writeArrayFieldStart("problems");
        for (Health.Check check : health.ready()) {
            problem(check);
        }
        problem(health.room());
        json.writeEndArray();
        json.writeArrayFieldStart("nodes");
        for (NodeStatus.Peer peer : node.peers()) {
            json.writeStartObject();
            json.writeStringField("id", peer.id().value());
            json.writeNumberField("lastHeardMillis", peer.lastHeardMillis());
            json.writeBooleanField("silent", peer.lastHeardMillis() > patienceMillis);
            json.writeStringField("binary", peer.endpoints().binary());
            optional("http", peer.endpoints().http());
            json.writeEndObject();
        }
        json.writeEndArray();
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
        json.writeNumberField("queueCount", node.queues());
        json.writeNumberField("items", node.items());
        traffic(all.traffic());
        json.writeArrayFieldStart("queues");
        for (QueueDetails queue : all.queues().stream().sorted(ORDER).toList()) {
            queue(queue);
        }
        json.writeEndArray();
        Others others = all.others();
        json.writeObjectFieldStart("others");
        json.writeNumberField("count", others.count());
        numbers(others.ready(), others.leased(), others.delayed(), others.dead(), others.oldestReadyMillis());
        json.writeNumberField("waiting", others.waiting());
        json.writeEndObject();
    }

    private void queue(QueueDetails details) throws IOException {
        QueueSummary queue = details.summary();
        json.writeStartObject();
        json.writeNumberField("id", queue.id());
        json.writeStringField("label", queue.label().toString());
        numbers(queue.size(), details.leased(), details.delayed(), details.dead(), details.oldestReadyMillis());
        json.writeNumberField("bytes", queue.bytes());
        traffic(details.traffic());
        json.writeStringField("topCommand", command("top", "--id " + queue.id()));
        Optional<Label> deadLetters =
                details.dead() == 0 ? Optional.empty() : details.options().deadLettersOf(queue.label());
        if (deadLetters.isPresent()) {
            json.writeStringField("deadLetters", deadLetters.get().toString());
            json.writeNumberField("maxDeliveries", details.options().maxDeliveries());
            json.writeStringField("moveCommand", moveCommand(deadLetters.get(), queue.label()));
        }
        json.writeEndObject();
    }

    private String moveCommand(Label from, Label to) {
        boolean dashed =
                List.of(from, to).stream().anyMatch(label -> label.toString().startsWith("-"));
        return command(
                "move", (dashed ? "-- " : "") + ShellWord.of(from.toString()) + " " + ShellWord.of(to.toString()));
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

    private void numbers(long ready, long leased, long delayed, long dead, long oldestReadyMillis) throws IOException {
        json.writeNumberField("size", ready);
        json.writeNumberField("leased", leased);
        json.writeNumberField("delayed", delayed);
        json.writeNumberField("dead", dead);
        json.writeNumberField("oldestReadyMillis", oldestReadyMillis);
    }

    private void traffic(QueueTraffic traffic) throws IOException {
        json.writeNumberField("waiting", traffic.waiting());
        rate("pushesPerSecond", traffic.pushesPerSecond());
        rate("popsPerSecond", traffic.popsPerSecond());
    }

    private void rate(String name, OptionalDouble value) throws IOException {
        if (value.isPresent()) {
            json.writeNumberField(name, Math.round(value.getAsDouble() * 10) / 10.0);
        } else {
            json.writeNullField(name);
        }
    }

    private void optional(String name, Optional<String> value) throws IOException {
        if (value.isPresent()) {
            json.writeStringField(name, value.get());
        } else {
            json.writeNullField(name);
        }
    }
}
