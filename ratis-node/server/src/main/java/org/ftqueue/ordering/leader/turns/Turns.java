package org.ftqueue.ordering.leader.turns;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A queue that gives each key an equal share of the cost, and keeps the order within a key. Not thread-safe.
 *
 * <p>This is weighted fair queueing with an estimated virtual time: the next request is the one that would end first if all keys were
 * served at once. So a cheap request of a key that had nothing waiting goes before the expensive ones of others, and none waits for ever.
 */
final class Turns<T> {
    /** A key keeps its turn for cheap requests until they have cost so much, since the state applies neighbours faster. */
    static final long BURST_COST = 4 << 10;

    private static final class Line<T> implements Comparable<Line<T>> {
        final Object key;
        final long serial;
        final ArrayDeque<T> requests = new ArrayDeque<>(2);

        /** The virtual time at which its first request ends. */
        long end;

        Line(Object key, long serial, long end) {
            this.key = key;
            this.serial = serial;
            this.end = end;
        }

        @Override
        public int compareTo(Line<T> other) {
            return Long.signum(end == other.end ? serial - other.serial : end - other.end);
        }
    }

    private final ToLongFunction<T> cost;
    private final Map<Object, Line<T>> lines = new HashMap<>();

    /** All lines but {@link #current}. */
    private final PriorityQueue<Line<T>> order = new PriorityQueue<>();

    private @Nullable Line<T> current;
    private long burstCost;
    private long virtualTime;
    private long serials;
    private int size;

    /** {@code cost} must return the same positive number for a request each time. */
    Turns(ToLongFunction<T> cost) {
        this.cost = cost;
    }

    void add(Object key, T request) {
        Line<T> line = lines.get(key);
        if (line == null) {
            line = new Line<>(key, serials++, virtualTime + cost.applyAsLong(request));
            lines.put(key, line);
            order.add(line);
        }
        line.requests.add(request);
        size++;
    }

    int size() {
        return size;
    }

    /** Returns whether a request of this key waits. */
    boolean has(Object key) {
        return lines.containsKey(key);
    }

    /** Returns the request whose turn it is; null if there is none. */
    @Nullable
    T peek() {
        Line<T> line = current == null ? order.peek() : current;
        return line == null ? null : line.requests.peek();
    }

    /** Returns the first request of this key; null if there is none. */
    @Nullable
    T firstOf(Object key) {
        Line<T> line = lines.get(key);
        return line == null ? null : line.requests.peek();
    }

    /** Removes the first request of this key out of turn. There must be one. The next request takes its place in the order. */
    void removeFirstOf(Object key) {
        Line<T> line = Objects.requireNonNull(lines.get(key));
        line.requests.remove();
        size--;
        if (line.requests.isEmpty()) {
            lines.remove(key);
            if (!order.remove(line)) {
                current = null;
            }
        }
    }

    /** Removes and returns what {@link #peek} does. */
    @Nullable
    T poll() {
        Line<T> line = current == null ? order.poll() : current;
        if (line == null) {
            return null;
        }
        T request = line.requests.remove();
        size--;
        long spent = cost.applyAsLong(request);
        burstCost = current == null ? spent : burstCost + spent;
        virtualTime += Math.max(0, Math.min(1 + spent / lines.size(), line.end - virtualTime));
        current = null;
        if (line.requests.isEmpty()) {
            lines.remove(line.key);
            return request;
        }
        long next = cost.applyAsLong(line.requests.element());
        line.end += next;
        if (burstCost + next <= BURST_COST) {
            current = line;
        } else {
            order.add(line);
        }
        return request;
    }
}
