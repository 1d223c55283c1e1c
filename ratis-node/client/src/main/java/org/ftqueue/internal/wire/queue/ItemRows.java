package org.ftqueue.internal.wire.queue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The parts of the level-3 rows of {@link QueueOps} that take more than one expression. */
final class ItemRows {
    // The tags of a listing.
    private static final int MATCH = 1;
    private static final int ID = 2;
    private static final int FAILED = 3;
    private static final int GROUP = 4;

    private ItemRows() {}

    // ---- take and give back

    static String atMost(int maxBytes, String field, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw new WireException(field + " has " + bytes + " bytes, at most " + maxBytes + " are allowed");
        }
        return text;
    }

    static Growth growth(TakeItems items) {
        Take take = items.take();
        int headBytes = Math.min(take.count() * ItemCodec.MAX_HEAD_BYTES, Envelope.MAX_COMMAND_BYTES);
        return Growth.delivers(take, headBytes);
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
        return Growth.settles(Growth.Kind.KEEPS, back.lease(), back.reason().getBytes(StandardCharsets.UTF_8).length);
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

    static String text(QueueRef queue, List<ItemId> ids) {
        return ids.stream().map(ItemId::toString).collect(Collectors.joining(" ", queue + ": ", ""));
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
        if (filter.failed()) {
            Tags.put(out, FAILED, OptionRow.Kind.SWITCH, true);
        }
        filter.group().ifPresent(group -> Tags.put(out, GROUP, OptionRow.Kind.KEY, group));
        Tags.end(out);
    }

    static Query.Items readItems(WireReader in, Level level) {
        QueueRef queue = QueueFields.ref(in);
        int count = in.u16("count");
        int bodyBytes = in.i32("body bytes");
        Optional<ItemPage.Cursor> from = ItemCodec.cursor(in);
        Optional<ItemState> state =
                ItemCodec.optionalState(in, level.isAtLeast(Level.FOURTH) ? ItemState.DONE : ItemState.DEAD);
        Tags tags =
                Tags.ofCommand(in, level.isAtLeast(Level.SIXTH) ? GROUP : level.isAtLeast(Level.FOURTH) ? FAILED : ID);
        Optional<Boolean> failed = tags.get(FAILED, "failed", field -> field.flag("failed"));
        if (!failed.orElse(true)) {
            throw new WireException("failed is 0; leave it out");
        }
        String match =
                tags.get(MATCH, "match", text -> text.restAsText("match")).orElse("");
        return new Query.Items(
                queue,
                new ItemFilter(
                        state,
                        match,
                        tags.get(ID, "id", ItemCodec::id),
                        failed.isPresent(),
                        tags.get(GROUP, "group", key -> Label.ofUtf8(key.rest()))),
                from,
                count,
                bodyBytes);
    }
}
