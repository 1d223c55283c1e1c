package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a retention period of 60 s begins. It deletes up to 4 s late. */
class RetentionTest {
    private static final String PERIOD = "MessageRetentionPeriod";

    private PagedQueue queue = new PagedQueue();

    private void set(String label, boolean create, String seconds) {
        queue.apply(new SqsSetQueue(
                Label.of(label), "", create, Map.of(PERIOD, seconds), Optional.empty(), Map.of(), List.of()));
    }

    private void push(int count, PushOptions options) {
        queue.apply(new QueueCommand.Push(JOBS, Collections.nCopies(count, Item.of("x".repeat(100))), options));
    }

    private static PushOptions delay(int seconds) {
        return PushOptions.NONE.delayedBy(1_000L * seconds);
    }

    /** Lets time pass up to this second, and returns the number of items in all queues. */
    private long itemsAt(int second) {
        while (queue.nowNanos < second * 1_000_000_000L) {
            queue.nowNanos += 100_000_000;
            queue.machine.entryBegins(0, 1, RandomCommands.FIRST_DAY_MILLIS + queue.nowNanos / 1_000_000);
            queue.runUntilQuiet();
        }
        return queue.machine.itemCount();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itBeginsWhenADelayOrDateEnds(boolean onDisk) {
        itemsAt(1);
        push(1, delay(199));
        set("jobs", false, "60");
        push(1, PushOptions.NONE.at(Instant.ofEpochMilli(RandomCommands.FIRST_DAY_MILLIS + 300_000)));
        push(1, PushOptions.NONE);
        if (onDisk) {
            queue.spill(Long.MAX_VALUE, 0);
        }

        assertThat(List.of(itemsAt(60), itemsAt(65), itemsAt(259))).containsExactly(3L, 2L, 2L);
        queue.restart();
        assertThat(List.of(itemsAt(264), itemsAt(359), itemsAt(364))).containsExactly(1L, 1L, 0L);
    }

    @Test
    void deliveriesNeitherShortenNorExtendIt() {
        set("jobs", false, "60");
        push(2, delay(100));
        itemsAt(130);
        queue.apply(new QueueCommand.Release(queue.take(2).get(0).lease(), 3_600_000));
        queue.restart();

        assertThat(List.of(itemsAt(159), itemsAt(164))).containsExactly(2L, 0L);
    }

    @Test
    void aJobThatBecomesReadyKeepsNoWaitingJobBehindIt() {
        set("jobs", false, "60");
        push(1, delay(50));
        push(5_000, PushOptions.NONE);
        queue.spill(Long.MAX_VALUE, 0);
        push(10, PushOptions.NONE);
        push(10, PushOptions.NONE.expiringAfter(3_600_000));

        assertThat(List.of(itemsAt(59), itemsAt(64), itemsAt(109), itemsAt(114)))
                .containsExactly(5_021L, 1L, 1L, 0L);
    }

    @Test
    void moreDelayedJobsThanOneEntryLooksAtHideNoExpiredOne() {
        set("jobs", false, "60");
        for (int i = 0; i < 5; i++) {
            push(5_000, delay(3_600));
        }
        push(1, PushOptions.NONE);
        queue.take(1);

        assertThat(List.of(itemsAt(59), itemsAt(65))).containsExactly(25_001L, 25_000L);
    }

    @Test
    void itHoldsForAPartOnDiskOfAGroupWhoseJobsWereDelayed() {
        set("jobs", false, "60");
        push(2_000, delay(100).inGroup(Label.of("g")));
        itemsAt(101);
        queue.tidyAndSpillAll();

        assertThat(List.of(itemsAt(159), itemsAt(164))).containsExactly(2_000L, 0L);
    }

    @Test
    void aDeadLetterGetsTheWholePeriodOfItsNewQueue() {
        set("jobs", false, "60");
        set("jobs.dead", true, "60");
        push(1, PushOptions.NONE);
        itemsAt(50);
        queue.apply(new QueueCommand.Reject(queue.take(1).get(0).lease()));

        assertThat(List.of(itemsAt(109), itemsAt(114))).containsExactly(1L, 0L);
    }

    @Test
    void aDeadLetterThatReturnsToItsPlaceInItsGroupGetsANewPeriod() {
        set("jobs", false, "60");
        push(1, PushOptions.NONE.inGroup(Label.of("g")));
        queue.apply(new QueueCommand.Reject(queue.take(1).get(0).lease()));
        itemsAt(200);
        queue.apply(new QueueCommand.RetryItems(JOBS, List.of(new ItemId(1, 0, 0))));
        queue.take(1);

        assertThat(List.of(itemsAt(259), itemsAt(264))).containsExactly(1L, 0L);
    }

    @Test
    void theRaiseSavesTheDelayedJobsThatAreStillThere() {
        queue = new PagedQueue(Level.EIGHTH);
        set("jobs", false, "60");
        push(1, delay(100));
        assertThat(itemsAt(64)).isZero();
        push(1, delay(100));
        push(1, PushOptions.NONE);
        itemsAt(100);
        queue.restart();
        queue.raiseLevel();

        assertThat(List.of(itemsAt(128), itemsAt(223), itemsAt(228))).containsExactly(1L, 1L, 0L);
    }

    @Test
    void writingBackThePeriodThatIsOnlyShownDeletesNothing() {
        set("jobs", false, "345600");
        assertThat(queue.machine.needsTime()).isFalse();

        set("jobs", false, "60");
        set("jobs", false, "345600");
        push(1, PushOptions.NONE);
        for (int hour = 1; hour <= 4 * 24 + 6; hour++) {
            queue.nowNanos += 3_600_000_000_000L;
            queue.runUntilQuiet();
        }
        assertThat(queue.machine.itemCount()).isZero();
    }
}
