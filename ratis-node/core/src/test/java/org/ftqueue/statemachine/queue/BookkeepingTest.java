package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Timer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Timers and wake-ups follow from the queues, whichever command changed them. */
class BookkeepingTest {
    private final PagedQueue queue = new PagedQueue();

    @Test
    void deletingTheItemAtWhichAQueueIsStalledWakesItsConsumers() {
        queue.apply(push(PushOptions.NONE.expiringAfter(PagedQueue.HOUR_MILLIS)));
        queue.spill(Long.MAX_VALUE, 0);
        queue.push("", 1, 1);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        assertThat(queue.hint()).contains("stalled");
        queue.wakeUps = 0;

        queue.apply(new QueueCommand.DeleteItems(JOBS, List.of(new ItemId(1, 0, 0))));

        assertThat(queue.woken()).isOne();
        assertThat(queue.wakeUps).isPositive();
    }

    @Test
    void anItemCanBecomeReadyAndExpireInOneEntry() {
        queue.apply(push(PushOptions.NONE.delayedBy(1_000).expiringAfter(1_000)));

        queue.machine.timePasses(TimeUnit.SECONDS.toNanos(3));

        assertThat(queue.machine.departed(Departure.DEAD_LETTERED)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void eachTimerAloneAsksForTimeUntilItsQueueIsDestroyed(Timer timer) {
        queue.machine.entryBegins(0, 0, 1);
        assertThat(queue.machine.needsTime()).isFalse();

        starting(timer).forEach(queue::apply);
        assertThat(queue.machine.needsTime()).isTrue();
        queue.restart();
        assertThat(queue.machine.needsTime()).isTrue();

        queue.apply(new QueueCommand.Destroy(JOBS, false));
        assertThat(queue.machine.heldBytes()).isZero();
        assertThat(queue.machine.needsTime()).isFalse();
    }

    private static List<QueueCommand> starting(Timer timer) {
        return switch (timer) {
            case UNREADY -> List.of(push(PushOptions.NONE), PagedQueue.taking(1));
            case DELAY -> List.of(push(PushOptions.NONE.delayedBy(1_000)));
            case TIME_OF_DAY -> List.of(push(PushOptions.NONE.at(Instant.ofEpochSecond(1))));
            case EXPIRY -> List.of(push(PushOptions.NONE.expiringAfter(1_000)));
            case KEY -> List.of(push(PushOptions.NONE.onceFor(Label.of("k"), 1_000)));
            case PACE ->
                List.of(
                        QueueCommand.Configure.pace(JOBS, new Rate(1, 60_000), 0),
                        push(PushOptions.NONE),
                        new QueueCommand.Pop(JOBS, 1, false));
            case GROUP_PACE ->
                List.of(
                        QueueCommand.Configure.fairness(
                                JOBS, Fairness.Change.NONE.withFair(true).withGroupRate(new Rate(1, 60_000))),
                        push(PushOptions.NONE),
                        new QueueCommand.Pop(JOBS, 1, false));
            case DONE ->
                List.of(
                        QueueCommand.Configure.keepDone(JOBS, 1_000),
                        push(PushOptions.NONE),
                        PagedQueue.taking(1),
                        new QueueCommand.Acknowledge(new Lease(1, 0, 1)));
            case SQS ->
                List.of(new SqsCommands.SqsSetQueue(
                        Label.of("jobs"),
                        "",
                        false,
                        Map.of("MessageRetentionPeriod", "60"),
                        Optional.empty(),
                        Map.of(),
                        List.of()));
        };
    }

    private static QueueCommand push(PushOptions options) {
        return new QueueCommand.Push(JOBS, List.of(new byte[1_000]), options);
    }
}
