package org.ftqueue.statemachine.queue.items;

import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An iterator whose next element can be looked at. It asks its source no earlier than it must. For one thread. */
public final class Lookahead<T> implements Iterator<T> {
    private final Supplier<@Nullable T> source;
    private @Nullable T next;
    private boolean asked;

    /** Takes elements from the source until that returns null. */
    public Lookahead(Supplier<@Nullable T> source) {
        this.source = source;
    }

    public static <T> Lookahead<T> of(Iterator<T> elements) {
        return elements instanceof Lookahead<T> same
                ? same
                : new Lookahead<>(() -> elements.hasNext() ? elements.next() : null);
    }

    /** Merges two sequences that are each in this order. */
    public static <T> Lookahead<T> merge(Comparator<T> order, Iterator<T> one, Iterator<T> other) {
        Lookahead<T> left = of(one);
        Lookahead<T> right = of(other);
        return new Lookahead<>(() -> {
            T first = left.peek();
            T second = right.peek();
            return first != null && (second == null || order.compare(first, second) < 0) ? left.poll() : right.poll();
        });
    }

    /** Returns the next element and keeps it; null at the end. */
    public @Nullable T peek() {
        if (!asked) {
            next = source.get();
            asked = true;
        }
        return next;
    }

    /** Returns the next element; null at the end. */
    public @Nullable T poll() {
        T element = peek();
        asked = element == null;
        return element;
    }

    @Override
    public boolean hasNext() {
        return peek() != null;
    }

    @Override
    public T next() {
        T element = poll();
        if (element == null) {
            throw new NoSuchElementException();
        }
        return element;
    }
}
