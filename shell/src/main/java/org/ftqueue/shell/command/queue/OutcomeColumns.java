package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;

/** The outcomes of queues in {@code show} and {@code list}. JSON and CSV always have them all. */
final class OutcomeColumns {
    private OutcomeColumns() {}

    /** Returns the columns of a list. Its table is wide already, so it has outcomes only if items have failed or were dropped. */
    static List<Column> columns(List<QueueOutcomes> all) {
        boolean failures = all.stream().anyMatch(queue -> queue.failed() > 0);
        return List.of(
                SettingsColumns.column("acknowledged", failures).rank(4),
                SettingsColumns.column("failed", failures).rank(1),
                Column.onlyData("deadLettered"),
                SettingsColumns.column("dropped", all.stream().anyMatch(queue -> queue.dropped() > 0))
                        .rank(1),
                Column.onlyData("done"),
                Column.onlyData("doneEvicted"));
    }

    /** Returns a cell for each of the {@link #columns}. */
    static List<Cell> cells(QueueOutcomes of) {
        return Cell.row(of.acknowledged(), of.failed(), of.deadLettered(), of.dropped(), of.done(), of.doneEvicted());
    }

    /** Returns the count of cancelled items, which CSV has after all released columns. A table has it unless it is 0. */
    static Field cancelled(QueueOutcomes of) {
        return new Field(SettingsColumns.column("cancelled", of.cancelled() > 0), Cell.of(of.cancelled()));
    }

    /** Returns the other outcomes of one queue, for every format but plain. */
    static List<Field> fields(QueueOutcomes of) {
        List<Column> columns = columns(List.of());
        List<Cell> cells = cells(of);
        return IntStream.range(0, cells.size())
                .mapToObj(i -> Field.notPlain(columns.get(i).path(), cells.get(i)))
                .toList();
    }
}
