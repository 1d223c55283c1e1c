package org.ftqueue.statemachine.queue.items;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares packed rows with a tree map. */
class PackedRowsTest {
    private static final Comparator<Row> BY_TIME =
            Comparator.comparingLong((Row row) -> row.numbers()[0]).thenComparingLong(Row::key);

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(6, 200)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rowsGrowAndShrinkAndOldOnesStayAsTheyWere(long seed) {
        Random random = new Random(seed);
        long keys = 1L << (10 + seed % 3 * 20);
        TreeMap<Long, Row> model = new TreeMap<>();
        PackedRows rows = PackedRows.empty();
        for (int round = 0; round < 16; round++) {
            PackedRows before = rows;
            TreeMap<Long, Row> modelBefore = new TreeMap<>(model);
            for (int step = 0; step < 200; step++) {
                long key = random.nextLong(keys);
                Long next = model.ceilingKey(key);
                assertThat(rows.ceiling(key)).isEqualTo(next == null ? Long.MAX_VALUE : next);
                if (next != null && (next == key || random.nextInt(10) < (round < 8 ? 1 : 9))) {
                    assertThat(rows.tagsOf(next)).isEqualTo(model.get(next).tags());
                    assertSame(rows.get(next), model.remove(next));
                    rows = rows.minus(next);
                } else {
                    assertThat(rows.get(key)).isNull();
                    model.put(key, row(key, random));
                    rows = rows.plus(model.get(key));
                }
            }
            compare(rows, model, random.nextLong(keys));
            compare(before, modelBefore, random.nextLong(keys));
        }
        for (long key : model.keySet()) {
            rows = rows.minus(key);
        }
        assertThat(rows.heldBytes()).isZero();
    }

    private static Row row(long key, Random random) {
        long[] numbers = {random.nextInt(300), random.nextLong(), random.nextInt(9) == 0 ? -1 : Row.UNUSED};
        byte[] text = new byte[random.nextInt(random.nextInt(20) == 0 ? 2_000 : 6)];
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) random.nextInt(2);
        }
        return new Row(key, 1 << random.nextInt(7), numbers, new byte[][] {text});
    }

    private static void compare(PackedRows rows, NavigableMap<Long, Row> model, long key) {
        assertThat(rows.size).isEqualTo(model.size());
        assertSame(RowSearch.tagged(rows, 127, 0), model.values().stream());
        assertSame(
                RowSearch.tagged(rows, 64, key),
                model.tailMap(key).values().stream().filter(row -> row.tags() == 64));
        for (int timer : List.of(0, 1, 2)) {
            List<Row> due = model.values().stream()
                    .filter(row -> row.tags() == 1 << timer)
                    .sorted(BY_TIME)
                    .toList();
            assertThat(rows.earliest(timer))
                    .isEqualTo(due.isEmpty() ? Deadline.NEVER : due.get(0).numbers()[0]);
            due.stream().findFirst().ifPresent(first -> assertSame(rows.earliestRow(timer), first));
            assertSame(
                    RowSearch.byTime(rows, timer, 200, key),
                    due.stream().filter(row -> row.numbers()[0] <= 200 && row.key() < key));
        }
    }

    private static void assertSame(Iterator<Row> actual, Stream<Row> expected) {
        expected.forEachOrdered(row -> assertSame(actual.next(), row));
        assertThat(actual).isExhausted();
    }

    private static void assertSame(Row actual, Row expected) {
        assertThat(text(actual)).isEqualTo(text(expected.filledFrom(actual)));
    }

    private static String text(Row row) {
        return row.key() + " " + row.tags() + Arrays.toString(row.numbers()) + Arrays.deepHashCode(row.texts());
    }
}
