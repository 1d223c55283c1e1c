package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;

/** The settings of queues in {@code show}, {@code list} and {@code set}. A table has only those that differ from the default. */
final class SettingsColumns {
    /** How many settings precede the visibility timeout. Later ones follow it, since a CSV column keeps its place. */
    private static final int BEFORE_VISIBILITY = 6;

    private static final List<SettingTable.Setting> BEFORE_OUTCOMES = SettingTable.settings().stream()
            .filter(setting -> !setting.row().level().isAbove(Level.FOURTH))
            .toList();

    /** These follow the outcomes, for the same reason. */
    private static final List<SettingTable.Setting> LAST = SettingTable.settings().stream()
            .filter(setting -> setting.row().level().equals(Level.FIFTH))
            .toList();

    /** These follow all other columns, for the same reason. */
    private static final List<SettingTable.Setting> APPENDED = SettingTable.settings().stream()
            .filter(setting -> setting.row().level().isAbove(Level.FIFTH))
            .toList();

    private SettingsColumns() {}

    /** Returns the columns for queues with these settings. */
    static List<Column> columns(List<QueueSettings> all) {
        List<Column> columns = new ArrayList<>();
        columns.add(column("paused", all.stream().anyMatch(QueueSettings::paused)));
        columns.addAll(columns(BEFORE_OUTCOMES, all));
        return columns;
    }

    /** Returns the columns of the settings of level 5. */
    static List<Column> lastColumns(List<QueueSettings> all) {
        return columns(LAST, all);
    }

    private static List<Column> columns(List<SettingTable.Setting> rows, List<QueueSettings> all) {
        List<Column> columns = new ArrayList<>();
        for (SettingTable.Setting setting : rows) {
            columns.add(column(setting.row().name(), all.stream().anyMatch(setting::isSetIn))
                    .titled(setting.row().title())
                    .rank(1));
        }
        return columns;
    }

    /** Returns a cell for each of the {@link #columns}. */
    static List<Cell> cells(QueueSettings settings) {
        List<Cell> cells = new ArrayList<>(Cell.row(settings.paused()));
        cells.addAll(cells(BEFORE_OUTCOMES, settings));
        return cells;
    }

    /** Returns a cell for each of the {@link #lastColumns}. */
    static List<Cell> lastCells(QueueSettings settings) {
        return cells(LAST, settings);
    }

    private static List<Cell> cells(List<SettingTable.Setting> rows, QueueSettings settings) {
        List<Cell> cells = new ArrayList<>();
        for (SettingTable.Setting setting : rows) {
            Object value = setting.in(settings);
            cells.add(
                    switch (setting.row().kind()) {
                        case SWITCH, COUNT, BYTES -> Cell.of(value);
                        case MILLIS -> new Cell.Millis(((Number) value).longValue());
                        case RATE, KEY, TIME, ATTRIBUTES, LABEL ->
                            setting.isSetIn(settings) ? Cell.of(value) : Cell.ABSENT;
                    });
        }
        return cells;
    }

    /** Returns the columns of one queue with their cells. */
    static List<Field> fields(QueueSettings settings, VisibilityTimeout visibility) {
        List<Field> fields = fields(columns(List.of(settings)), cells(settings));
        fields.add(BEFORE_VISIBILITY, visibility.field());
        return fields;
    }

    /** Returns the {@link #lastColumns} of one queue with their cells. */
    static List<Field> lastFields(QueueSettings settings) {
        return fields(lastColumns(List.of(settings)), lastCells(settings));
    }

    /** Returns the columns of the settings above level 5. */
    static List<Column> appendedColumns(List<QueueSettings> all) {
        return columns(APPENDED, all);
    }

    /** Returns a cell for each of the {@link #appendedColumns}. */
    static List<Cell> appendedCells(QueueSettings settings) {
        return cells(APPENDED, settings);
    }

    /** Returns the {@link #appendedColumns} of one queue with their cells. */
    static List<Field> appendedFields(QueueSettings settings) {
        return fields(appendedColumns(List.of(settings)), appendedCells(settings));
    }

    private static List<Field> fields(List<Column> columns, List<Cell> cells) {
        List<Field> fields = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            fields.add(new Field(columns.get(i), cells.get(i)));
        }
        return fields;
    }

    /** Returns a column of JSON and CSV, which a table may have too. */
    static Column column(String name, boolean inTable) {
        return inTable ? Column.notPlain(name) : Column.onlyData(name);
    }
}
