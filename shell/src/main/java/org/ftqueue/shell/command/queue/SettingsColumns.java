package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;

/** The settings of queues in {@code show}, {@code list} and {@code set}. A table has only those that differ from the default. */
final class SettingsColumns {
    private SettingsColumns() {}

    /** Returns the columns for queues with these settings. */
    static List<Column> columns(List<QueueSettings> all) {
        return List.of(
                column("paused", all.stream().anyMatch(QueueSettings::paused)),
                column("dropExpired", all.stream().anyMatch(QueueSettings::dropExpired))
                        .titled("drop expired")
                        .rank(1),
                column("maxItems", all.stream().anyMatch(each -> each.maxItems() > 0))
                        .titled("max items")
                        .rank(1),
                column("maxBytes", all.stream().anyMatch(each -> each.maxBytes() > 0))
                        .titled("max bytes")
                        .rank(1),
                column("rate", all.stream().anyMatch(each -> each.rate().limits()))
                        .rank(1),
                column("maxLeased", all.stream().anyMatch(each -> each.maxLeased() > 0))
                        .titled("max leased")
                        .rank(1));
    }

    /** Returns a cell for each of the {@link #columns}. */
    static List<Cell> cells(QueueSettings settings) {
        return Cell.row(
                settings.paused(),
                settings.dropExpired(),
                settings.maxItems(),
                settings.maxBytes(),
                Optional.of(settings.rate()).filter(Rate::limits).map(Rate::toString),
                settings.maxLeased());
    }

    /** Returns the columns of one queue with their cells. */
    static List<Field> fields(QueueSettings settings) {
        List<Column> columns = columns(List.of(settings));
        List<Cell> cells = cells(settings);
        return IntStream.range(0, columns.size())
                .mapToObj(i -> new Field(columns.get(i), cells.get(i)))
                .toList();
    }

    private static Column column(String name, boolean inTable) {
        return inTable ? Column.notPlain(name) : Column.onlyData(name);
    }
}
