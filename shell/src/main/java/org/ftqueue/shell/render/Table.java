package org.ftqueue.shell.render;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A table that is printed for many things of one kind: each column stands beside what a row has in it.
 *
 * @param <T> what a row is about
 */
public final class Table<T> {
    private final List<Column> columns = new ArrayList<>();
    private final List<Function<? super T, ?>> values = new ArrayList<>();

    /** Returns a table with these fields of a view. Only JSON and CSV have them, until {@link #show} says otherwise. */
    public static <T> Table<T> ofView(Map<String, Function<T, ?>> fields) {
        Table<T> table = new Table<>();
        fields.forEach((name, value) -> table.column(Column.onlyData(name), value));
        return table;
    }

    /** Replaces the columns that have the paths of these. Their places and values stay. */
    public Table<T> show(Column... replacements) {
        for (Column column : replacements) {
            columns.set(indexOf(column.path()), column);
        }
        return this;
    }

    /** Changes how a column is shown. */
    public Table<T> change(String path, UnaryOperator<Column> change) {
        return show(change.apply(columns.get(indexOf(path))));
    }

    /** Replaces the values of a column. */
    public Table<T> value(String path, Function<? super T, ?> value) {
        values.set(indexOf(path), value);
        return this;
    }

    /** Returns a table with only these columns, in this order. */
    public Table<T> select(Collection<String> paths) {
        Table<T> selected = new Table<>();
        paths.forEach(path -> selected.column(columns.get(indexOf(path)), values.get(indexOf(path))));
        return selected;
    }

    private int indexOf(String path) {
        return columns.stream().map(Column::path).toList().indexOf(path);
    }

    /** Returns the columns with the values of a single thing, in a new list. */
    public List<Field> fields(T of) {
        List<Field> fields = new ArrayList<>();
        for (Cell cell : row(of)) {
            fields.add(new Field(columns.get(fields.size()), cell));
        }
        return fields;
    }

    /**
     * Adds a column behind the others.
     *
     * @param value as {@link Cell#of} takes it
     */
    public Table<T> column(Column column, Function<? super T, ?> value) {
        columns.add(column);
        values.add(value);
        return this;
    }

    private List<Cell> row(T of) {
        return values.stream().map(value -> Cell.of(value.apply(of))).toList();
    }

    /** As it is printed: see {@link Result#rows}. */
    public Result of(String name, Collection<? extends T> rows, Field... about) {
        return Result.rows(name, columns, rows.stream().map(this::row).toList(), about);
    }

    /** Returns the result for a single thing, which is one object in JSON. */
    public Result one(T of) {
        return new Result(new Result.Shape.One(), columns, List.of(row(of)), List.of());
    }

    /** For one cell of another table. */
    public Cell inside(Collection<? extends T> rows) {
        return new Cell.Rows(columns, rows.stream().map(this::row).toList());
    }
}
