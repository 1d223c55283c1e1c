package org.ftqueue.statemachine.queue.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.junit.jupiter.api.Test;

class GroupCapacityTest {
    /** The real limit would take 400 MB of heap. */
    @Test
    void atTheLimitOnGroupsOnlyANewGroupIsRejected() {
        HeapItemStore store = new HeapItemStore();
        Queue queue = new QueueTable(store)
                .create(Label.of("jobs"), QueueOptions.DEFAULT)
                .orElseThrow();
        queue.resetTurns(new Turns(new Fairness(true, 0, Rate.NONE, 0)), Unconverted.NONE);
        for (int group = 0; group < 2; group++) {
            assertThat(GroupCapacity.pushRefusal(queue, Label.of(group), 1, 2)).isNull();
            ItemExtras extras = ItemExtras.NONE.withGroup(Label.of(group));
            queue.pushTracked(StoredItem.of(group, store.add(new byte[1]), 0, 0, extras), true, PushOptions.NONE);
        }

        List<StoredItem> moved = IntStream.of(0, 2, 2, 3)
                .mapToObj(group ->
                        StoredItem.of(0, store.add(new byte[1]), 0, 0, ItemExtras.NONE.withGroup(Label.of(group))))
                .toList();
        assertThat(GroupCapacity.moveRefusal(queue, moved, 4)).isNull();
        assertThat(GroupCapacity.moveRefusal(queue, moved, 3)).isInstanceOf(Result.Rejected.class);
        assertThat(GroupCapacity.pushRefusal(queue, Label.of(0), 1, 2)).isNull();
        assertThat(GroupCapacity.pushRefusal(queue, Label.of(2), 1, 2))
                .isEqualTo(
                        new Result.Rejected(
                                Reason.LIMIT_EXCEEDED,
                                "2 groups of queue 'jobs' have items, and the limit is 2; push again when workers have emptied some"));
    }
}
