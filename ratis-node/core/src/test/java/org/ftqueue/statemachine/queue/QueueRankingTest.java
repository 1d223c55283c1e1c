package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;
import org.ftqueue.report.RecentOutcomes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueRankingTest {
    private static final int QUEUES = 50;

    private final QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
    private long index;
    private long stampNanos;

    @BeforeEach
    void create() {
        machine.setLevel(Level.NEWEST);
        for (int i = 1; i <= QUEUES; i++) {
            apply(new QueueCommand.Create(Label.of("q" + i)));
        }
    }

    private void apply(QueueCommand command) {
        machine.timePasses(stampNanos);
        assertThat(machine.apply(new Position(++index, 0), stampNanos, QueueOps.encode(command)))
                .isInstanceOf(Outcome.Applied.class);
    }

    private void push(int queueId, int count) {
        apply(new Push(QueueRef.of(queueId), Collections.nCopies(count, Item.of(1))));
    }

    private QueueOverview overview(int most) {
        machine.timePasses(stampNanos);
        return machine.overview(most).get();
    }

    private static int[] ids(QueueOverview overview) {
        return overview.queues().stream()
                .mapToInt(queue -> queue.details().summary().id())
                .toArray();
    }

    @Test
    void theLargestAndTheOldestAreToldApartAndTheOthersTogether() {
        push(33, 1);
        stampNanos += Duration.ofMinutes(1).toNanos();
        push(44, 1);
        stampNanos += Duration.ofMinutes(1).toNanos();
        for (int id = 1; id <= 9; id++) {
            push(id, 10 * id);
        }
        stampNanos += Duration.ofMinutes(1).toNanos();

        QueueOverview overview = overview(4);
        assertThat(ids(overview)).containsExactly(8, 9, 33, 44);
        assertThat(overview.queues().get(2).details().oldestReadyMillis())
                .isEqualTo(Duration.ofMinutes(3).toMillis());
        assertThat(overview.others()).isEqualTo(new Others(QUEUES - 4, 280, 0, 0, 0, 60_000, 0, RecentOutcomes.NONE));
        assertThat(overview.pushed()).isEqualTo(452);
    }

    @Test
    void fewQueuesAreAllToldApart() {
        assertThat(ids(overview(QUEUES))).hasSize(QUEUES);
        assertThat(overview(QUEUES).others()).isEqualTo(new Others(0, 0, 0, 0, 0, 0, 0, RecentOutcomes.NONE));
    }

    /** They wait for a person. Queues that are stuck must not vanish behind them. */
    @Test
    void deadLettersAreNotTheOldest() {
        QueueRef jobs = QueueRef.of(1);
        apply(new QueueCommand.SetOptions(jobs, new QueueOptions(1, Optional.empty())));
        push(1, 1);
        apply(new QueueCommand.Take(List.of(jobs), 1, 1));
        stampNanos += Duration.ofMinutes(1).toNanos();
        push(9, 1);
        stampNanos += Duration.ofMinutes(1).toNanos();
        push(2, 5);
        stampNanos += Duration.ofMinutes(1).toNanos();
        assertThat(ids(overview(2))).containsExactly(2, 9);
        assertThat(overview(0).others().oldestReadyMillis()).isEqualTo(120_000);
        assertThat(overview(0).others().dead()).isEqualTo(1);
    }

    /** Each series that comes and goes costs who keeps them. */
    @Test
    void amongEqualQueuesTheSameAreChosen() {
        int[] chosen = ids(overview(10));
        apply(new QueueCommand.Create(Label.of("new")));
        assertThat(ids(overview(10))).isEqualTo(chosen);
    }

    /** Workers that fail at the first item, again and again, hide nothing. */
    @Test
    void anItemThatComesBackIsNotTheOldestForThat() {
        apply(new Push(QueueRef.of(1), List.of(Item.of(1)), PushOptions.NONE.delayedBy(60_000)));
        push(1, 1);
        stampNanos += Duration.ofMinutes(1).toNanos();
        assertThat(overview(QUEUES).queues().get(0).details().oldestReadyMillis())
                .isEqualTo(60_000);
        assertThat(Arrays.stream(ids(overview(2)))).contains(1);
    }

    /** Items that were there before the cluster knew ages would be 0 ms old for ever. */
    @Test
    void itemsOfTheFirstLevelHaveAnAgeFromTheUpgradeOn() {
        machine.setLevel(Level.FIRST);
        push(1, 1);
        stampNanos += Duration.ofMinutes(1).toNanos();
        assertThat(overview(QUEUES).queues().get(0).details().oldestReadyMillis())
                .isZero();
        machine.setLevel(Level.NEWEST);
        stampNanos += Duration.ofMinutes(1).toNanos();
        assertThat(overview(QUEUES).queues().get(0).details().oldestReadyMillis())
                .isEqualTo(60_000);
    }

    private void setDeadLetters(int queueId, String label) {
        apply(new QueueCommand.SetOptions(QueueRef.of(queueId), new QueueOptions(1, Optional.of(Label.of(label)))));
    }

    @Test
    void aSharedDeadLetterQueueOfAnyNameIsKnownAndCountsByOrigin() {
        setDeadLetters(1, "q3");
        setDeadLetters(2, "q3");
        push(1, 1);
        apply(new QueueCommand.Take(List.of(QueueRef.of(1)), 1, 1));
        stampNanos += Duration.ofMinutes(1).toNanos();
        assertThat(overview(QUEUES).queues())
                .map(queue -> queue.details().dead())
                .startsWith(1L, 0L, 0L);
        assertThat(overview(QUEUES).queues())
                .map(QueueOverview.Ranked::forDeadLetters)
                .startsWith(false, false, true, false);
        stampNanos += Duration.ofHours(2).toNanos();
        assertThat(overview(0).others().oldestReadyMillis()).isZero();

        setDeadLetters(3, "q4");
        assertThat(overview(0).others().oldestReadyMillis())
                .as("a stage of retries")
                .isEqualTo(7_200_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAgeDoesNotFallWhenAnEarlierItemReturns(boolean onDisk) {
        PagedQueue queue = new PagedQueue();
        queue.apply(new Push(
                PagedQueue.JOBS, Collections.nCopies(300, new byte[500]), PushOptions.NONE.expiringAfter(86_400_000)));
        Lease lease = queue.take(1).get(0).lease();
        queue.nowNanos += Duration.ofSeconds(13).toNanos();
        queue.apply(new QueueCommand.GiveBack(lease, QueueCommand.GiveBack.How.RELEASE, 0, ""));
        if (onDisk) {
            queue.tidyAndSpillAll();
            queue.restart();
            assertThat(queue.machine.backlog().memory().movableBytes()).isLessThan(1_000);
        }
        assertThat(queue.machine.overview(0).get().others().oldestReadyMillis()).isEqualTo(13_000);
    }
}
