package org.ftqueue.statemachine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.ftqueue.Tier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.pcollections.TreePMap;

class CopyOnWriteTableTest {
    private static final class Counter extends CopyOnWriteTable.Row<Counter> {
        long value;

        Counter(long value) {
            this.value = value;
        }

        @Override
        protected Counter copy() {
            return new Counter(value);
        }
    }

    static long[] seeds() {
        return Tier.seeds(3);
    }

    /** With three keys, a row is often changed right after it was removed, replaced, frozen or rolled back. */
    @ParameterizedTest
    @MethodSource("seeds")
    void behavesLikeAMapThatIsCopiedAtEachFreeze(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        CopyOnWriteTable<Integer, Counter> table = new CopyOnWriteTable<>(row -> row.value);
        Map<Integer, Long> model = new HashMap<>();
        TreePMap<Integer, Counter> frozen = table.freeze();
        Map<Integer, Long> frozenModel = Map.of();
        for (int step = 0; step < 2_000; step++) {
            int key = random.nextInt(3);
            switch (random.nextInt(12)) {
                case 0, 1 -> {
                    table.put(key, new Counter(step));
                    model.put(key, (long) step);
                }
                case 2 -> {
                    table.remove(key);
                    model.remove(key);
                }
                case 3 -> {
                    frozen = table.freeze();
                    frozenModel = Map.copyOf(model);
                }
                case 4 -> {
                    table.returnTo(frozen, sum(frozenModel), 0);
                    model = new HashMap<>(frozenModel);
                }
                case 5 -> {
                    table.clear();
                    model.clear();
                }
                default -> {
                    Counter row = table.write(key);
                    assertThat(row != null).isEqualTo(model.containsKey(key));
                    if (row != null) {
                        row.value++;
                        model.merge(key, 1L, Long::sum);
                    }
                }
            }
            model.forEach((known, value) -> assertThat(table.read(known).value).isEqualTo(value));
            for (Map.Entry<Integer, Long> row : frozenModel.entrySet()) {
                assertThat(frozen.get(row.getKey()).value).isEqualTo(row.getValue());
            }
            assertThat(table.size()).isEqualTo(model.size());
            assertThat(table.heldBytes()).isEqualTo(sum(model));
        }
    }

    private static long sum(Map<Integer, Long> rows) {
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }
}
