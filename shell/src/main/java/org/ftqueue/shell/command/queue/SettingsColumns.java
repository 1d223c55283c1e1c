package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.wire.queue.SettingTable;

/** The settings of queues in {@code show}, {@code list} and {@code set}. A table has only those that differ from the default. */
final class SettingsColumns {
    /** How many settings precede the visibility timeout. Later ones follow it, since a CSV column keeps its place. */
    private static final int BEFORE_VISIBILITY = 6;

    private SettingsColumns() {}

    /** Returns the columns for queues with these settings. */
    static List<Column> columns(List<QueueSettings> all) {
        List<Column> columns = new ArrayList<>();
        columns.add(column("paused", all.stream().anyMatch(QueueSettings::paused)));
        for (SettingTable.Setting setting : SettingTable.settings()) {
            columns.add(column(setting.row().name(), all.stream().anyMatch(setting::isSetIn))
                    .titled(setting.row().title())
                    .rank(1));
        }
        return columns;
    }

    /** Returns a cell for each of the {@link #columns}. */
    static List<Cell> cells(QueueSettings settings) {
        List<Cell> cells = new ArrayList<>(Cell.row(settings.paused()));
        for (SettingTable.Setting setting : SettingTable.settings()) {
            Object value = setting.in(settings);
            cells.add(
                    switch (setting.row().kind()) {
                        case SWITCH, COUNT, BYTES -> Cell.of(value);
                        case MILLIS -> new Cell.Millis(((Number) value).longValue());
                        case RATE, KEY, TIME, ATTRIBUTES -> setting.isSetIn(settings) ? Cell.of(value) : Cell.ABSENT;
                    });
        }
        return cells;
    }

    /** Returns the columns of one queue with their cells. */
    static List<Field> fields(QueueSettings settings, VisibilityTimeout visibility) {
        List<Column> columns = columns(List.of(settings));
        List<Cell> cells = cells(settings);
        List<Field> fields = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            fields.add(new Field(columns.get(i), cells.get(i)));
        }
        fields.add(BEFORE_VISIBILITY, visibility.field());
        return fields;
    }

    /** Returns a column of JSON and CSV, which a table may have too. */
    static Column column(String name, boolean inTable) {
        return inTable ? Column.notPlain(name) : Column.onlyData(name);
    }
}
