package org.ftqueue.edge.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingTable.Setting;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.view.QueueView;
import org.ftqueue.view.View;

/** Writes the view of queues for the console. Thread-safe. */
public final class QueueJson {
    private static final View<QueueDetails> QUEUE = QueueView.create();
    private static final View<RecentJobs.Worker> WORKER = QueueView.worker();

    private QueueJson() {}

    /** Returns one queue as an object, with the names of its tasks and workers. */
    static String of(QueueDetails queue) {
        Map<String, Object> fields = described(queue, fields(queue, queue.isForDeadLetters()));
        fields.put("seen", SeenText.of(queue.summary()));
        fields.put(
                "workers",
                queue.traffic().jobs().workers().stream().map(WORKER::of).toList());
        return JsonText.object(fields);
    }

    /** Returns a page of queues, with the id after which the next page begins; that is null at the end. */
    static String of(QueueDetails.Page page) {
        return JsonText.page(
                "queues",
                page.queues().stream()
                        .map(queue -> described(queue, figures(queue, queue.isForDeadLetters())))
                        .toList(),
                page.more() ? Optional.of(page.lastId()) : Optional.empty());
    }

    private static Map<String, Object> described(QueueDetails queue, Map<String, Object> fields) {
        if (queue.orphaned() > 0) {
            fields.put("orphaned", queue.orphaned());
        }
        return fields;
    }

    /** Returns the fields of a queue without the names of its tasks, which need the right to read items. */
    public static Map<String, Object> figures(QueueDetails queue, boolean forDeadLetters) {
        Map<String, Object> fields = fields(queue, forDeadLetters);
        fields.remove("tasks");
        return fields;
    }

    /** The console shows a field if it is there, so the fields that do not apply to this queue are left out. */
    private static Map<String, Object> fields(QueueDetails queue, boolean forDeadLetters) {
        Map<String, Object> fields = QUEUE.of(queue);
        fields.remove("diagnosis", Optional.empty());
        if (!queue.settings().fairness().fair()) {
            fields.remove("groups");
        }
        if (queue.heldGroups() == 0) {
            fields.remove("heldGroups");
        }
        if (deadLetters(queue).isEmpty()) {
            fields.remove("deadLetters");
            fields.remove("maxDeliveries");
        }
        fields.put("forDeadLetters", forDeadLetters);
        fields.put("recentAttempts", queue.traffic().jobs().attempts().count());
        fields.put("options", options(queue));
        List<Object> settings = new ArrayList<>();
        for (Setting setting : SettingTable.settings()) {
            OptionRow row = setting.row();
            if (setting.isSetIn(queue.settings())) {
                settings.add(new TreeMap<>(Map.of(
                        "name",
                        row.name(),
                        "title",
                        row.title(),
                        "kind",
                        row.kind().name())));
            } else {
                fields.remove(row.name());
            }
        }
        if (!settings.isEmpty()) {
            fields.put("settings", settings);
        }
        return fields;
    }

    /** Returns the limit on deliveries and the dead-letter queue, which the page of a queue shows even if they are the defaults. */
    private static List<?> options(QueueDetails queue) {
        QueueOptions options = queue.options();
        SettingValues values = SettingTable.values(
                new QueueOptions(
                        options.maxDeliveries(),
                        options.deadLettersOf(queue.summary().label())),
                queue.settings());
        return Stream.of(SettingTable.MAX_DELIVERIES, SettingTable.DEAD_LETTERS)
                .map(row -> new TreeMap<>(Map.of("title", row.title(), "text", values.text(row))))
                .toList();
    }

    /** Returns the label of the dead-letter queue, while that has items. */
    public static Optional<Label> deadLetters(QueueDetails details) {
        return details.dead() == 0
                ? Optional.empty()
                : details.options().deadLettersOf(details.summary().label());
    }
}
