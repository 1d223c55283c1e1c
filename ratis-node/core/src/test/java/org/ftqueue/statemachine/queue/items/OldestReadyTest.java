package org.ftqueue.statemachine.queue.items;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.ftqueue.Tier;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the items in the heap and in the index with a tree map. */
class OldestReadyTest {
    private static final ColdBody BODY = new ColdBody(new ChunkName(1, 1, 1), 0, 1, 0, 0);

    private record Tracked(StoredItem item, Standing standing) {}

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(3, 100)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothKnowTheOldestReadyItemAfterEveryChange(long seed) {
        Random random = new Random(seed);
        long numbers = 1L << (10 + Math.floorMod(seed, 3) * 26);
        TreeMap<Long, Tracked> model = new TreeMap<>();
        HeapItems heap = new HeapItems();
        ItemIndex index = ItemIndex.NONE;
        for (int step = 0; step < 1_500; step++) {
            long number = random.nextLong(numbers);
            Standing standing = Standing.values()[random.nextInt(3)];
            Map.Entry<Long, Tracked> next = model.ceilingEntry(number);
            if (next != null && (next.getKey() == number || random.nextInt(10) < (step < 700 ? 1 : 9))) {
                Tracked gone = model.remove(next.getKey());
                assertThat(heap.get(next.getKey())).isSameAs(gone.item());
                heap.remove(gone.item(), gone.standing());
                index = index.minus(gone.item(), gone.standing());
            } else {
                assertThat(heap.get(number)).isNull();
                ItemExtras extras =
                        random.nextBoolean() ? ItemExtras.NONE : ItemExtras.NONE.withTtl(1L + random.nextInt(9_999));
                // Times tend to fall, so that the oldest item changes often.
                StoredItem item = StoredItem.of(number, BODY, 2_000L - step + random.nextInt(50), 0, extras);
                model.put(number, new Tracked(item, standing));
                heap.add(item, standing);
                index = index.plus(item, standing);
            }
            long oldest = model.values().stream()
                    .filter(each -> each.standing() != Standing.UNREADY)
                    .mapToLong(each -> each.item().readyAtNanos())
                    .min()
                    .orElse(Deadline.NEVER);
            assertThat(new long[] {heap.readySinceNanos(), index.readySinceNanos(), index.readySinceNanos()})
                    .containsOnly(oldest);
            assertThat(heap.size()).isEqualTo(model.size());
            assertThat(heap.from(standing, number))
                    .toIterable()
                    .isEqualTo(model.tailMap(number).values().stream()
                            .filter(each -> each.standing() == standing)
                            .map(Tracked::item)
                            .toList());
        }
    }
}
