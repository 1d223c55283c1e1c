package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.report.QueueOverview;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on one group, where {@link QueueModelTest} does not reach: many steps, runs on disk, and what they cost. */
class OneGroupTest extends FairScenario {

    private static final Label ACME = Label.of("acme");

    @BeforeEach
    void makeFair() {
        configure(FAIR);
    }

    /** With chunks of a usual size. */
    @Override
    void toDisk() {
        queue.spill(Long.MAX_VALUE, 0);
        queue.restart();
    }

    private GroupStep purge(long end) {
        return GroupCodec.decodeStep(queue.apply(new PurgeGroup(JOBS, ACME, end)));
    }

    private GroupStep move(long end) {
        return GroupCodec.decodeStep(queue.apply(new MoveGroup(JOBS, ACME, QueueRef.of(THEN), 1_000, end)));
    }

    /** Returns the counts of this step and of all that follow it. */
    private static List<Long> finish(GroupStep first, LongFunction<GroupStep> next) {
        List<Long> counts = new ArrayList<>(List.of(first.count()));
        for (GroupStep step = first; step.more(); counts.add(step.count())) {
            step = next.apply(step.end());
        }
        return counts;
    }

    private void pushMany(PushOptions options, int thousands) {
        for (int i = 0; i < thousands; i++) {
            queue.apply(new QueueCommand.Push(JOBS, Collections.nCopies(1_000, new byte[100]), options));
        }
    }

    @Test
    void aPauseOutlastsARestartAPurgeAndTheOverridesAndItsEndWakesConsumers() {
        queue.apply(new PauseGroup(JOBS, ACME));
        override("acme", GroupOverrides.NONE.withPriority(1));
        queue.apply(new QueueCommand.UnsetGroup(JOBS, ACME));
        queue.apply(new QueueCommand.Purge(JOBS));
        push("acme", 2);
        push("bob", 1);
        toDisk();
        assertThat(work(9)).containsExactly("bob");
        assertThat(queue.hint()).contains("ftq group resume");

        int wakeUps = queue.wakeUps;
        queue.apply(new ResumeGroup(JOBS, ACME));
        assertThat(queue.wakeUps).isGreaterThan(wakeUps);
        assertThat(work(9)).containsExactly("acme", "acme");
    }

    @Test
    void theNumberOfPausedGroupsIsLimited() throws IOException {
        IntStream.range(0, GroupCommand.MAX_PAUSED)
                .forEach(group -> queue.apply(new PauseGroup(JOBS, Label.of(group))));
        override("acme", GroupOverrides.NONE.withPriority(1));
        queue.restart();
        assertRejected(new PauseGroup(JOBS, ACME), Reason.LIMIT_EXCEEDED, "resume one");
    }

    @Test
    void aPurgeGoesInBoundedStepsAndReadsNoChunk() {
        pushMany(in("acme").expiringAfter(HOUR_MILLIS), 2);
        pushMany(in("acme").delayedBy(HOUR_MILLIS), 2);
        Lease lease = take();
        push("acme2", 3);
        toDisk();
        queue.countAnew();

        assertThat(finish(purge(GroupStep.FIRST), this::purge)).hasSize(16).containsOnly(250L);
        assertThat(queue.chunks.readBytes).hasValue(0);
        assertRejected(queue.ask(new QueueCommand.Acknowledge(lease)), Reason.LEASE_LOST, "");
        assertThat(work(9)).containsExactly("acme2", "acme2", "acme2");
    }

    @Test
    void aPurgeDropsLostRunsAndTheirBatchEnds() {
        queue.apply(new QueueCommand.OpenBatch(batch("b").inGroup(ACME)));
        pushMany(in("acme").inBatch(BATCH), 10);
        queue.apply(new QueueCommand.CloseBatch(BATCH));
        toDisk();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());

        assertThat(purge(GroupStep.FIRST)).isEqualTo(new GroupStep(10_000, 10_000, false));
        assertThat(items(QueueRef.of(THEN), ItemFilter.ALL.inGroup(ACME)))
                .singleElement()
                .satisfies(item -> assertThat(item.attributes().values()).containsEntry("failed", "10000"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterArrivalsStayAlsoIfTheyShareARunOnDisk(boolean moves) {
        LongFunction<GroupStep> step = moves ? this::move : this::purge;
        queue.push("acme", 0, 2_000);
        GroupStep first = step.apply(GroupStep.FIRST);
        queue.push("acme", 2_000, 2_000);
        toDisk();
        queue.countAnew();

        assertThat(finish(first, step)).hasSize(8).containsOnly(250L);
        assertThat(queue.waits).isPositive();
        assertThat(PagedQueue.number(queue.take(1).get(0))).isEqualTo(2_000);
        assertThat(items(QueueRef.of(THEN), ItemFilter.ALL))
                .extracting(item -> item.id().number())
                .isEqualTo(LongStream.range(0, moves ? 2_000 : 0).boxed().toList());
    }

    @Test
    void aMoveFillsATargetWhoseLimitIsBelowOneStep() throws IOException {
        queue.apply(QueueCommand.Configure.fairness(QueueRef.of(THEN), FAIR.withGroupMaxItems(100)));
        push("acme", 400);
        assertThat(List.of(move(0), move(0), move(0)))
                .extracting(GroupStep::count)
                .containsExactly(62L, 31L, 7L);
        assertRejected(new MoveGroup(JOBS, ACME, QueueRef.of(THEN), 250, 0), Reason.LIMIT_EXCEEDED, "has 100 items");
        queue.restart();
        assertThat(groups()).extracting(GroupInfo::ready).containsExactly(300L);
    }

    /** A page ends after 20,000 examined items, so a search could not finish in one. */
    @Test
    void aListingLooksAtNoItemOfAnotherGroup() {
        pushMany(in("flood"), 3);
        pushMany(in("flood").delayedBy(HOUR_MILLIS), 21);
        toDisk();
        push("acme", 2);
        push("acme", in("acme").delayedBy(HOUR_MILLIS));
        queue.countAnew();

        ItemPage page =
                read(ItemOps.ITEMS, new Query.Items(JOBS, ItemFilter.ALL.inGroup(ACME), Optional.empty(), 100, 9));
        assertThat(page.items()).hasSize(3);
        assertThat(page.next()).isEmpty();
        assertThat(queue.chunks.readBytes).hasValue(0);
    }

    @Test
    void itemsThatTheirOwnGroupHoldsBackDoNotCountAsWaitingForAWorker() {
        override("limited", GroupOverrides.NONE.withMaxLeased(1));
        push("limited", 2);
        take();
        after(1_000);
        queue.apply(new PauseGroup(JOBS, ACME));
        push("acme", 1);
        after(1_000);
        assertThat(waits()).isEqualTo(new QueueOverview.GroupWaits(0, 1_000, 0));

        push("bob", 1);
        after(1_000);
        assertThat(waits()).isEqualTo(new QueueOverview.GroupWaits(1_000, 2_000, 0));
    }

    @Test
    void theFullestGroupCountsWithItsLeasedItems() {
        configure(FAIR.withGroupMaxItems(4));
        push("acme", 3);
        push("bob", 2);
        take();

        assertThat(waits().fullestRatio()).isEqualTo(0.75);
    }

    private QueueOverview.GroupWaits waits() {
        return queue.machine.overview(9).get().queues().get(0).groupWaits().orElseThrow();
    }
}
