package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.leader.paging.Pager;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests for more than the memory for items, from a disk that reads one chunk at a time, and slowly. */
class PagerSlowDiskTest extends PagerRig {
    private static final int LARGE_BYTES = 200_000;

    @ParameterizedTest
    @CsvSource({"2,400", "2,6000", "5,400", "5,1500"})
    void aTransactionOverSeveralQueuesReadsEachItemOnce(int queues, int readMillis) {
        QueueCommand transaction = new QueueCommand.Transaction(popsOfLargeItems(queues));
        ArrayDeque<CompletableFuture<Void>> reads = new ArrayDeque<>();
        chunks.turn = () -> {
            reads.add(new CompletableFuture<>());
            return reads.getLast();
        };

        CompletableFuture<Outcome> outcome = session.send(transaction);
        for (long millis = Pager.TICK_MILLIS; millis < 60_000 && !outcome.isDone(); millis += Pager.TICK_MILLIS) {
            nanos += TimeUnit.MILLISECONDS.toNanos(Pager.TICK_MILLIS);
            if (millis % readMillis == 0 && !reads.isEmpty()) {
                reads.remove().complete(null);
            }
            pager.tick();
            settle();
            if (Backlog.NOT_LOADED.equals(outcome.getNow(null))) {
                session.number--;
                outcome = session.send(transaction);
            }
        }

        assertThat(outcome.getNow(null)).isInstanceOf(Outcome.Applied.class);
        assertThat(chunks.readBytes.get()).isLessThan((queues + 1L) * LARGE_BYTES);
    }

    @Test
    void aReadThatHangsKeepsTheOtherItemsInTheHeapForHalfAMinuteAtMost() {
        QueueCommand transaction = new QueueCommand.Transaction(popsOfLargeItems(4));
        chunks.hanging.add(firstChunk());

        assertThat(session.send(transaction)).isNotDone();
        pass(31);

        assertThat(movableBytes()).isLessThan(MEMORY_BYTES);
    }

    @Test
    void theSlowReadsOfLaterRequestsKeepNothing() {
        List<QueueCommand> pops = popsOfLargeItems(4);
        chunks.hanging.add(firstChunk());
        assertThat(session.send(new QueueCommand.Transaction(pops.subList(0, 3))))
                .isNotDone();
        pass(2);
        chunks.turn = CompletableFuture::new;
        assertThat(new Session().send(pops.get(3))).isNotDone();
        pass(1);

        chunks.hang.complete(null);
        pass(1);

        assertThat(movableBytes()).as("only the item that has just come").isLessThan(2L * LARGE_BYTES);
    }

    private List<QueueCommand> popsOfLargeItems(int queues) {
        pager = pager(MEMORY_BYTES / 2, 1L << 30);
        List<QueueCommand> pops = new ArrayList<>();
        for (int id = 3; id < 3 + queues; id++) {
            session.reply(Rig.create("q" + id));
            session.reply(new QueueCommand.Push(QueueRef.of(id), items(0, 1, LARGE_BYTES)));
            pops.add(new QueueCommand.Pop(QueueRef.of(id), 1, false));
        }
        pass(10);
        return pops;
    }
}
