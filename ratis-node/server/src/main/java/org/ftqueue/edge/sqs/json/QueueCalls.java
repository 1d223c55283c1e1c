package org.ftqueue.edge.sqs.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.SettingWords;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.view.QueueView;
import org.ftqueue.view.View;

/** The requests about whole queues. Each answer is the JSON of the {@code ftq queue} command. Thread-safe. */
final class QueueCalls {
    private static final View<QueueDetails> VIEW = QueueView.create();
    private static final List<String> LISTED = QueueView.listed();

    private QueueCalls() {}

    static JobRequest list(Given given) {
        Map<String, String> parameters = given.parameters("match", "count", "from");
        Query query = new Query.DescribeAll(new Query.ListQueues(
                parameters.getOrDefault("match", "*"),
                Given.number(parameters, "from").orElse(0),
                Given.count(parameters)));
        return JobRequest.Call.reading(query, done -> {
            QueueDetails.Page page = ManagementOps.DESCRIBE_ALL.decodeReply(done.reply());
            return JobAnswers.page(
                    "queues",
                    page.queues().stream().map(QueueCalls::row).toList(),
                    done,
                    Optional.of(page.lastId()).filter(last -> page.more()));
        });
    }

    private static Map<String, Object> row(QueueDetails queue) {
        Map<String, Object> fields = VIEW.of(queue);
        fields.keySet().retainAll(LISTED);
        return fields;
    }

    static JobRequest show(Given given) {
        var unused = given.parameters();
        Label label = given.name();
        return new JobRequest.Call(cluster -> describe(cluster, label));
    }

    private static CompletableFuture<HttpResponse> describe(SqsBackend cluster, Label label) {
        return cluster.query(new Query.Describe(QueueRef.of(label)))
                .thenCombine(cluster.query(new SqsCommands.SqsDescribe(label)), (queue, ofSqs) -> {
                    Outcome.Applied done = JsonError.unlessApplied(queue, true);
                    Map<String, Object> fields = VIEW.of(ManagementOps.DESCRIBE.decodeReply(done.reply()));
                    VisibilityTimeout visibility = VisibilityTimeout.of(SqsOps.DESCRIBE.decodeReply(
                            JsonError.unlessApplied(ofSqs, true).reply()));
                    fields.put(VisibilityTimeout.ROW.name(), visibility.millis());
                    fields.put("position", done.position());
                    return JobAnswers.of(fields);
                });
    }

    /** Each of its commands can be repeated. */
    static JobRequest put(Given given) {
        Label label = given.name();
        Map<String, Object> values = new HashMap<>();
        given.readBody(SettingWords.ROWS.keySet(), (name, json) -> {
            OptionRow row = Objects.requireNonNull(SettingWords.ROWS.get(name));
            String text = JsonValues.text(json, name);
            if (SettingWords.isMistakenForNone(row, text)) {
                throw new IllegalArgumentException(
                        "this would be a queue named '" + text + "'; to retry forever, set maxDeliveries to \"none\"");
            }
            values.put(row.name(), SettingWords.parse(row, text));
        });
        List<QueueCommand> commands = new ArrayList<>(List.of(new QueueCommand.Create(label)));
        if (values.remove(VisibilityTimeout.ROW.name()) instanceof Long millis) {
            commands.add(VisibilityTimeout.ofMillis(millis).commandFor(label));
        }
        if (!values.isEmpty()) {
            commands.add(SettingTable.change(given.queue(), Optional.empty(), new SettingValues(values)));
        }
        return new JobRequest.Call(cluster -> {
            CompletableFuture<?> earlier = CompletableFuture.completedFuture(null);
            for (QueueCommand command : commands) {
                earlier = earlier.thenCompose(any -> cluster.submit(command))
                        .thenApply(outcome -> JsonError.unlessApplied(outcome, true));
            }
            return earlier.thenCompose(any -> describe(cluster, label));
        });
    }

    static JobRequest setPaused(Given given, boolean paused) {
        given.requirePlain();
        return JobRequest.Call.changing(
                paused ? new QueueCommand.Pause(given.queue()) : new QueueCommand.Resume(given.queue()),
                true,
                reply -> Map.of("paused", paused, "changed", QueueReplies.decodeNumber(reply) > 0));
    }

    /** A second purge would delete newer jobs. */
    static JobRequest purge(Given given) {
        given.requirePlain();
        return JobRequest.Call.changing(
                new QueueCommand.Purge(given.queue()),
                false,
                reply -> Map.of("purged", QueueReplies.decodeNumber(reply)));
    }
}
