package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches behind blocked groups. */
@Slow
class PagerSearchTest extends PagerRig {
    @Test
    void aTransactionGetsLargeItemsWithoutAGroupFromTwoQueuesWithGroups() {
        PushOptions blocked = PushOptions.NONE.inGroup(Label.of("blocked")).delayedBy(HOUR_MILLIS);
        List<QueueCommand> steps = new ArrayList<>();
        for (var queue : List.of(JOBS, OTHER)) {
            session.reply(new QueueCommand.Push(queue, items(0, 1, 4), blocked));
            session.reply(new QueueCommand.Push(queue, items(1, 1, 300_000), PushOptions.NONE.delayedBy(1_000)));
            steps.add(new QueueCommand.Pop(queue, 1, false));
        }
        pass(10);

        byte[] reply = session.reply(new QueueCommand.Transaction(steps));

        assertThat(QueueReplies.decodeReplies(reply)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {MEMORY_BYTES, 0})
    void aSearchLimitEndsAlsoInAClusterThatNeverHadAChunk(int memoryOfNextLeader) {
        PushOptions blocked = PushOptions.NONE.inGroup(Label.of("blocked"));
        spareDiskBytes = 0;
        session.reply(new QueueCommand.Push(JOBS, items(0, 1, 4), blocked.delayedBy(HOUR_MILLIS)));
        session.reply(new QueueCommand.Push(JOBS, items(1, 10, MEMORY_BYTES / 8), blocked));
        session.reply(new QueueCommand.Purge(JOBS));
        spareDiskBytes = Long.MAX_VALUE;
        pager = pager(memoryOfNextLeader, 1L << 30);
        pass(10);

        session.reply(new QueueCommand.Push(JOBS, items(0, 1, 4), blocked.delayedBy(HOUR_MILLIS)));
        session.reply(new QueueCommand.Push(JOBS, items(1, 20, 4), blocked));
        session.reply(new QueueCommand.Push(JOBS, items(21, 1, 4)));
        pass(60);

        assertThat(pop(JOBS, 1)).containsExactly(21);
        assertThat(chunks.stored).isEmpty();
    }

    @Test
    void aSearchKeepsLittleAndATransactionGetsWhatItHasPassed() {
        for (int first = 0; first < 3_000; first++) {
            PushOptions group = PushOptions.NONE.inGroup(Label.of("g" + first % 50));
            session.reply(new QueueCommand.Push(JOBS, items(first, 1, 1_000), group));
        }
        session.reply(new QueueCommand.Push(JOBS, items(3_000, 1, 1_000)));
        pass(10);
        List<LeasedItem> held =
                QueueReplies.decodeLeasedItems(session.reply(new QueueCommand.Take(List.of(JOBS), 50, HOUR_MILLIS)));
        nanos += TimeUnit.SECONDS.toNanos(1);

        assertThat(pop(JOBS, 1)).containsExactly(3_000);
        assertThat(mostMovableBytes).isLessThan(2 * MEMORY_BYTES);

        List<QueueCommand> steps = new ArrayList<>();
        held.forEach(item -> steps.add(new QueueCommand.Release(item.lease(), 0)));
        steps.addAll(Collections.nCopies(600, new QueueCommand.Pop(JOBS, 1, false)));
        session.reply(new QueueCommand.Transaction(steps));
        assertThat(pop(JOBS, 1)).containsExactly(600);
    }
}
