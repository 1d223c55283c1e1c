package org.ftqueue.statemachine.queue.items;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.junit.jupiter.api.Test;

class MovedIdsTest {
    @Test
    void eachIdIsFoundAmongThousandsOfRunsOfSeveralQueues() {
        Random random = new Random(1);
        List<ItemId> all = IntStream.range(0, 15_000)
                .mapToObj(number -> new ItemId(1 + number % 3, number / 3, 0))
                .toList();
        Set<ItemId> present = all.stream().filter(id -> random.nextInt(3) == 0).collect(Collectors.toSet());
        Body body = new HeapItemStore().add(new byte[1]);

        MovedIds ids = MovedIds.of(present.stream()
                .map(id -> new ItemPack.Entry(
                        StoredItem.of(0, body, 0, 0, ItemExtras.NONE.moved(id, false)), new PushTimes.Time(0, 0), 0))
                .toList());

        assertThat(all).allMatch(id -> ids.has(id) == present.contains(id));
    }
}
