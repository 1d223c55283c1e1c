package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.JobView;
import org.ftqueue.view.View;

/** The columns of {@code ftq queue items} for programs. They are the same for every item and every state. */
final class ItemColumns {
    private ItemColumns() {}

    /** Returns the columns for JSON, CSV or plain output. */
    static Table<QueuedItem> of(Format format) {
        View<QueuedItem> job = JobView.create();
        Table<QueuedItem> table = Table.ofView(format == Format.CSV ? job.flatFields() : job.fields())
                .show(Column.onlyJson("idempotencyKey"), Column.onlyJson("checkpoints"), Column.onlyJson("progress"));
        if (format == Format.JSON || format == Format.CSV) {
            return table;
        }
        List<String> plain = List.of("id", "state", "queue", "deliveries", "holder", "failure", "item");
        plain.forEach(name -> table.show(Column.everywhere(name)));
        return table.select(plain)
                .value("holder", item -> item.holder().map(ItemWords::holder))
                .value("failure", item -> item.failure().map(QueuedItem.Failure::reason));
    }
}
