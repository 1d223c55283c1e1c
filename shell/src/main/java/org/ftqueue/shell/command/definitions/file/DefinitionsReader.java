package org.ftqueue.shell.command.definitions.file;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.config.ConfigText;
import org.ftqueue.config.YamlTree;
import org.ftqueue.config.YamlValue;
import org.ftqueue.config.YamlValue.Pair;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.records.SettingWords;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.jspecify.annotations.Nullable;

/** Reads a file of definitions, and checks everything that needs no cluster. */
public final class DefinitionsReader {
    /** The largest file, in bytes. */
    public static final int MAX_BYTES = 8 << 20;

    static final List<String> KEYS = List.of("scope", "queues", "schedules", "grants", "$schema");

    private static final String EXAMPLE = "'ftq definitions export' prints one";
    private static final String OUTSIDE =
            "it is not wholly inside the scope; widen the scope, or move it to another file";

    private final Mistakes mistakes;
    private final Map<String, Pair> top;
    private final Scope scope;

    private DefinitionsReader(String file, YamlValue root) {
        mistakes = new Mistakes(file);
        top = mistakes.fields(new Pair(root.line(), "the file", withoutExtensions(root)), KEYS, "queues: {jobs: {}}");
        scope = scope(top.get("scope"), mistakes);
    }

    /** Reads a file; throws a {@link ConfigException} with a line for each mistake. */
    public static Definitions read(Path file) {
        return parse(file.toString(), ConfigText.read(file, EXAMPLE, MAX_BYTES));
    }

    static Definitions parse(String file, String yaml) {
        return new DefinitionsReader(file, YamlTree.read(file, yaml).orElse(new YamlValue.Mapping(1, List.of())))
                .definitions(file);
    }

    /** Keys that begin with {@code x-} hold anchors, which are resolved by now. */
    private static YamlValue withoutExtensions(YamlValue root) {
        return root instanceof YamlValue.Mapping all
                ? new YamlValue.Mapping(
                        all.line(),
                        all.pairs().stream()
                                .filter(pair -> !pair.key().startsWith("x-"))
                                .toList())
                : root;
    }

    private Definitions definitions(String file) {
        if (top.isEmpty() && mistakes.count() == 0) {
            mistakes.add(1, "the file is empty; it needs scope, queues, schedules or grants, and " + EXAMPLE);
        }
        SortedMap<Label, SettingValues> queues = queues();
        SortedMap<String, ScheduleDefinition> schedules = new TreeMap<>();
        for (Pair entry : mistakes.pairs(top.get("schedules"), "cleanup: {" + ScheduleKeys.EXAMPLE + "}")) {
            ScheduleKeys.read(entry, queues.keySet(), mistakes)
                    .ifPresent(schedule -> schedules.put(entry.key(), schedule));
        }
        SortedMap<Definitions.Holder, Rights> grants = grants();
        requireAtMost("schedules", schedules.size(), ScheduleDefinition.MAX_SCHEDULES);
        requireAtMost("grants", grants.size(), AccessRules.MAX_GRANTS);
        mistakes.throwIfAny();
        return new Definitions(
                scope, queues, schedules, grants, top.containsKey("grants"), Placeholders.in(file, top.values()));
    }

    private void requireAtMost(String key, int count, int most) {
        if (count > most) {
            mistakes.add(
                    Objects.requireNonNull(top.get(key)), "a cluster has at most " + most + ", and these are " + count);
        }
    }

    private static Scope scope(@Nullable Pair given, Mistakes mistakes) {
        Scope none = new Scope(List.of());
        return given == null
                ? none
                : mistakes.checked(given, () -> {
                            if (given.value() instanceof YamlValue.Scalar one
                                    && (one.text().contains(",") || one.text().contains(" "))) {
                                throw new IllegalArgumentException(
                                        "this would be a single pattern; write a list, such as [\"shop.*\", \"mail.*\"]");
                            }
                            Scope scope = new Scope(Mistakes.texts(given.value()));
                            if (!scope.isGiven()) {
                                throw new IllegalArgumentException(
                                        "give at least one pattern of labels, such as [\"shop.*\"]");
                            }
                            return scope;
                        })
                        .orElse(none);
    }

    private SortedMap<Label, SettingValues> queues() {
        SortedMap<Label, SettingValues> queues = new TreeMap<>();
        Map<Label, Pair> correct = new TreeMap<>();
        for (Pair entry : mistakes.pairs(top.get("queues"), "jobs: {maxDeliveries: 5}")) {
            int before = mistakes.count();
            SettingValues values = settings(entry);
            // An export of 0.10.0 has the queues of relays, which would let its relays take the database in any
            // cluster.
            mistakes.checked(entry, () -> Label.of(entry.key()))
                    .filter(label -> !RelayLabel.is(label))
                    .ifPresent(label -> {
                        queues.put(label, values);
                        if (!scope.allows(label)) {
                            mistakes.add(entry, OUTSIDE);
                        } else if (mistakes.count() == before) {
                            correct.put(label, entry);
                        }
                    });
        }
        QueueDefaults defaults = new QueueDefaults(queues);
        correct.forEach((label, entry) -> {
            if (defaults.lacksDeadLetters(label, Objects.requireNonNull(queues.get(label)))) {
                mistakes.add(
                        entry,
                        "a dead-letter queue keeps its jobs, so maxDeliveries would end none; add 'deadLetters: LABEL', or remove the limit");
            }
        });
        return queues;
    }

    private SettingValues settings(Pair queue) {
        int before = mistakes.count();
        Map<String, Object> byName = new HashMap<>();
        mistakes.fields(queue, SettingWords.ROWS.keySet(), "maxDeliveries: 5").forEach((key, pair) -> {
            OptionRow row = Objects.requireNonNull(SettingWords.ROWS.get(key));
            mistakes.checked(pair, () -> QueueKeys.parse(row, Mistakes.scalar(pair.value())))
                    .ifPresent(value -> byName.put(row.name(), value));
        });
        SettingValues values = new SettingValues(byName);
        Fairness fairness = SettingTable.change(QueueRef.of(1), Optional.empty(), values)
                .fairness()
                .appliedTo(Fairness.NONE);
        if (!fairness.fair() && !fairness.equals(Fairness.NONE) && mistakes.count() == before) {
            mistakes.add(queue, "only a fair queue has limits for groups; add 'fair: true'");
        } else if (fairness.fair() && queue.key().endsWith(".fifo")) {
            mistakes.add(queue, "a FIFO queue of SQS cannot be fair; use a label without .fifo");
        }
        return values;
    }

    private SortedMap<Definitions.Holder, Rights> grants() {
        SortedMap<Definitions.Holder, Rights> grants = new TreeMap<>();
        String example = "\"shop.*\": [push]";
        for (Pair client : mistakes.pairs(top.get("grants"), "billing: {" + example + "}")) {
            for (Pair pattern : mistakes.pairs(client, example)) {
                mistakes.checked(pattern, () -> new AccessGrant(client.key(), rights(pattern.value()), pattern.key()))
                        .ifPresent(grant -> {
                            grants.put(new Definitions.Holder(grant.name(), grant.pattern()), grant.rights());
                            if (!scope.allowsPattern(grant.pattern())) {
                                mistakes.add(pattern, OUTSIDE);
                            }
                        });
            }
        }
        return grants;
    }

    private static Rights rights(YamlValue list) {
        Rights rights = Rights.NONE;
        for (String word : Mistakes.texts(list)) {
            rights = rights.plus(
                    Rights.of(
                            Right.ofWord(word)
                                    .filter(right -> !Rights.OF_CLUSTER.has(right))
                                    .orElseThrow(
                                            () -> new IllegalArgumentException(
                                                    "'" + Mistakes.name(word)
                                                            + "' is no right on queues; list some of [read, push, take, declare, manage], and use 'ftq access grant' for other rights"))));
        }
        return rights;
    }
}
