package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.paging.VisitedQueues;
import org.junit.jupiter.api.Test;

/** No task of the pager visits all queues, and it still finds the work in each of them. */
@Slow
class PagerManyQueuesTest extends PagerRig {
    /** A tick sees one window each for evictions, spills and tidying. */
    private static final int MOST_VISITS = 3 * Backlog.WINDOW_QUEUES + 256;

    private static final long DAY_MILLIS = 1_800_000_000_000L;

    private final VisitedQueues visits = new VisitedQueues(replica.backlog());
    private int mostVisits;

    @Override
    void run(Runnable task) {
        task.run();
        mostVisits = Math.max(mostVisits, visits.takeCount());
    }

    /** Applies a command for each id of the range, without the pager. */
    private void forEach(int firstId, int lastId, IntFunction<QueueCommand> command) {
        for (int first = firstId; first <= lastId; first += 1_000) {
            List<Envelope> entry = IntStream.rangeClosed(first, Math.min(lastId, first + 999))
                    .mapToObj(id -> session.request(command.apply(id)))
                    .toList();
            assertThat(Rig.deliver(replica, new OrderedEntry(++index, nanos, DAY_MILLIS, entry, 0)))
                    .allMatch(Outcome.Applied.class::isInstance);
        }
    }

    private void create(int queues) {
        session.reply(new QueueCommand.SetLimits(new QueueLimits(queues, 1 << 30, 1 << 30)));
        forEach(3, queues, id -> Rig.create("q" + id));
        pager = pager(visits, MEMORY_BYTES, 1L << 30);
    }

    @Test
    void withAHundredThousandQueuesEachTaskVisitsAFewThousand() {
        create(100_000);
        forEach(99_001, 100_000, id -> new QueueCommand.Push(QueueRef.of(id), items(id, 2, 1_000)));
        assertThat(movableBytes()).isGreaterThan(8L * MEMORY_BYTES);

        pass(1);
        assertThat(movableBytes()).as("the last queues are spilled").isLessThanOrEqualTo(MEMORY_BYTES);
        assertThat(pager.canSpill()).as("empty windows are no failure").isTrue();
        for (int id = 99_001; id <= 100_000; id += 37) {
            assertThat(pop(QueueRef.of(id), 2)).isEqualTo(range(id, 2));
        }
        pass(6);
        assertThat(mostVisits).isBetween(Backlog.WINDOW_QUEUES, MOST_VISITS);

        visits.view().figures();
        assertThat(visits.takeCount()).as("a pass over all is noticed").isEqualTo(100_000);
    }

    @Test
    void aBusyLargeQueueIsInEveryWindow() {
        create(10_000);
        forEach(5_000, 5_000, id -> new QueueCommand.Push(QueueRef.of(id), items(0, 100, 1_000)));
        int id = Backlog.FIRST_WINDOW;
        do {
            Backlog.Window window = replica.backlog().view().window(id);
            assertThat(window.view().spills(1, 1 << 20, 1 << 20, queue -> 0, queue -> false))
                    .hasSize(1);
            id = window.nextId();
        } while (id != Backlog.FIRST_WINDOW);
    }

    @Test
    void theDoneItemsOfManyQueuesAreCountedWindowByWindow() {
        int queues = 4 * Backlog.WINDOW_QUEUES;
        create(queues);
        forEach(1, queues, id -> QueueCommand.Configure.keepDone(QueueRef.of(id), HOUR_MILLIS));
        for (QueueRef queue : List.of(JOBS, QueueRef.of(queues))) {
            session.reply(new QueueCommand.Push(queue, items(0, 1, 1_000), PushOptions.NONE));
            byte[] taken = session.reply(new QueueCommand.Take(List.of(queue), 1, HOUR_MILLIS));
            session.reply(new QueueCommand.Acknowledge(
                    QueueReplies.decodeLeasedItems(taken).get(0).lease()));
        }
        pass(1);
        assertThat(mostVisits).isLessThanOrEqualTo(MOST_VISITS);

        Backlog.History history = replica.backlog().view().history(null);
        while (!history.isComplete()) {
            history = replica.backlog().view().history(history);
        }
        assertThat(history.shrinkHeap(0)).as("of the first and the last window").hasSize(2);
    }
}
