package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.THIRD;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.OptionRow.Kind;

/**
 * The settings of a queue, one row each. From it follow the bytes of a change and of a description, their gRPC fields, the flags of
 * {@code ftq queue set}, the keys of a file of definitions, the columns of the shell, and the console.
 */
public final class SettingTable {
    /** In the order of their tags. */
    private static final List<Setting> SETTINGS = new ArrayList<>();

    /** The tag of both {@link QueueOptions} together. */
    private static final int OPTIONS = 1;

    private static final OptionRow DROP_EXPIRED = add(
            QueueSettings::dropExpired,
            change -> change.dropExpired().isPresent(),
            OptionRow.of(2, THIRD, "dropExpired", "drop expired", Kind.SWITCH)
                    .flag(
                            "--drop-expired",
                            "Drop jobs whose time to live ('push --ttl') expires, instead of dead-lettering them.")
                    .flag("--keep-expired", "Dead-letter jobs whose time to live expires (default for a new queue)."));

    private static final OptionRow MAX_ITEMS = add(
            QueueSettings::maxItems,
            change -> change.maxItems().isPresent(),
            OptionRow.of(3, THIRD, "maxItems", "max items", Kind.COUNT)
                    .flag(
                            "--max-items",
                            "Reject pushes beyond this number of jobs. With none, only the cluster's limit "
                                    + "applies ('ftq queue limits')."));

    private static final OptionRow MAX_BYTES = add(
            QueueSettings::maxBytes,
            change -> change.maxBytes().isPresent(),
            OptionRow.of(4, THIRD, "maxBytes", "max bytes", Kind.BYTES)
                    .flag(
                            "--max-bytes",
                            "Reject pushes beyond this size of bodies and attributes, such as 10GiB. With none, "
                                    + "only the cluster's limit applies."));

    private static final OptionRow RATE = add(
            QueueSettings::rate,
            change -> change.rate().isPresent(),
            OptionRow.of(5, THIRD, "rate", "rate", Kind.RATE)
                    .flag(
                            "--rate",
                            "Rate limit for deliveries across all workers, such as 100/s, 5/m, 1000/h or 1/10s; none "
                                    + "for no limit."));

    private static final OptionRow MAX_LEASED = add(
            QueueSettings::maxLeased,
            change -> change.maxLeased().isPresent(),
            OptionRow.of(6, THIRD, "maxLeased", "max leased", Kind.COUNT)
                    .atMost(QueueCommand.MAX_UNREADY)
                    .flag(
                            "--max-leased",
                            "Concurrency limit: maximum number of leased jobs across all workers; none for no "
                                    + "limit."));

    private static final OptionRow KEEP_DONE = add(
            QueueSettings::keepDoneMillis,
            change -> change.keepDoneMillis().isPresent(),
            OptionRow.of(7, Level.FOURTH, "keepDoneMillis", "keep done", Kind.MILLIS)
                    .flag(
                            "--keep-done",
                            "Keep acknowledged jobs and their results for this long, such as 24h; 0 or none "
                                    + "deletes them (default: none)."));

    private static final OptionRow FAIR = add(
            settings -> settings.fairness().fair(),
            change -> change.fairness().fair().isPresent(),
            OptionRow.of(8, Level.FIFTH, "fair", "fair", Kind.SWITCH)
                    .flag(
                            "--fair",
                            "Let groups ('push --group') take turns, so that a backlog delays only its own group. "
                                    + "Only off needs an empty queue (default: off)."));

    private static final OptionRow GROUP_MAX_LEASED = add(
            settings -> settings.fairness().groupMaxLeased(),
            change -> change.fairness().groupMaxLeased().isPresent(),
            OptionRow.of(9, Level.FIFTH, "groupMaxLeased", "group max leased", Kind.COUNT)
                    .atMost(QueueCommand.MAX_UNREADY)
                    .flag(
                            "--group-max-leased",
                            "Maximum number of leased jobs of each group of a fair queue; none for no limit."));

    private static final OptionRow GROUP_RATE = add(
            settings -> settings.fairness().groupRate(),
            change -> change.fairness().groupRate().isPresent(),
            OptionRow.of(10, Level.FIFTH, "groupRate", "group rate", Kind.RATE)
                    .flag(
                            "--group-rate",
                            "Rate limit for each group of a fair queue, such as 10/s; none for no limit."));

    private static final OptionRow GROUP_MAX_ITEMS = add(
            settings -> settings.fairness().groupMaxItems(),
            change -> change.fairness().groupMaxItems().isPresent(),
            OptionRow.of(11, Level.FIFTH, "groupMaxItems", "group max items", Kind.COUNT)
                    .flag(
                            "--group-max-items",
                            "Reject pushes to a group of a fair queue beyond this number of jobs; none for no "
                                    + "limit."));

    /** The row of {@link QueueOptions#maxDeliveries}. */
    public static final OptionRow MAX_DELIVERIES = OptionRow.of(
                    12, Level.SEVENTH, "maxDeliveries", "max deliveries", Kind.COUNT)
            .atMost(Integer.MAX_VALUE)
            .flag(
                    List.of("--max-attempts", "--max-deliveries"),
                    "Maximum number of attempts per job; none for no limit (default for a new queue: 20).");

    /** The row of {@link QueueOptions#deadLetters}. */
    public static final OptionRow DEAD_LETTERS = OptionRow.of(
                    13, Level.SEVENTH, "deadLetters", "dead-letter queue", Kind.LABEL)
            .flag("--dead-letters", "Label of the dead-letter queue (default for a new queue: LABEL.dead).");

    /** The row of {@link QueueSettings#skipDead}. */
    public static final OptionRow SKIP_DEAD = add(
            QueueSettings::skipDead,
            change -> change.skipDead().isPresent(),
            OptionRow.of(14, Level.NINTH, "skipDead", "skip dead", Kind.SWITCH)
                    .flag(
                            "--skip-dead",
                            "Let a group ('push --group') go on when one of its jobs becomes a dead letter, which "
                                    + "breaks its order (default: off; on for a queue that SQS has created)."));

    private static final List<OptionRow> ROWS = Stream.concat(
                    Stream.of(MAX_DELIVERIES, DEAD_LETTERS), SETTINGS.stream().map(Setting::row))
            .toList();

    /** The tag of the {@link QueueOutcomes} in a description, after those of all settings. */
    private static final int OUTCOMES = 32;

    /** The tag of the number of groups in a description. */
    private static final int GROUPS = 33;

    /** The tag of the number of cancelled items in a description. */
    private static final int CANCELLED = 40;

    /** The tag of the number of unconverted items in a description. */
    private static final int UNCONVERTED = 44;

    /** The tag of the number of orphaned dead letters in a description. */
    private static final int ORPHANED = 45;

    /** The tag of the number of held groups, which is the last of a description. */
    private static final int HELD_GROUPS = 47;

    private SettingTable() {}

    /** Returns the command that changes the given values; throws {@link IllegalArgumentException} if one is out of bounds. */
    public static Configure change(QueueRef queue, Optional<QueueOptions> options, OptionRow.Values given) {
        return new Configure(
                queue,
                options,
                given.value(DROP_EXPIRED, Boolean.class),
                given.number(MAX_ITEMS),
                given.number(MAX_BYTES),
                given.value(RATE, Rate.class),
                given.smallNumber(MAX_LEASED),
                given.number(KEEP_DONE),
                new Fairness.Change(
                        given.value(FAIR, Boolean.class),
                        given.smallNumber(GROUP_MAX_LEASED),
                        given.value(GROUP_RATE, Rate.class),
                        given.number(GROUP_MAX_ITEMS)),
                new QueueOptions.Change(given.smallNumber(MAX_DELIVERIES), given.value(DEAD_LETTERS, String.class)),
                given.value(SKIP_DEAD, Boolean.class));
    }

    // ---- what follows from the rows

    /** A row, and where the records of the API hold its value. */
    public record Setting(OptionRow row, Function<QueueSettings, Object> getter, Predicate<Configure> isChanged) {
        /** Returns its value; {@link Kind} names the type. */
        public Object in(QueueSettings settings) {
            return getter.apply(settings);
        }

        /** Returns whether it differs from that of a new queue. */
        public boolean isSetIn(QueueSettings settings) {
            return !in(settings).equals(in(QueueSettings.DEFAULT));
        }
    }

    private static OptionRow add(
            Function<QueueSettings, Object> getter, Predicate<Configure> isChanged, OptionRow row) {
        SETTINGS.add(new Setting(row, getter, isChanged));
        return row;
    }

    /** Returns the settings that {@link QueueSettings} holds, in the order of their tags. */
    public static List<Setting> settings() {
        return Collections.unmodifiableList(SETTINGS);
    }

    /** Returns the rows of the two options, and then those of all {@link #settings}. */
    public static List<OptionRow> rows() {
        return ROWS;
    }

    /** Returns the value of each of the {@link #rows}. */
    public static SettingValues values(QueueOptions options, QueueSettings settings) {
        Map<String, Object> values = new HashMap<>();
        values.put(MAX_DELIVERIES.name(), options.maxDeliveries());
        values.put(
                DEAD_LETTERS.name(), options.deadLetters().map(Label::toString).orElse(""));
        SETTINGS.forEach(setting -> values.put(setting.row().name(), setting.in(settings)));
        values.replaceAll((name, value) -> value instanceof Integer small ? Long.valueOf(small) : value);
        return new SettingValues(values);
    }

    /** Passes on the changed values in the order of their tags. */
    private static void forEachChanged(Configure change, BiConsumer<OptionRow, Object> action) {
        QueueSettings after = change.appliedTo(QueueSettings.DEFAULT);
        Map<OptionRow, Object> changed = new TreeMap<>(Comparator.comparingInt(OptionRow::tag));
        for (Setting setting : SETTINGS) {
            if (setting.isChanged().test(change)) {
                changed.put(setting.row(), setting.in(after));
            }
        }
        change.singleOptions().maxDeliveries().ifPresent(most -> changed.put(MAX_DELIVERIES, most));
        change.singleOptions().deadLetters().ifPresent(label -> changed.put(DEAD_LETTERS, label));
        changed.forEach(action);
    }

    static void write(WireWriter out, Configure change) {
        QueueFields.ref(out, change.queue());
        change.options()
                .ifPresent(options -> Tags.putNonEmpty(
                        out,
                        OPTIONS,
                        QueueFields.options(new WireWriter(16), options).toByteArray()));
        forEachChanged(change, (row, value) -> Tags.put(out, row.tag(), row.kind(), value));
        Tags.end(out);
    }

    static Configure read(WireReader in, Level level) {
        QueueRef queue = QueueFields.ref(in);
        int lastKnown = rows().stream()
                .filter(row -> row.isKnownAt(level))
                .mapToInt(OptionRow::tag)
                .max()
                .orElseThrow();
        Tags tags = Tags.ofCommand(in, lastKnown);
        return change(queue, tags.get(OPTIONS, "options", QueueFields::options), tags);
    }

    static String text(Configure change) {
        List<String> parts = new ArrayList<>();
        change.options().ifPresent(options -> parts.add(text(options)));
        forEachChanged(
                change,
                (row, value) -> parts.add(
                        row.equals(DROP_EXPIRED)
                                ? ((Boolean) value ? "drops" : "keeps") + " expired items"
                                : row.title() + " " + (row.kind() == Kind.LABEL ? "'" + value + "'" : value)));
        return change.queue() + ": " + String.join("; ", parts);
    }

    /** Writes the end of a description: two flags, then those later settings that are set, with tags from 1 on. */
    static WireWriter writeDescribed(WireWriter out, QueueDetails queue) {
        QueueSettings settings = queue.settings();
        QueueOutcomes outcomes = queue.outcomes();
        out.flag(settings.paused()).flag(settings.dropExpired());
        for (Setting setting : SETTINGS) {
            int tag = setting.row().tag() - DROP_EXPIRED.tag();
            if (tag > 0 && setting.isSetIn(settings)) {
                Tags.put(out, tag, setting.row().kind(), setting.in(settings));
            }
        }
        if (!outcomes.equals(QueueOutcomes.NONE)) {
            WireWriter counts = new WireWriter(48).u64(outcomes.acknowledged()).u64(outcomes.failed());
            counts.u64(outcomes.deadLettered())
                    .u64(outcomes.dropped())
                    .u64(outcomes.done())
                    .u64(outcomes.doneEvicted());
            Tags.putNonEmpty(out, OUTCOMES, counts.toByteArray());
        }
        Tags.putNonZero(out, GROUPS, queue.groups());
        Tags.putNonZero(out, CANCELLED, outcomes.cancelled());
        RecentJobsCodec.write(out, queue.traffic().jobs());
        Tags.putNonZero(out, UNCONVERTED, queue.unconverted());
        Tags.putNonZero(out, ORPHANED, queue.orphaned());
        queue.traffic().diagnosis().ifPresent(diagnosis -> DiagnosisCodec.write(out, diagnosis));
        Tags.putNonZero(out, HELD_GROUPS, queue.heldGroups());
        return Tags.end(out);
    }

    /** Returns the queue with the settings and outcomes that follow it. */
    static QueueDetails readDescribed(WireReader in, QueueDetails queue) {
        QueueSettings flags = new QueueSettings(in.flag("paused"), in.flag("drop expired"), 0, 0, Rate.NONE, 0);
        Tags tags = Tags.ofReply(in, HELD_GROUPS, DROP_EXPIRED.tag());
        return new QueueDetails(
                queue.summary(),
                queue.leased(),
                queue.delayed(),
                queue.dead(),
                queue.oldestReadyMillis(),
                queue.options(),
                queue.traffic().with(RecentJobsCodec.read(tags)).withDiagnosis(DiagnosisCodec.read(tags)),
                change(QueueRef.of(queue.summary().label()), Optional.empty(), tags)
                        .appliedTo(flags),
                tags.get(OUTCOMES, "outcomes", counts -> outcomes(counts, tags.nonZero(CANCELLED, "cancelled")))
                        .orElse(QueueOutcomes.NONE),
                tags.nonZero(GROUPS, "groups"),
                tags.nonZero(UNCONVERTED, "unconverted"),
                tags.nonZero(ORPHANED, "orphaned"),
                tags.nonZero(HELD_GROUPS, "held groups"));
    }

    private static QueueOutcomes outcomes(WireReader in, long cancelled) {
        return new QueueOutcomes(
                in.count64("acknowledged"),
                in.count64("failed"),
                in.count64("dead-lettered"),
                in.count64("dropped"),
                in.count64("done"),
                in.count64("evicted"),
                cancelled);
    }

    static String text(QueueOptions options) {
        int most = options.maxDeliveries();
        return (most == 0 ? "no limit of" : "at most " + most) + " deliveries"
                + options.deadLetters()
                        .map(label -> ", then to '" + label + "'")
                        .orElse("");
    }
}
