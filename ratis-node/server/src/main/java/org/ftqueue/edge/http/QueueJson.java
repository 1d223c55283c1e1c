package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingTable.Setting;
import org.ftqueue.internal.wire.queue.SettingValues;

/** Writes the figures of queues for the console, under the names of {@code ftq queue show -o json}. Thread-safe. */
public final class QueueJson {
    private QueueJson() {}

    /** Returns one queue as an object, with the names of its tasks and workers. */
    static String of(QueueDetails queue) {
        return JsonText.object(json -> {
            described(json, queue);
            json.writeStringField("seen", SeenText.of(queue.summary()));
            RecentJobsJson.tasksAndWorkers(json, queue.traffic().jobs());
        });
    }

    /** Returns a page of queues, with the id after which the next page begins; that is null at the end. */
    static String of(QueueDetails.Page page) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("queues");
            for (QueueDetails queue : page.queues()) {
                json.writeStartObject();
                described(json, queue);
                json.writeEndObject();
            }
            json.writeEndArray();
            JsonText.optional(json, "next", page.more() ? Optional.of(page.lastId()) : Optional.empty());
        });
    }

    private static void described(JsonGenerator json, QueueDetails queue) throws IOException {
        fields(json, queue, queue.isForDeadLetters());
        if (queue.orphaned() > 0) {
            json.writeNumberField("orphaned", queue.orphaned());
        }
    }

    /** Writes the fields of one queue into an open object. */
    public static void fields(JsonGenerator json, QueueDetails details, boolean forDeadLetters) throws IOException {
        QueueSummary queue = details.summary();
        json.writeNumberField("id", queue.id());
        json.writeStringField("label", queue.label().toString());
        counts(json, queue.size(), details.leased(), details.delayed(), details.dead());
        json.writeNumberField("oldestReadyMillis", details.oldestReadyMillis());
        json.writeNumberField("bytes", queue.bytes());
        traffic(json, details.traffic());
        json.writeBooleanField("paused", details.settings().paused());
        options(json, details);
        settings(json, details.settings());
        if (details.settings().fairness().fair()) {
            json.writeNumberField("groups", details.groups());
        }
        if (details.heldGroups() > 0) {
            json.writeNumberField("heldGroups", details.heldGroups());
        }
        json.writeBooleanField("forDeadLetters", forDeadLetters);
        outcomes(json, details.outcomes());
        RecentJobsJson.times(json, details);
        if (details.traffic().diagnosis().isPresent()) {
            diagnosis(json, details.traffic().diagnosis().get());
        }
        Optional<Label> deadLetters = deadLetters(details);
        if (deadLetters.isPresent()) {
            json.writeStringField("deadLetters", deadLetters.get().toString());
            json.writeNumberField("maxDeliveries", details.options().maxDeliveries());
        }
    }

    private static void diagnosis(JsonGenerator json, Diagnosis diagnosis) throws IOException {
        json.writeObjectFieldStart("diagnosis");
        json.writeStringField("cause", diagnosis.cause());
        json.writeStringField("text", diagnosis.text());
        json.writeBooleanField("healthy", diagnosis.healthy());
        json.writeBooleanField("stuck", diagnosis.isStuck());
        json.writeNumberField("stillMillis", diagnosis.stillMillis());
        json.writeEndObject();
    }

    /** Writes the counts of outcomes into an open object. */
    public static void outcomes(JsonGenerator json, QueueOutcomes outcomes) throws IOException {
        json.writeNumberField("acknowledged", outcomes.acknowledged());
        json.writeNumberField("failed", outcomes.failed());
        json.writeNumberField("deadLettered", outcomes.deadLettered());
        json.writeNumberField("dropped", outcomes.dropped());
        json.writeNumberField("done", outcomes.done());
        json.writeNumberField("doneEvicted", outcomes.doneEvicted());
        json.writeNumberField("cancelled", outcomes.cancelled());
    }

    /** Writes the limit on deliveries and the dead-letter queue, which the page of a queue shows even if they are the defaults. */
    private static void options(JsonGenerator json, QueueDetails queue) throws IOException {
        QueueOptions options = queue.options();
        SettingValues values = SettingTable.values(
                new QueueOptions(
                        options.maxDeliveries(),
                        options.deadLettersOf(queue.summary().label())),
                queue.settings());
        json.writeArrayFieldStart("options");
        for (OptionRow row : List.of(SettingTable.MAX_DELIVERIES, SettingTable.DEAD_LETTERS)) {
            json.writeStartObject();
            json.writeStringField("title", row.title());
            json.writeStringField("text", values.text(row));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes each setting that is set, and a list that tells the console how to show them. */
    private static void settings(JsonGenerator json, QueueSettings settings) throws IOException {
        List<Setting> set = SettingTable.settings().stream()
                .filter(each -> each.isSetIn(settings))
                .toList();
        if (set.isEmpty()) {
            return;
        }
        for (Setting setting : set) {
            Object value = setting.in(settings);
            json.writeObjectField(
                    setting.row().name(),
                    value instanceof Number || value instanceof Boolean ? value : value.toString());
        }
        json.writeArrayFieldStart("settings");
        for (Setting setting : set) {
            json.writeStartObject();
            json.writeStringField("name", setting.row().name());
            json.writeStringField("title", setting.row().title());
            json.writeStringField("kind", setting.row().kind().name());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Returns the label of the dead-letter queue, while that has items. */
    public static Optional<Label> deadLetters(QueueDetails details) {
        return details.dead() == 0
                ? Optional.empty()
                : details.options().deadLettersOf(details.summary().label());
    }

    /** Writes the number of items in each state into an open object. */
    public static void counts(JsonGenerator json, long ready, long leased, long delayed, long dead) throws IOException {
        json.writeNumberField("size", ready);
        json.writeNumberField("leased", leased);
        json.writeNumberField("delayed", delayed);
        json.writeNumberField("dead", dead);
    }

    /** Writes waiting consumers and rates into an open object. An unknown rate is null. */
    public static void traffic(JsonGenerator json, QueueTraffic traffic) throws IOException {
        json.writeNumberField("waiting", traffic.waiting());
        rate(json, "pushesPerSecond", traffic.pushesPerSecond());
        rate(json, "popsPerSecond", traffic.popsPerSecond());
    }

    private static void rate(JsonGenerator json, String name, OptionalDouble value) throws IOException {
        if (value.isPresent()) {
            json.writeNumberField(name, Math.round(value.getAsDouble() * 10) / 10.0);
        } else {
            json.writeNullField(name);
        }
    }
}
