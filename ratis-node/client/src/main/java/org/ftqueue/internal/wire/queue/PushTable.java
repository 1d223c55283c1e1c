package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.THIRD;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.OptionRow.Kind;
import org.jspecify.annotations.Nullable;

/** The options of a push, one row each. The tagged bytes of a push and the flags of {@code ftq queue push} follow from it. */
public final class PushTable {
    /** In the order of their tags. */
    private static final List<Row> ROWS = new ArrayList<>();

    private static final OptionRow DELAY = number(
            PushOptions::delayMillis,
            OptionRow.of(1, THIRD, "delayMillis", "delay", Kind.MILLIS)
                    .flag("--delay", "Delay before the jobs can be delivered, such as 10s, 5m, 2h or 7d."));

    private static final OptionRow KEY = value(
            options -> options.key().orElse(null),
            OptionRow.of(2, THIRD, "key", "key", Kind.KEY)
                    .flag(
                            "--key",
                            "Deduplication key: push nothing if the queue remembers an earlier push with this key."));

    private static final OptionRow KEY_TIME = number(
            PushOptions::keyMillis,
            OptionRow.of(3, THIRD, "keyMillis", "key time", Kind.MILLIS)
                    .flag("--for", "Deduplication window: how long --key is remembered, such as 10m, 24h or 7d."));

    private static final OptionRow ATTRIBUTES = value(
            options -> options.attributes().isEmpty() ? null : options.attributes(),
            OptionRow.of(4, THIRD, "attributes", "attributes", Kind.ATTRIBUTES)
                    .flag(
                            "--attr",
                            "Attribute to set on each job. Repeatable: up to 16 attributes and 16 KiB in total."));

    private static final OptionRow DUE_AT = value(
            options -> options.dueAt().orElse(null),
            OptionRow.of(5, THIRD, "dueAtMillis", "due at", Kind.TIME)
                    .flag(
                            "--at",
                            "Earliest delivery time, such as 2027-01-04T09:00+01:00; the zone may also be Z or "
                                    + "[Europe/Berlin]."));

    private static final OptionRow TTL = number(
            PushOptions::ttlMillis,
            OptionRow.of(6, THIRD, "ttlMillis", "time to live", Kind.MILLIS)
                    .flag(
                            "--ttl",
                            "Time to live: a job that stays ready for this long without a delivery is "
                                    + "dead-lettered."));

    private static final OptionRow GROUP = value(
            options -> options.group().orElse(null),
            OptionRow.of(7, THIRD, "group", "group", Kind.KEY)
                    .flag(
                            "--group",
                            "FIFO group: jobs with this key are leased one at a time, in push order. In a fair queue, the tenant."));

    private static final OptionRow UNIQUE = value(
            options -> options.unique().orElse(null),
            OptionRow.of(8, Level.FOURTH, "unique", "unique key", Kind.KEY)
                    .flag(
                            "--unique",
                            "Unique job: push nothing while a job with this key waits for its first attempt."));

    private static final OptionRow REPLACE = value(
            options -> options.replace() ? true : null,
            OptionRow.of(9, Level.FOURTH, "replace", "replace", Kind.SWITCH)
                    .flag(
                            "--replace",
                            "With --unique, the waiting job gets the new body and attributes, and keeps its time."));

    private static final OptionRow BATCH = value(
            options -> options.batch().orElse(null),
            OptionRow.of(10, Level.FOURTH, "batch", "batch", Kind.KEY)
                    .flag("--batch", "Add the jobs to this batch ('ftq batch open')."));

    /** Whether a unique key lasts until done. People write one of {@link #UNTIL_WORDS}. */
    public static final OptionRow UNTIL_DONE = value(
            options -> options.untilDone() ? true : null,
            OptionRow.of(11, Level.TENTH, "untilDone", "until done", Kind.SWITCH)
                    .flag(
                            "--until",
                            "With --unique, 'done' keeps the key through runs and retries (default: started)."));

    /** The words for a key that lasts until done, and for one that does not. */
    public static final List<String> UNTIL_WORDS = List.of("done", "started");

    private PushTable() {}

    /** Returns whether the word is {@code done}; throws {@link IllegalArgumentException} if it is none of {@link #UNTIL_WORDS}. */
    public static boolean isUntilDone(String word) {
        if (!UNTIL_WORDS.contains(word)) {
            throw new IllegalArgumentException("a unique key lasts until 'done' or until 'started'");
        }
        return word.equals(UNTIL_WORDS.get(0));
    }

    /** Returns the options with these values; throws {@link IllegalArgumentException} if they are out of bounds or exclude each other. */
    public static PushOptions options(OptionRow.Values given) {
        return new PushOptions(
                given.numberOrZero(DELAY),
                given.value(KEY, Label.class),
                given.numberOrZero(KEY_TIME),
                given.value(ATTRIBUTES, Attributes.class).orElse(Attributes.NONE),
                given.value(DUE_AT, Instant.class),
                given.numberOrZero(TTL),
                given.value(GROUP, Label.class),
                given.value(UNIQUE, Label.class),
                given.value(REPLACE, Boolean.class).orElse(false),
                given.value(BATCH, Label.class),
                given.value(UNTIL_DONE, Boolean.class).orElse(false));
    }

    static Growth growth(Push push) {
        PushOptions options = push.options();
        int count = push.items().size();
        boolean tracked = options.delayMillis() > 0
                || options.dueAt().isPresent()
                || options.ttlMillis() > 0
                || options.unique().isPresent();
        int keys = (options.key().isPresent() ? 1 : 0) + (options.unique().isPresent() ? 1 : 0);
        int records = keys
                + (options.attributes().isEmpty()
                                && options.group().isEmpty()
                                && options.batch().isEmpty()
                        ? 0
                        : 1);
        int attributeBytes = count * options.attributes().storedBytes();
        long bytes = attributeBytes;
        for (int i = 0; i < count; i++) {
            bytes += Math.max(1, push.items().get(i).length);
        }
        int itemRecords = (tracked ? count : 0) + keys;
        return Growth.adds(push.queue(), bytes, itemRecords, records, attributeBytes);
    }

    static String text(Push push, boolean payload) {
        PushOptions options = push.options();
        Attributes attributes = options.attributes();
        return plainText(push, payload)
                + options.dueAt().map(time -> ", ready at " + time).orElse("")
                + (options.ttlMillis() == 0 ? "" : ", expires after " + options.ttlMillis() + " ms")
                + options.group()
                        .map(group -> ", in " + (payload ? "group '" + group + "'" : "a group"))
                        .orElse("")
                + options.unique()
                        .map(key -> (options.replace() ? ", replacing by " : ", unique by ")
                                + (payload ? "'" + key + "'" : "a key"))
                        .orElse("")
                + (options.untilDone() ? " until done" : "")
                + options.batch().map(batch -> ", in batch '" + batch + "'").orElse("")
                + (attributes.isEmpty() ? "" : ", with attributes" + (payload ? " " + attributes.values() : ""));
    }

    // ---- what follows from the rows; indexed loops, so that a push allocates no iterator

    private record Row(OptionRow option, BiConsumer<WireWriter, PushOptions> write) {}

    /** Adds a number that is left out if it is 0. */
    private static OptionRow number(ToLongFunction<PushOptions> get, OptionRow row) {
        ROWS.add(new Row(row, (out, options) -> Tags.putNonZero(out, row.tag(), get.applyAsLong(options))));
        return row;
    }

    /** Adds a value that is left out if it is null. */
    private static OptionRow value(Function<PushOptions, @Nullable Object> get, OptionRow row) {
        ROWS.add(new Row(row, (out, options) -> {
            Object value = get.apply(options);
            if (value != null) {
                Tags.put(out, row.tag(), row.kind(), value);
            }
        }));
        return row;
    }

    /** Returns all rows, in the order of their tags. */
    public static List<OptionRow> rows() {
        return ROWS.stream().map(Row::option).toList();
    }

    static void write(WireWriter out, Push push) {
        QueueFields.items(writeOptions(QueueFields.ref(out, push.queue()), push.options()), push.items());
    }

    static WireWriter writeOptions(WireWriter out, PushOptions options) {
        for (int i = 0; i < ROWS.size(); i++) {
            ROWS.get(i).write().accept(out, options);
        }
        return Tags.end(out);
    }

    static Push read(WireReader in, Level level) {
        QueueRef queue = QueueFields.ref(in);
        PushOptions options = readOptions(in, level);
        return new Push(queue, QueueFields.items(in), options);
    }

    static PushOptions readOptions(WireReader in, Level level) {
        int last = ROWS.size() - 1;
        while (!ROWS.get(last).option().isKnownAt(level)) {
            last--;
        }
        Tags tags = Tags.ofCommand(in, ROWS.get(last).option().tag());
        requireOnOrAbsent(tags, REPLACE);
        requireOnOrAbsent(tags, UNTIL_DONE);
        return options(tags);
    }

    private static void requireOnOrAbsent(Tags tags, OptionRow row) {
        if (!tags.value(row, Boolean.class).orElse(true)) {
            throw new WireException(row.title() + " is 0; leave it out");
        }
    }

    /** Describes the items, the delay and the key. */
    static String plainText(Push push, boolean payload) {
        PushOptions options = push.options();
        int count = push.items().size();
        String items = payload
                ? push.items().stream().map(Item::text).collect(Collectors.joining(", "))
                : count + (count == 1 ? " item" : " items");
        String delay = options.delayMillis() == 0 ? "" : ", ready after " + options.delayMillis() + " ms";
        String once = options.key()
                .map(key -> ", once in " + options.keyMillis() + " ms for " + (payload ? "'" + key + "'" : "a key"))
                .orElse("");
        return push.queue() + ": " + items + delay + once;
    }
}
