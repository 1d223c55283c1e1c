package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Map;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Table;

/** The columns of {@code ftq queue items} for programs. They are the same for every item and every state. */
public final class ItemColumns {
    private ItemColumns() {}

    /** Returns the columns for JSON, CSV or plain output. */
    static Table<QueuedItem> of(Format format) {
        return upToFailure(format)
                .column(Column.onlyData("batch"), QueuedItem::batch)
                .column(Column.onlyData("doneAt"), QueuedItem::doneAt)
                .column(Column.onlyData("result"), QueuedItem::result)
                .column(Column.onlyJson("idempotencyKey"), QueuedItem::idempotencyKey)
                .column(Column.onlyJson("checkpoints"), item -> checkpoints(item.checkpoints()))
                .column(Column.onlyJson("progress"), item -> item.progress().map(ItemColumns::progress));
    }

    private static Table<QueuedItem> upToFailure(Format format) {
        return switch (format) {
            case JSON ->
                record().column(Column.onlyData("holder"), item -> item.holder().map(ItemColumns::holder))
                        .column(
                                Column.onlyData("failure"),
                                item -> item.failure().map(ItemColumns::failure));
            case CSV ->
                record().column(
                                Column.onlyData("holder.identity"),
                                item -> item.holder().map(holder -> text(holder.identity())))
                        .column(
                                Column.onlyData("holder.worker"),
                                item -> item.holder().map(holder -> text(holder.worker())))
                        .column(
                                Column.onlyData("holder.since"),
                                item -> item.holder().flatMap(QueuedItem.Holder::since))
                        .column(
                                Column.onlyData("failure.reason"),
                                item -> item.failure().map(QueuedItem.Failure::reason))
                        .column(
                                Column.onlyData("failure.at"),
                                item -> item.failure().flatMap(QueuedItem.Failure::at))
                        .column(
                                Column.onlyData("failure.identity"),
                                item -> item.failure().map(ItemColumns::identity))
                        .column(
                                Column.onlyData("failure.worker"),
                                item -> item.failure().map(ItemColumns::worker))
                        .column(
                                Column.onlyData("failure.queue"),
                                item -> item.failure().map(QueuedItem.Failure::queue))
                        .column(
                                Column.onlyData("failure.deliveries"),
                                item -> item.failure().map(QueuedItem.Failure::deliveries));
            case PLAIN, TABLE ->
                new Table<QueuedItem>()
                        .column(Column.everywhere("id"), QueuedItem::id)
                        .column(Column.everywhere("state"), QueuedItem::stateWord)
                        .column(Column.everywhere("queue"), QueuedItem::queue)
                        .column(Column.everywhere("deliveries"), QueuedItem::deliveries)
                        .column(
                                Column.everywhere("holder"),
                                item -> item.holder().map(ItemWords::holder))
                        .column(
                                Column.everywhere("failure"),
                                item -> item.failure().map(QueuedItem.Failure::reason))
                        .column(Column.everywhere("item"), QueuedItem::body);
        };
    }

    /** Returns the attributes as one object. */
    public static Cell attributes(Attributes attributes) {
        return new Cell.Members(attributes.values().entrySet().stream()
                .map(each -> Field.onlyData(each.getKey(), each.getValue()))
                .toList());
    }

    /** Returns the checkpoints as one object, with their values as JSON. */
    static Cell checkpoints(Map<String, String> values) {
        return new Cell.Members(values.entrySet().stream()
                .map(each -> Field.onlyData(each.getKey(), new Cell.Json(each.getValue())))
                .toList());
    }

    static Cell progress(Progress progress) {
        return new Cell.Members(List.of(
                Field.onlyData("done", progress.done()),
                Field.onlyData("total", progress.total()),
                Field.onlyData("text", progress.text())));
    }

    private static Table<QueuedItem> record() {
        return new Table<QueuedItem>()
                .column(Column.onlyData("id"), QueuedItem::id)
                .column(Column.onlyData("item"), QueuedItem::body)
                .column(Column.onlyData("state"), QueuedItem::stateWord)
                .column(Column.onlyData("queue"), QueuedItem::queue)
                .column(Column.onlyData("deliveries"), QueuedItem::deliveries)
                .column(Column.onlyData("bytes"), QueuedItem::length)
                .column(Column.onlyData("attributes"), item -> attributes(item.attributes()))
                .column(Column.onlyData("pushedAt"), QueuedItem::pushedAt)
                .column(Column.onlyData("dueAt"), QueuedItem::dueAt)
                .column(Column.onlyData("expiresAt"), QueuedItem::expiresAt)
                .column(Column.onlyData("group"), QueuedItem::group);
    }

    private static Cell holder(QueuedItem.Holder holder) {
        return new Cell.Members(List.of(
                Field.onlyData("identity", text(holder.identity())),
                Field.onlyData("worker", text(holder.worker())),
                Field.onlyData("since", holder.since())));
    }

    private static Cell failure(QueuedItem.Failure failure) {
        return new Cell.Members(List.of(
                Field.onlyData("reason", failure.reason()),
                Field.onlyData("at", failure.at()),
                Field.onlyData("identity", identity(failure)),
                Field.onlyData("worker", worker(failure)),
                Field.onlyData("queue", failure.queue()),
                Field.onlyData("deliveries", failure.deliveries())));
    }

    private static Cell identity(QueuedItem.Failure failure) {
        return text(failure.worker().map(QueuedItem.Holder::identity).orElse(""));
    }

    private static Cell worker(QueuedItem.Failure failure) {
        return text(failure.worker().map(QueuedItem.Holder::worker).orElse(""));
    }

    private static Cell text(String text) {
        return text.isEmpty() ? Cell.ABSENT : Cell.of(text);
    }
}
