package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.ordering.Backlog;
import org.junit.jupiter.api.Test;

/** Tidying and searches move items without a request, and must not use up the reserve of the disk. */
class GrowthWithoutPushesTest {
    private static final int ITEMS = 1_000;

    private final PagedQueue queue = new PagedQueue();

    private void failOnDisk(IntFunction<String> reason) {
        queue.push("", 0, ITEMS);
        List<LeasedItem> items = queue.take(ITEMS);
        queue.spill(Long.MAX_VALUE, 0);
        items.forEach(item -> queue.apply(new QueueCommand.GiveBack(
                item.lease(),
                QueueCommand.GiveBack.How.RELEASE,
                PagedQueue.HOUR_MILLIS,
                reason.apply(PagedQueue.number(item)))));
    }

    private List<Backlog.Load> chores(boolean mayGrow) {
        return queue.machine.backlog().view().tidy(1 << 20, 4 << 10, Long.MAX_VALUE, id -> false, mayGrow);
    }

    @Test
    void equalReasonsStayInTheIndexWhereTheyAreShared() {
        failOnDisk(number -> "x".repeat(900));
        assertThat(queue.machine.heldBytes()).isLessThan(48L * ITEMS);
        assertThat(chores(true)).isEmpty();
    }

    @Test
    void otherReasonsGoToDiskOnlyIfThatMayGrow() {
        failOnDisk(number -> (number + " ").repeat(200));
        assertThat(chores(false)).isEmpty();
        assertThat(chores(true)).isNotEmpty();
    }

    @Test
    void aSearchWaitsWhileItsItemsCannotGoToDisk() {
        queue.push("blocked", 0, ITEMS);
        queue.take(1);
        queue.order(queue.machine.backlog().view().searchLimits(Long.MAX_VALUE, 10_000));
        queue.push("blocked", ITEMS, ITEMS);
        queue.push("other", -1, 1);
        assertThat(queue.hint()).contains("no space for more than 999 items");
        queue.order(queue.machine.backlog().view().searchLimits(Long.MAX_VALUE, Long.MAX_VALUE));
        assertThat(queue.take(1)).map(PagedQueue::number).containsExactly(-1);
    }
}
