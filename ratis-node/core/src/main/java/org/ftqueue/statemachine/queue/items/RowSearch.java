package org.ftqueue.statemachine.queue.items;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds rows of {@link PackedRows}, without entering the nodes that cannot have one. For one thread. */
final class RowSearch {
    private final Deque<PackedRows> nodes = new ArrayDeque<>();
    private final Predicate<PackedRows> enters;
    private final BiPredicate<RowReader, Row> matches;
    private RowReader reader = new RowReader(Row.NO_TEXT, 0);
    private Row base = Row.of(0);

    private RowSearch(PackedRows rows, Predicate<PackedRows> enters, BiPredicate<RowReader, Row> matches) {
        this.enters = enters;
        this.matches = matches;
        nodes.push(rows);
    }

    /** Returns rows in the order of their keys; {@code matches} gets each row with its base. */
    static Lookahead<Row> byKey(PackedRows rows, Predicate<PackedRows> enters, BiPredicate<RowReader, Row> matches) {
        return new Lookahead<>(new RowSearch(rows, enters, matches)::next);
    }

    /** Returns the rows from a key on that have one of these tags. */
    static Lookahead<Row> tagged(PackedRows rows, int tags, long from) {
        return byKey(
                rows,
                node -> node.last >= from && (node.tags & tags) != 0,
                (row, base) -> (row.tags() & tags) != 0 && row.key(base.key()) >= from);
    }

    private @Nullable Row next() {
        do {
            while (reader.next()) {
                if (matches.test(reader, base)) {
                    return reader.row(base);
                }
            }
        } while (nextLeaf());
        return null;
    }

    private boolean nextLeaf() {
        while (!nodes.isEmpty()) {
            PackedRows node = nodes.pop();
            if (node instanceof PackedRows.Fork fork && enters.test(fork)) {
                nodes.push(fork.high);
                nodes.push(fork.low);
            } else if (node instanceof PackedRows.Leaf leaf && enters.test(leaf)) {
                reader = leaf.reader();
                base = leaf.base();
                return true;
            }
        }
        return false;
    }

    /** Returns the rows of a timer by time and then by key, up to a time and below a key. */
    static Lookahead<Row> byTime(PackedRows rows, int timer, long until, long below) {
        PriorityQueue<PackedRows> nodes =
                new PriorityQueue<>(Comparator.comparingLong((PackedRows node) -> node.earliest(timer))
                        .thenComparingLong(node -> node.first));
        PriorityQueue<Row> found = new PriorityQueue<>(
                Comparator.comparingLong((Row row) -> row.numbers()[0]).thenComparingLong(Row::key));
        nodes.add(rows);
        return new Lookahead<>(() -> {
            while (!nodes.isEmpty() && mayPrecede(nodes.element(), timer, found.peek(), until)) {
                PackedRows node = nodes.remove();
                if (node.first < below && node instanceof PackedRows.Fork fork) {
                    nodes.add(fork.low);
                    nodes.add(fork.high);
                } else {
                    byKey(
                                    node,
                                    leaf -> leaf.first < below,
                                    (row, base) -> (row.tags() & (1 << timer)) != 0
                                            && row.number(base, 0) <= until
                                            && row.key(base.key()) < below)
                            .forEachRemaining(found::add);
                }
            }
            return found.poll();
        });
    }

    private static boolean mayPrecede(PackedRows node, int timer, @Nullable Row row, long until) {
        long time = node.earliest(timer);
        return row == null
                ? time <= until
                : time < row.numbers()[0] || (time == row.numbers()[0] && node.first < row.key());
    }
}
