package org.ftqueue.wire.queue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.wire.QueueFields;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/** The parts of the level-3 rows of {@link QueueOps} that take more than one expression. */
final class ItemRows {
    // The tags of a push.
    private static final int DELAY = 1;
    private static final int KEY = 2;
    private static final int KEY_TIME = 3;
    private static final int ATTRIBUTES = 4;
    private static final int DUE_AT = 5;
    private static final int TIME_TO_LIVE = 6;
    private static final int GROUP = 7;

    // The tags of a change of settings.
    private static final int OPTIONS = 1;
    private static final int DROP_EXPIRED = 2;
    private static final int MAX_ITEMS = 3;
    private static final int MAX_BYTES = 4;
    private static final int RATE = 5;
    private static final int MAX_LEASED = 6;

    // The tags of a listing.
    private static final int MATCH = 1;
    private static final int ID = 2;

    private ItemRows() {}

    // ---- push

    static void write(WireWriter out, Push push) {
        PushOptions options = push.options();
        QueueFields.ref(out, push.queue());
        Tags.putNonZero(out, DELAY, options.delayMillis());
        options.key().ifPresent(key -> Tags.putNonEmpty(out, KEY, key.utf8()));
        Tags.putNonZero(out, KEY_TIME, options.keyMillis());
        Tags.putNonEmpty(out, ATTRIBUTES, ItemCodec.attributes(options.attributes()));
        options.dueAt().ifPresent(time -> Tags.put(out, DUE_AT, time.toEpochMilli()));
        Tags.putNonZero(out, TIME_TO_LIVE, options.ttlMillis());
        options.group().ifPresent(group -> Tags.putNonEmpty(out, GROUP, group.utf8()));
        QueueFields.items(Tags.end(out), push.items());
    }

    static Push readPush(WireReader in) {
        QueueRef queue = QueueFields.ref(in);
        Tags tags = Tags.ofCommand(in, GROUP);
        PushOptions options = new PushOptions(
                tags.nonZero(DELAY, "delay"),
                tags.get(KEY, "key", key -> Label.ofUtf8(key.rest())),
                tags.nonZero(KEY_TIME, "key time"),
                tags.get(ATTRIBUTES, "attributes", ItemCodec::attributes).orElse(Attributes.NONE),
                tags.get(DUE_AT, "due at", time -> Instant.ofEpochMilli(time.i64("due at"))),
                tags.nonZero(TIME_TO_LIVE, "time to live"),
                tags.get(GROUP, "group", group -> Label.ofUtf8(group.rest())));
        return new Push(queue, QueueFields.items(in), options);
    }

    /** Each push has one spelling, so that a retry has the same bytes. */
    static Push readTaggedPush(WireReader in) {
        Push push = readPush(in);
        if (!push.options().needsLevel3()) {
            throw new WireException("a push without attributes, a time of day, a time to live or a group has opcode "
                    + QueueOps.of(push).opcode());
        }
        return push;
    }

    static Growth growth(Push push) {
        PushOptions options = push.options();
        int count = push.items().size();
        boolean tracked = options.delayMillis() > 0 || options.dueAt().isPresent() || options.ttlMillis() > 0;
        int records = (options.key().isPresent() ? 1 : 0)
                + (options.attributes().isEmpty() && options.group().isEmpty() ? 0 : 1);
        return new Growth(
                Growth.Kind.ADDS,
                0,
                tracked ? count : 0,
                records,
                count * options.attributes().storedBytes());
    }

    static String text(Push push, boolean payload) {
        PushOptions options = push.options();
        Attributes attributes = options.attributes();
        return LongRows.text(push, payload)
                + options.dueAt().map(time -> ", ready at " + time).orElse("")
                + (options.ttlMillis() == 0 ? "" : ", expires after " + options.ttlMillis() + " ms")
                + options.group()
                        .map(group -> ", in " + (payload ? "group '" + group + "'" : "a group"))
                        .orElse("")
                + (attributes.isEmpty() ? "" : ", with attributes" + (payload ? " " + attributes.values() : ""));
    }

    // ---- take and give back

    static void write(WireWriter out, TakeItems take) {
        LongRows.write(out, take.take());
        out.text8(take.worker());
    }

    static TakeItems readTake(WireReader in) {
        return new TakeItems(LongRows.readTake(in), atMost(TakeItems.MAX_WORKER_BYTES, "worker", in.text8("worker")));
    }

    private static String atMost(int maxBytes, String field, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw new WireException(field + " has " + bytes + " bytes, at most " + maxBytes + " are allowed");
        }
        return text;
    }

    static Growth growth(TakeItems items) {
        Take take = items.take();
        int headBytes = Math.min(take.count() * ItemCodec.MAX_HEAD_BYTES, Envelope.MAX_COMMAND_BYTES);
        return new Growth(Growth.Kind.KEEPS, take.count(), take.leaseMillis() > 0 ? take.count() : 0, 0, headBytes);
    }

    static void write(WireWriter out, GiveBack back) {
        int how = switch (back.how()) {
            case RELEASE -> 1;
            case UNCOUNTED -> 2;
            case REJECT -> 3;
        };
        QueueFields.lease(out, back.lease()).u8(how).u64(back.delayMillis()).text16(back.reason());
    }

    static GiveBack readGiveBack(WireReader in) {
        Lease lease = QueueFields.lease(in);
        int code = in.u8("how");
        GiveBack.How how = switch (code) {
            case 1 -> GiveBack.How.RELEASE;
            case 2 -> GiveBack.How.UNCOUNTED;
            case 3 -> GiveBack.How.REJECT;
            default ->
                throw new WireException("how is " + code + ", 1 (release), 2 (uncounted) or 3 (reject) is allowed");
        };
        return new GiveBack(
                lease,
                how,
                in.i64("delay"),
                atMost(QueuedItem.Failure.MAX_REASON_BYTES, "reason", in.text16("reason")));
    }

    static Growth growth(GiveBack back) {
        return new Growth(Growth.Kind.KEEPS, 0, 0, 0, back.reason().getBytes(StandardCharsets.UTF_8).length);
    }

    static String text(GiveBack back, boolean payload) {
        return back.lease() + " " + back.how().name().toLowerCase(Locale.ROOT) + " for " + back.delayMillis() + " ms"
                + (payload && !back.reason().isEmpty() ? ": " + back.reason() : "");
    }

    // ---- delete and retry

    static void write(WireWriter out, QueueRef queue, List<ItemId> ids) {
        QueueFields.ref(out, queue).u16(ids.size());
        ids.forEach(id -> ItemCodec.id(out, id));
    }

    static List<ItemId> readIds(WireReader in) {
        return in.list(in.u16("id count"), ItemCodec::id);
    }

    /** Taking an item from the middle of a list leaves a record there, and a retry adds one to another list. */
    static Growth growth(List<ItemId> ids) {
        return new Growth(Growth.Kind.KEEPS, 0, 2 * ids.size(), 0);
    }

    static String text(QueueRef queue, List<ItemId> ids) {
        return ids.stream().map(ItemId::toString).collect(Collectors.joining(" ", queue + ": ", ""));
    }

    // ---- configure

    static void write(WireWriter out, Configure change) {
        QueueFields.ref(out, change.queue());
        change.options()
                .ifPresent(options -> Tags.putNonEmpty(
                        out,
                        OPTIONS,
                        QueueFields.options(new WireWriter(16), options).toByteArray()));
        change.dropExpired().ifPresent(drop -> out.u8(DROP_EXPIRED).u16(1).flag(drop));
        change.maxItems().ifPresent(most -> Tags.put(out, MAX_ITEMS, most));
        change.maxBytes().ifPresent(most -> Tags.put(out, MAX_BYTES, most));
        change.rate().ifPresent(rate -> Tags.put(out, RATE, rate));
        change.maxLeased().ifPresent(most -> Tags.put(out, MAX_LEASED, most));
        Tags.end(out);
    }

    static Configure readConfigure(WireReader in) {
        QueueRef queue = QueueFields.ref(in);
        Tags tags = Tags.ofCommand(in, MAX_LEASED);
        return new Configure(
                queue,
                tags.get(OPTIONS, "options", QueueFields::options),
                tags.get(DROP_EXPIRED, "drop expired", drop -> drop.flag("drop expired")),
                tags.number(MAX_ITEMS, "max items"),
                tags.number(MAX_BYTES, "max bytes"),
                tags.rate(RATE),
                tags.maxLeased(MAX_LEASED));
    }

    static String text(Configure change) {
        List<String> parts = new ArrayList<>();
        change.options().ifPresent(options -> parts.add(LongRows.text(options)));
        change.dropExpired().ifPresent(drop -> parts.add(drop ? "drops expired items" : "keeps expired items"));
        change.maxItems().ifPresent(most -> parts.add("max items " + most));
        change.maxBytes().ifPresent(most -> parts.add("max bytes " + most));
        change.rate().ifPresent(rate -> parts.add("rate " + rate));
        change.maxLeased().ifPresent(most -> parts.add("max leased " + most));
        return change.queue() + ": " + String.join("; ", parts);
    }

    // ---- listing

    static void write(WireWriter out, Query.Items list) {
        ItemFilter filter = list.filter();
        QueueFields.ref(out, list.queue()).u16(list.count()).u32(list.bodyBytes());
        ItemCodec.cursor(out, list.from())
                .u8(filter.state().map(ItemState::code).orElse(0));
        Tags.putNonEmpty(out, MATCH, filter.match().getBytes(StandardCharsets.UTF_8));
        filter.id()
                .ifPresent(id -> Tags.putNonEmpty(
                        out, ID, ItemCodec.id(new WireWriter(16), id).toByteArray()));
        Tags.end(out);
    }

    static Query.Items readItems(WireReader in) {
        QueueRef queue = QueueFields.ref(in);
        int count = in.u16("count");
        int bodyBytes = in.i32("body bytes");
        Optional<ItemPage.Cursor> from = ItemCodec.cursor(in);
        Optional<ItemState> state = ItemCodec.optionalState(in);
        Tags tags = Tags.ofCommand(in, ID);
        String match =
                tags.get(MATCH, "match", text -> text.restAsText("match")).orElse("");
        return new Query.Items(
                queue, new ItemFilter(state, match, tags.get(ID, "id", ItemCodec::id)), from, count, bodyBytes);
    }
}
