package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Visible;

/** Everything about one item, for a person: a line for each fact, with the whole body and the whole reason of its failure. */
final class ItemSheet {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);
    private static final int NAME_WIDTH = 12;
    private static final int HEX_BYTES_IN_LINE = 16;

    private final List<String> lines = new ArrayList<>();
    private final Instant now;
    private final ZoneId zone;

    private ItemSheet(Instant now, ZoneId zone) {
        this.now = now;
        this.zone = zone;
    }

    /** Returns lines without control characters. Times are given in {@code zone}, and relative to {@code now}. */
    static List<String> of(QueuedItem item, Instant now, ZoneId zone) {
        return of(item, Optional.empty(), Optional.empty(), now, zone);
    }

    /** The same, with the item's {@link GroupWait} and the diagnosis of its queue. */
    static List<String> of(
            QueuedItem item, Optional<String> waits, Optional<String> diagnosis, Instant now, ZoneId zone) {
        ItemSheet sheet = new ItemSheet(now, zone);
        sheet.describe(item, waits, diagnosis);
        return sheet.lines;
    }

    private void describe(QueuedItem item, Optional<String> waits, Optional<String> diagnosis) {
        add("id", item.id().toString());
        add("state", item.stateWord() + ", in '" + item.queue() + "'");
        waits.ifPresent(found -> add("waits", found));
        diagnosis.ifPresent(found -> add("queue", found));
        item.group().ifPresent(group -> add("group", group.toString()));
        item.batch().ifPresent(batch -> add("batch", batch.toString()));
        add("pushed", item.pushedAt());
        add(item.cancelled() ? "cancelled" : "done", item.doneAt());
        item.progress().ifPresent(progress -> add("progress", ProgressWords.line(progress)));
        add("deliveries", Integer.toString(item.deliveries()));
        item.holder().ifPresent(holder -> {
            add("holder", ItemWords.holder(holder));
            add("since", holder.since());
        });
        add(item.state() == ItemState.LEASED ? "lease ends" : "due", item.dueAt());
        add("expires", item.expiresAt());
        item.failure().filter(any -> !item.cancelled()).ifPresent(failure -> {
            add("failed", failure.at());
            add(
                    "failed in",
                    "'" + failure.queue() + "'"
                            + (failure.deliveries() > 0 ? ", at delivery " + failure.deliveries() : ""));
            failure.worker().ifPresent(worker -> add("worker", ItemWords.holder(worker)));
            add("reason", lines(failure.reason().replace("\n\t", "\n  ")));
        });
        add(
                "attributes",
                item.attributes().values().entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
        add(
                "checkpoints",
                item.checkpoints().entrySet().stream()
                        .map(each -> each.getKey() + "=" + new Cell.Json(each.getValue()).text())
                        .toList());
        add("item", ItemWords.text(item).map(ItemSheet::lines).orElseGet(() -> hex(item.body())));
        if (item.body().length < item.length()) {
            add("cut", "after " + item.body().length + " of " + item.length() + " bytes");
        }
        item.result()
                .ifPresent(result -> add(
                        "result",
                        ItemWords.text(result, true).map(ItemSheet::lines).orElseGet(() -> hex(result))));
    }

    private static List<String> lines(String text) {
        return List.of(text.split("\n"));
    }

    private static List<String> hex(byte[] body) {
        List<String> lines = new ArrayList<>(List.of(body.length + " bytes that are not UTF-8, in hex:"));
        for (int from = 0; from < body.length; from += HEX_BYTES_IN_LINE) {
            lines.add(
                    HexFormat.ofDelimiter(" ").formatHex(body, from, Math.min(body.length, from + HEX_BYTES_IN_LINE)));
        }
        return lines;
    }

    private void add(String name, Optional<Instant> time) {
        time.ifPresent(at -> add(
                name,
                TIME.format(at.atZone(zone)) + ", "
                        + (at.isAfter(now) ? "in " + ItemWords.span(now, at) : ItemWords.span(at, now) + " ago")));
    }

    private void add(String name, String value) {
        add(name, List.of(value));
    }

    /** Further lines are indented, so that text of others cannot pass for a fact. */
    private void add(String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            String start = i == 0 ? name : "";
            lines.add(start + " ".repeat(NAME_WIDTH - start.length()) + Visible.line(values.get(i)));
        }
    }
}
