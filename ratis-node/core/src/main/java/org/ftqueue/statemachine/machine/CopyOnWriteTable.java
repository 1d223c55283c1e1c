package org.ftqueue.statemachine.machine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.pcollections.TreePMap;

/**
 * An ordered table of mutable rows that can be frozen in constant time. Rows are changed in place until a freeze; the
 * first change of a row after a freeze works on a copy, so whoever holds the frozen table sees it unchanged.
 *
 * <p>Lookups and changes cost O(log n). Not safe for use by two threads; a frozen table is, for reading.
 */
public final class CopyOnWriteTable<K extends Comparable<? super K>, R extends CopyOnWriteTable.Row<R>> {
    private TreePMap<K, R> rows = TreePMap.empty();
    private long epoch = 1;

    /** Null if the rows are not counted. */
    private final ToLongFunction<R> size;

    /** The sum of what each row was last counted with. */
    private long heldBytes;

    /** A second size, which is counted in the same way. */
    private final ToLongFunction<R> movableSize;

    private long movableBytes;

    /** Rows that were handed out to be changed since they were last counted. */
    private final List<R> uncounted = new ArrayList<>();

    /** The row that {@link #rows} has under {@link #lastKey}; both may be null. One command often changes one row several times. */
    private R lastWritten;

    private K lastKey;

    /** A table that does not count what its rows hold. */
    public CopyOnWriteTable() {
        this(null);
    }

    /** @param size bytes of heap that a row holds now; takes constant time */
    public CopyOnWriteTable(ToLongFunction<R> size) {
        this(size, row -> 0);
    }

    /** @param movableSize the part of a row's size that could leave the heap; takes constant time */
    public CopyOnWriteTable(ToLongFunction<R> size, ToLongFunction<R> movableSize) {
        this.size = size;
        this.movableSize = movableSize;
    }

    /** A row that knows since which freeze it belongs to the table alone. */
    public abstract static class Row<R extends Row<R>> {
        private long ownedSince;
        private long countedBytes;
        private long countedMovableBytes;
        private boolean isUncounted;

        /** A row with the same content that can be changed without changing this one. */
        protected abstract R copy();
    }

    /** The row to look at, or null. It must not be changed. */
    public R read(K key) {
        return key.equals(lastKey) ? lastWritten : rows.get(key);
    }

    /** The row to change, or null. It may be changed until the table is frozen. */
    public R write(K key) {
        R row = read(key);
        if (row == null) {
            return null;
        }
        if (row(row).ownedSince == epoch) {
            remember(key, row);
            countLater(row);
            return row;
        }
        R own = row.copy();
        row(own).countedBytes = row(row).countedBytes;
        row(own).countedMovableBytes = row(row).countedMovableBytes;
        own(key, own);
        return own;
    }

    /** Adds a new row, which may be changed as one from {@link #write}. */
    public void put(K key, R row) {
        uncount(key);
        own(key, row);
    }

    private void own(K key, R row) {
        row(row).ownedSince = epoch;
        rows = rows.plus(key, row);
        remember(key, row);
        countLater(row);
    }

    private void remember(K key, R row) {
        lastKey = key;
        lastWritten = row;
    }

    private void replaceRows(TreePMap<K, R> others) {
        rows = others;
        remember(null, null);
    }

    public void remove(K key) {
        uncount(key);
        replaceRows(rows.minus(key));
    }

    public void clear() {
        count();
        replaceRows(TreePMap.empty());
        heldBytes = 0;
        movableBytes = 0;
    }

    /** Bytes of heap that all rows hold. Must not be called while a row is being changed. */
    public long heldBytes() {
        count();
        return heldBytes;
    }

    /** The part of {@link #heldBytes} that could leave the heap. */
    public long movableBytes() {
        count();
        return movableBytes;
    }

    private void countLater(R row) {
        if (size != null && !row(row).isUncounted) {
            row(row).isUncounted = true;
            uncounted.add(row);
        }
    }

    private void count() {
        for (int last = uncounted.size() - 1; last >= 0; last--) {
            R row = uncounted.remove(last);
            long bytes = size.applyAsLong(row);
            heldBytes += bytes - row(row).countedBytes;
            row(row).countedBytes = bytes;
            long movable = movableSize.applyAsLong(row);
            movableBytes += movable - row(row).countedMovableBytes;
            row(row).countedMovableBytes = movable;
            row(row).isUncounted = false;
        }
    }

    private void uncount(K key) {
        R row = size == null ? null : rows.get(key);
        if (row != null) {
            count();
            heldBytes -= row(row).countedBytes;
            movableBytes -= row(row).countedMovableBytes;
        }
    }

    public int size() {
        return rows.size();
    }

    /** All rows in order of their keys, to look at. */
    public Collection<R> values() {
        return rows.values();
    }

    /** The table as it is now; later changes do not show in it. */
    public TreePMap<K, R> freeze() {
        count();
        epoch++;
        return rows;
    }

    /**
     * Forgets all changes since the table was frozen so.
     *
     * @param frozenBytes what {@link #heldBytes} said then
     * @param frozenMovableBytes what {@link #movableBytes} said
     */
    public void returnTo(TreePMap<K, R> frozen, long frozenBytes, long frozenMovableBytes) {
        count();
        replaceRows(frozen);
        heldBytes = frozenBytes;
        movableBytes = frozenMovableBytes;
    }

    private static <R extends Row<R>> Row<R> row(R row) {
        return row;
    }
}
