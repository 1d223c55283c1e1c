package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.state.Departure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each item that leaves a queue is counted once and with its cause, wherever it was stored. */
class DeparturesTest {
    private static final int ITEMS = 5;
    private static final List<ItemId> IDS = IntStream.range(0, ITEMS)
            .mapToObj(number -> new ItemId(1, number, 0))
            .toList();

    @ParameterizedTest
    @EnumSource
    void everyCauseCountsItemsInTheHeapAndOnDisk(Departure cause) {
        for (PushOptions form : List.of(
                PushOptions.NONE, PushOptions.NONE.inGroup(Label.of("g")), PushOptions.NONE.expiringAfter(1_000))) {
            for (boolean onDisk : cause == Departure.LOST ? List.of(true) : List.of(false, true)) {
                PagedQueue queue = new PagedQueue();
                queue.apply(new QueueCommand.Push(JOBS, Collections.nCopies(ITEMS, new byte[1_000]), form));
                if (onDisk) {
                    queue.spill(Long.MAX_VALUE, 0);
                    assertThat(queue.chunks.stored).isNotEmpty();
                }

                removal(cause).accept(queue);

                assertThat(departed(queue)).as("%s, on disk: %s", form, onDisk).isEqualTo(Map.of(cause, (long) ITEMS));
            }
        }
    }

    @Test
    void aTransactionThatIsUndoneCountsNothing() {
        PagedQueue queue = new PagedQueue();
        queue.push("", 0, 1);
        QueueCommand pop = new QueueCommand.Pop(JOBS, 1, false);

        assertThat(queue.ask(new QueueCommand.Transaction(List.of(pop, pop)))).isInstanceOf(Outcome.Rejected.class);

        assertThat(departed(queue)).isEmpty();
    }

    private static Consumer<PagedQueue> removal(Departure cause) {
        return switch (cause) {
            case ACKNOWLEDGED -> queue -> settleAll(queue, QueueCommand.Acknowledge::new);
            case POPPED ->
                queue -> {
                    queue.apply(new QueueCommand.Take(List.of(JOBS), 1, 0));
                    for (int i = 1; i < ITEMS; i++) {
                        queue.apply(new QueueCommand.Pop(JOBS, 1, false));
                    }
                };
            case MOVED ->
                queue -> {
                    queue.apply(Rig.create("other"));
                    queue.apply(new QueueCommand.Move(JOBS, QueueRef.of(2), ITEMS));
                };
            case DEAD_LETTERED -> queue -> settleAll(queue, QueueCommand.Reject::new);
            case RETRIED ->
                queue -> {
                    settleAll(queue, QueueCommand.Reject::new);
                    queue.machine.countAnew();
                    queue.apply(new QueueCommand.RetryItems(JOBS, IDS));
                };
            case DELETED -> queue -> queue.apply(new QueueCommand.DeleteItems(JOBS, IDS));
            case CANCELLED -> queue -> queue.apply(new Cancel(JOBS, IDS));
            case EXPIRED -> DeparturesTest::expire;
            case LOST ->
                queue -> {
                    queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
                    assertThat(queue.hint()).contains("stalled");
                    queue.apply(new QueueCommand.SkipLost(JOBS));
                };
            case PURGED -> queue -> queue.apply(new QueueCommand.Purge(JOBS));
            case DESTROYED -> queue -> queue.apply(new QueueCommand.Destroy(JOBS, false));
        };
    }

    private static void settleAll(PagedQueue queue, Function<Lease, QueueCommand> settlement) {
        queue.set(JOBS, "skipDead", true);
        for (int i = 0; i < ITEMS; i++) {
            queue.apply(settlement.apply(queue.take(1).get(0).lease()));
        }
    }

    /** The retention period ends the items that have no time to live. */
    private static void expire(PagedQueue queue) {
        queue.apply(new QueueCommand.Configure(
                JOBS,
                Optional.empty(),
                Optional.of(true),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalLong.empty(),
                Fairness.Change.NONE,
                QueueOptions.Change.NONE,
                Optional.empty()));
        queue.apply(new SqsCommands.SqsSetQueue(
                Label.of("jobs"),
                "",
                false,
                Map.of("MessageRetentionPeriod", "60"),
                Optional.empty(),
                Map.of(),
                List.of()));
        queue.runUntilQuiet();
        queue.nowNanos += TimeUnit.MINUTES.toNanos(2);
        queue.runUntilQuiet();
    }

    private static Map<Departure, Long> departed(PagedQueue queue) {
        return Stream.of(Departure.values())
                .filter(cause -> queue.machine.departed(cause) > 0)
                .collect(Collectors.toMap(cause -> cause, queue.machine::departed));
    }
}
