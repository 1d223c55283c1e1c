package org.ftqueue.shell.render;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * A table that is printed for many things of one kind: each column stands beside what a row has in it.
 *
 * @param <T> what a row is about
 */
public final class Table<T> {
    private final List<Column> columns = new ArrayList<>();
    private final List<Function<? super T, ?>> values = new ArrayList<>();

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
