package org.ftqueue.shell.recording;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps the first and the last items of a sequence within a total size, and counts the others. The first get a quarter. For one thread. */
public final class FirstAndLast<T> {
    private record Sized<T>(T item, long size, long count) {}

    private final long maxSize;
    private final List<T> first = new ArrayList<>();
    private final Deque<Sized<T>> last = new ArrayDeque<>();
    private boolean firstIsFull;
    private long size;
    private long omitted;
    private @Nullable T firstOmitted;

    /** Creates an empty sequence. The size has the unit that {@link #add} is given. */
    public FirstAndLast(long maxSize) {
        this.maxSize = maxSize;
    }

    /**
     * Appends an item.
     *
     * @param count what it adds to {@link #omitted} if it is left out; more than 1 for an item that marks a gap
     */
    public void add(T item, long itemSize, long count) {
        size += itemSize;
        firstIsFull |= size > maxSize / 4;
        if (!firstIsFull) {
            first.add(item);
            return;
        }
        last.add(new Sized<>(item, itemSize, count));
        while (size > maxSize) {
            Sized<T> oldest = last.remove();
            size -= oldest.size();
            omitted += oldest.count();
            firstOmitted = firstOmitted == null ? oldest.item() : firstOmitted;
        }
    }

    /** Returns how many items were left out. */
    public long omitted() {
        return omitted;
    }

    /** Returns the kept items. */
    public List<T> items() {
        return items(gap -> List.of());
    }

    /** Returns the kept items. If any were left out, {@code marker} gets the first of those, and returns what stands in their place. */
    public List<T> items(Function<T, List<T>> marker) {
        List<T> all = new ArrayList<>(first);
        if (firstOmitted != null) {
            all.addAll(marker.apply(firstOmitted));
        }
        last.forEach(kept -> all.add(kept.item()));
        return all;
    }
}
