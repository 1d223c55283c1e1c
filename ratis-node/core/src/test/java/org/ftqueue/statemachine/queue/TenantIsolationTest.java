package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that is full, expiring or in a lost chunk holds up no other, from level 6 on. */
class TenantIsolationTest extends FairScenario {

    @BeforeEach
    void makeFair() {
        configure(FAIR);
    }

    private static QueueCommand together(QueueCommand... steps) {
        return new QueueCommand.Transaction(List.of(steps));
    }

    @Test
    void aRunningJobPushesBeyondTheLimitOfItsOwnGroupOnly() throws IOException {
        push("a", 3);
        push("b", 3);
        configure(FAIR.withGroupMaxItems(2));
        Lease ofA = take();
        QueueCommand done = new QueueCommand.Acknowledge(ofA);

        assertRejected(together(done, pushing("b", 1, 8)), Reason.LIMIT_EXCEEDED, "group 'b'");
        assertRejected(
                together(new QueueCommand.Extend(ofA, 5), pushing("a", 1, 8)), Reason.LIMIT_EXCEEDED, "group 'a'");
        queue.setLevel(Level.FIFTH);
        assertRejected(together(done, pushing("a", 1, 8)), Reason.LIMIT_EXCEEDED, "group 'a'");
        queue.raiseLevel();
        queue.apply(together(pushing("a", 2, 8), done, pushing("a", 2, 8)));

        assertThat(groups()).extracting(GroupInfo::ready).containsExactly(6L, 3L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void expiringGroupsArePassedOverAndEachEntryRemovesFew(int groups) {
        for (int group = 0; group < groups; group++) {
            pushExpiring("g" + group, 2_000 / groups, 1);
        }
        push("g0", 1);
        push("quiet", 3);
        queue.nowNanos += 1_000_000;

        List<String> served = new ArrayList<>(groupsOf(queue.take(9)));

        assertThat(served).containsSubsequence("quiet", "quiet", "quiet");
        assertThat(details(JOBS).dead()).isEqualTo(FairSteps.MOST_EXPIRIES);
        assertThat(queue.machine.nextDueNanos()).isEqualTo(ReplicatedStateMachine.AT_ONCE);
        toDisk();
        assertThat(queue.hint()).contains("expired items are being removed");
        queue.runUntilQuiet();
        served.addAll(work(9));
        assertThat(served).containsExactlyInAnyOrder("quiet", "quiet", "quiet", "g0");
        assertThat(details(JOBS).dead()).isEqualTo(2_000);
    }

    private void pushExpiring(String group, int count, long millis) {
        queue.apply(expiring(group, count, millis));
    }

    @Test
    void aTenantWithOneExpiredItemDoesNotWaitForTheEarlierExpiriesOfAnother() {
        pushExpiring("flood", 2_000, 1);
        pushExpiring("quiet", 1, 2);
        push("quiet", 1);
        queue.nowNanos += 2_000_000;

        queue.machine.timePasses(queue.nowNanos);

        assertThat(work(1)).containsExactly("quiet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupThatBeginsInAPartIsServedWhileMoreItemsExpireThanAnEntryRemoves(boolean upgraded) {
        queue.setLevel(upgraded ? Level.SIXTH : Level.FIFTH);
        push("packed", 100);
        queue.spill(Long.MAX_VALUE, 0);
        pushExpiring("old", 6_000, 1);
        pushExpiring("old", 6_000, 1);
        queue.nowNanos += 1_000_000;

        assertThat(work(1)).containsExactly("packed");
    }

    private void pushAndLose(String group, int count) {
        push(group, count);
        queue.spill(Long.MAX_VALUE, 0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
    }

    private void retryChunks() {
        queue.machine
                .backlog()
                .view()
                .tidy(0, 4 << 10, Long.MAX_VALUE, id -> false, true)
                .forEach(queue::load);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupsInLostChunksWaitAloneUntilTheseAreRepairedOrSkipped(boolean repaired) {
        pushAndLose("packed", 100);
        pushAndLose("indexed", 10);
        push("quiet", 5);
        toDisk();

        assertThat(work(2)).containsExactly("quiet", "quiet");
        queue.restart();
        assertThat(work(9)).containsExactly("quiet", "quiet", "quiet");
        assertThat(queue.machine.backlog().view().figures().stalledQueues()).isOne();

        if (repaired) {
            queue.chunks.damaged.clear();
            retryChunks();
            assertThat(work(200)).hasSize(110);
        } else {
            for (int chunk = 0; chunk < 2; chunk++) {
                assertThat(queue.hint()).contains("stalled");
                queue.apply(new QueueCommand.SkipLost(JOBS));
            }
        }
        assertThat(queue.machine.itemCount()).isZero();
        assertThat(queue.machine.backlog().view().figures().stalledQueues()).isZero();
    }

    @Test
    void atLevelFiveALostChunkStallsTheWholeQueue() {
        queue.setLevel(Level.FIFTH);
        pushAndLose("a", 10);
        push("quiet", 1);

        assertThat(queue.hint()).contains("stalled");
    }

    @Test
    void aNewRateReachesManyGroupsInSteps() {
        int groups = 3 * FairSteps.MOST_STEPS;
        configure(FAIR.withGroupRate(new Rate(1, HOUR_MILLIS)));
        IntStream.range(0, groups).forEach(group -> push("g" + group, 2));
        queue.take(groups);

        configure(FAIR.withGroupRate(Rate.NONE));

        assertThat(queue.woken()).isEqualTo(FairSteps.MOST_STEPS);
        queue.restart();
        queue.runUntilQuiet();
        assertThat(queue.woken()).isEqualTo(groups);
    }
}
