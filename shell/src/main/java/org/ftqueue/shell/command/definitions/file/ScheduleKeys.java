package org.ftqueue.shell.command.definitions.file;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.config.YamlValue.Pair;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.records.SettingWords;
import org.ftqueue.schedule.DueTimes;

/** Reads and writes the keys of one schedule in a file. Thread-safe. */
public final class ScheduleKeys {
    static final String EXAMPLE = "every: 5m, queue: jobs, item: clean";

    static final List<String> KEYS = List.of(
            "cron",
            "zone",
            "every",
            "queue",
            "item",
            "itemBase64",
            "unique",
            "uniqueKey",
            "until",
            "ttl",
            "group",
            "attributes");

    private static final String DEFAULT_ZONE = "UTC";

    private ScheduleKeys() {}

    /** Returns the values that are no defaults by their keys, in the form that a file has. */
    public static Map<String, Written> written(ScheduleDefinition schedule) {
        Map<String, Written> keys = new LinkedHashMap<>();
        if (schedule.timetable() instanceof Timetable.Cron cron) {
            keys.put("cron", text(cron.expression()));
            if (!cron.zone().equals(DEFAULT_ZONE)) {
                keys.put("zone", text(cron.zone()));
            }
        } else {
            keys.put("every", duration(((Timetable.Every) schedule.timetable()).millis()));
        }
        keys.put("queue", text(schedule.queue()));
        String body = new String(schedule.item(), StandardCharsets.UTF_8);
        if (Arrays.equals(Item.of(body), schedule.item())) {
            keys.put("item", text(body));
        } else {
            keys.put("itemBase64", text(Base64.getEncoder().encodeToString(schedule.item())));
        }
        PushOptions options = schedule.options();
        if (schedule.equals(schedule.unique())) {
            keys.put("unique", new Written("true", false));
        } else {
            options.unique().ifPresent(key -> keys.put("uniqueKey", text(key)));
        }
        if (options.untilDone()) {
            keys.put("until", new Written("done", false));
        }
        if (options.ttlMillis() > 0) {
            keys.put("ttl", duration(options.ttlMillis()));
        }
        options.group().ifPresent(group -> keys.put("group", text(group)));
        if (!options.attributes().isEmpty()) {
            StringJoiner all = new StringJoiner(", ", "{", "}");
            new TreeMap<>(options.attributes().values())
                    .forEach((name, value) -> all.add(Written.quoted(name) + ": " + Written.quoted(value)));
            keys.put("attributes", new Written(all.toString(), false));
        }
        return keys;
    }

    private static Written text(Object value) {
        return new Written(value.toString(), true);
    }

    private static Written duration(long millis) {
        return new Written(Durations.format(Duration.ofMillis(millis)), false);
    }

    /** Returns the schedule as the cluster would store it; empty after a mistake. {@code queues} are those of the file. */
    static Optional<ScheduleDefinition> read(Pair entry, Set<Label> queues, Mistakes mistakes) {
        int before = mistakes.count();
        Map<String, Pair> keys = mistakes.fields(entry, KEYS, EXAMPLE);
        if (mistakes.count() == before) {
            wrongCombination(keys.keySet()).ifPresent(problem -> mistakes.add(entry, problem));
        }
        String zone = mistakes.value(
                        keys.get("zone"), name -> cron("0 0 * * *", name).zone())
                .orElse(DEFAULT_ZONE);
        Optional<Timetable> times = mistakes.<Timetable>value(keys.get("cron"), line -> cron(line, zone))
                .or(() -> mistakes.value(keys.get("every"), text -> Timetable.every(Durations.parse(text))));
        Optional<Label> queue = mistakes.value(keys.get("queue"), label -> declared(Label.of(label), queues));
        Optional<byte[]> item = mistakes.value(keys.get("item"), Item::of)
                .or(() -> mistakes.value(keys.get("itemBase64"), Base64.getDecoder()::decode));
        boolean unique =
                mistakes.value(keys.get("unique"), SettingWords::parseSwitch).orElse(false);
        boolean untilDone =
                mistakes.value(keys.get("until"), PushTable::isUntilDone).orElse(false);
        PushOptions options = options(keys, mistakes);
        if (mistakes.count() > before || times.isEmpty() || queue.isEmpty() || item.isEmpty()) {
            return Optional.empty();
        }
        return mistakes.checked(entry, () -> {
            ScheduleDefinition schedule =
                    new ScheduleDefinition(entry.key(), times.get(), queue.get(), item.get(), options);
            if (Definitions.isPeriodicTask(schedule)) {
                throw new IllegalArgumentException(
                        "it has the attributes of a periodic task, which its workers maintain; leave it out");
            }
            ScheduleDefinition keyed = unique ? schedule.unique() : schedule;
            if (!untilDone) {
                return keyed;
            }
            Label key = keyed.options()
                    .unique()
                    .orElseThrow(() -> new IllegalArgumentException("until needs unique or uniqueKey"));
            return new ScheduleDefinition(
                    entry.key(), times.get(), queue.get(), item.get(), options.uniqueUntilDone(key));
        });
    }

    private static Optional<String> wrongCombination(Set<String> keys) {
        if (keys.contains("cron") == keys.contains("every")) {
            return Optional.of("give either cron, such as \"0 9 * * MON-FRI\", or every, such as 5m");
        } else if (keys.contains("every") && keys.contains("zone")) {
            return Optional.of("every has no time zone; leave out zone, or use cron for a time of day");
        } else if (!keys.contains("queue")) {
            return Optional.of("the key queue is missing; give the label of a queue in this file");
        } else if (keys.contains("item") == keys.contains("itemBase64")) {
            return Optional.of("give either item, with the text to push, or itemBase64");
        }
        return keys.contains("unique") && keys.contains("uniqueKey")
                ? Optional.of("give either unique or uniqueKey")
                : Optional.empty();
    }

    private static Timetable.Cron cron(String expression, String zone) {
        Timetable stored = DueTimes.portable(Timetable.cron(expression, zone));
        var unused = DueTimes.of(stored);
        return (Timetable.Cron) stored;
    }

    private static Label declared(Label queue, Set<Label> queues) {
        if (!queues.contains(queue)) {
            throw new IllegalArgumentException("this file has no queue '" + queue + "'; correct the label, or add '"
                    + Written.quoted(queue.toString()) + ": {}' to queues");
        }
        return queue;
    }

    private static PushOptions options(Map<String, Pair> keys, Mistakes mistakes) {
        PushOptions options = mistakes.value(
                        keys.get("ttl"),
                        text -> PushOptions.NONE.expiringAfter(
                                Durations.parsePositive(text).toMillis()))
                .orElse(PushOptions.NONE);
        options = mistakes.value(keys.get("group"), Label::of)
                .map(options::inGroup)
                .orElse(options);
        options = mistakes.value(keys.get("uniqueKey"), Label::of)
                .map(options::uniqueBy)
                .orElse(options);
        for (Pair attribute : mistakes.pairs(keys.get("attributes"), "tenant: acme")) {
            PushOptions before = options;
            options = mistakes.value(attribute, text -> before.withAttribute(attribute.key(), text))
                    .orElse(before);
        }
        return options;
    }
}
