package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.paging.MachineProgress;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue becomes fair while it has items. */
class BecomingFairTest extends FairScenario {

    private static final Path FIXTURE = Path.of("src/test/resources/converting-snapshot-level-6.bin");

    private Unconverted unconverted() {
        return new MachineProgress(queue.machine::backlog, new TreeSet<>()).unconverted(1);
    }

    private void spillAll() {
        queue.spill(Long.MAX_VALUE, 0);
    }

    /** Pushes 1,000 items of seven groups, and some without a group. */
    private void pushInterleaved() {
        queue.apply(new QueueCommand.Transaction(IntStream.range(0, 1_000)
                .<QueueCommand>mapToObj(item -> pushing(item % 8 == 0 ? "" : "t" + item % 8, 1, 40))
                .toList()));
    }

    private List<LeasedItem> drain() {
        List<LeasedItem> all = new ArrayList<>();
        for (int round = 0; queue.machine.itemCount() > 0; round++) {
            assertThat(round).isLessThan(1_000);
            List<LeasedItem> taken = queue.take(200);
            if (!taken.isEmpty()) {
                acknowledge(taken);
            }
            all.addAll(taken);
        }
        return all;
    }

    @Test
    void belowLevelSixItMustBeEmpty() throws IOException {
        queue.setLevel(Level.FIFTH);
        push("a", 1);

        assertRejected(configuring(FAIR), Reason.QUEUE_NOT_EMPTY, "on or off only while it is empty");
    }

    @Test
    void itemsKeepTheirIdsAndARunningJobCountsForItsGroup() {
        push("a", 3);
        ItemId ofB = push("b", in("b"));
        Lease running = take();

        configure(FAIR.withGroupMaxLeased(2));

        assertThat(groupsOf(queue.take(9))).containsExactly("b", "a");
        assertThat(status(ofB).group()).contains(Label.of("b"));
        queue.apply(new QueueCommand.Acknowledge(running));
        assertThat(work(9)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyFormIsConvertedInBoundedStepsThroughRestartsAndANewTenantDoesNotWait(boolean onDisk) throws IOException {
        Runnable store = onDisk ? this::spillAll : () -> {};
        queue.apply(new QueueCommand.Push(
                JOBS, Collections.nCopies(1_500, Item.of("t1")), in("t1").expiringAfter(HOUR_MILLIS)));
        push("t1", 700);
        store.run();
        IntStream.range(0, 4).forEach(round -> pushInterleaved());
        store.run();
        push("t2", 700);
        store.run();
        queue.apply(pushing("", 100, 0));
        store.run();
        List<LeasedItem> all = new ArrayList<>(queue.take(50));

        configure(FAIR);
        push("new", 1);

        assertThat(work(1)).containsExactly("new");
        assertThat(unconverted().first()).isBetween(1L, 4_000L);
        acknowledge(all);
        for (int round = 0; !unconverted().isEmpty(); round++) {
            assertThat(round).isLessThan(100);
            byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
            List<GroupInfo> groups = groups();
            queue.restart();
            assertThat(Arrays.equals(QueueModelTest.write(queue.machine.freeze()), snapshot))
                    .isTrue();
            assertThat(groups()).isEqualTo(groups);
            assertThat(queue.machine.nextDueNanos()).isLessThanOrEqualTo(queue.nowNanos);
            queue.machine.timePasses(queue.nowNanos);
            queue.page();
        }
        assertThat(groups().stream().mapToLong(GroupInfo::ready).sum()).isEqualTo(7_000L - all.size());
        all.addAll(drain());
        assertThat(all.stream().map(item -> item.lease().item()).distinct().count())
                .isEqualTo(all.size())
                .isEqualTo(7_000);
        all.stream()
                .collect(Collectors.groupingBy(item -> groupOf(item.item())))
                .values()
                .forEach(ofGroup ->
                        assertThat(ofGroup).map(item -> item.lease().item()).isSorted());
    }

    @Test
    void bodiesOnDiskAreNotWrittenAgainAndTheHeapIsThatOfTheEstimate() {
        IntStream.range(0, 8).forEach(round -> pushInterleaved());
        spillAll();
        long before = queue.machine.heldBytes();
        int chunks = queue.chunks.stored.size();

        configure(FAIR);
        queue.runUntilQuiet();

        assertThat(unconverted()).isEqualTo(Unconverted.NONE);
        assertThat(queue.chunks.stored).hasSize(chunks);
        assertThat(queue.machine.heldBytes() - queue.machine.backlog().memory().movableBytes() - before)
                .isLessThan(48 * 8_000);
    }

    @Test
    void whenSpaceIsShortItGoesOnOnlyWithTheConsumers() {
        IntStream.range(0, 4).forEach(round -> pushInterleaved());
        configure(FAIR);
        queue.order(queue.machine.backlog().view().searchLimits(100, Long.MAX_VALUE));

        queue.runUntilQuiet();

        assertThat(unconverted().first()).isEqualTo(FairSteps.MOST_STEPS);
        assertThat(drain().size()).isEqualTo(4_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedFloodThatHoldsItUpIsReportedAndCanBePurged(boolean onDisk) {
        Label flood = Label.of("flood");
        push("flood", 6_000);
        push("quiet", 3);
        if (onDisk) {
            spillAll();
        }
        configure(FAIR);
        queue.order(queue.machine.backlog().view().searchLimits(100, Long.MAX_VALUE));
        queue.apply(new GroupCommand.PauseGroup(JOBS, flood));
        assertThat(queue.machine.backlog().view().figures().stoppedSearches()).isOne();
        assertRejected(
                queue.ask(new GroupCommand.PurgeGroup(JOBS, Label.of("quiet"), GroupStep.FIRST)),
                Reason.LIMIT_EXCEEDED,
                "waits for space");

        GroupStep step = new GroupStep(0, GroupStep.FIRST, true);
        for (int steps = 0; step.more(); steps++) {
            assertThat(steps).isLessThan(100);
            step = GroupCodec.decodeStep(queue.apply(new GroupCommand.PurgeGroup(JOBS, flood, step.end())));
        }

        assertThat(work(9)).containsExactly("quiet", "quiet", "quiet");
        assertThat(queue.machine.itemCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"busy", ""})
    void aLeaseThatIsNotConvertedYetCountsForItsGroup(String group) throws IOException {
        push("flood", 9_000);
        push(group, 1);
        take();
        queue.runUntilQuiet();
        Lease running = take();
        configure(FAIR.withGroupMaxLeased(1));
        push(group, 1);

        assertThat(queue.take(9)).isEmpty();
        queue.restart();
        assertThat(queue.take(9)).isEmpty();
        queue.apply(new QueueCommand.Acknowledge(running));

        assertThat(queue.take(9)).hasSize(1);
        assertThat(unconverted().has(running.item())).isTrue();
    }

    @Test
    void aPauseUntilItsEndKeepsNewItemsBehindTheOlderOnes() {
        IntStream.range(0, 3).forEach(round -> pushInterleaved());
        spillAll();
        queue.apply(new QueueCommand.Pause(JOBS));
        configure(FAIR);
        push("t1", 1);
        queue.runUntilQuiet();
        assertThat(unconverted()).isEqualTo(Unconverted.NONE);
        queue.apply(new QueueCommand.Resume(JOBS));

        assertThat(drain())
                .filteredOn(item -> groupOf(item.item()).equals("t1"))
                .map(item -> item.lease().item())
                .hasSize(376)
                .isSorted();
    }

    @Test
    void aShortQueueDoesNotWaitForALongOne() {
        QueueRef other = QueueRef.of(THEN);
        push("a", 9_000);
        queue.apply(new QueueCommand.Push(other, Collections.nCopies(700, new byte[1])));

        configure(FAIR);
        queue.apply(QueueCommand.Configure.fairness(other, FAIR));

        assertThat(QueueReplies.decodeItems(queue.apply(new QueueCommand.Pop(other, 999, false)))
                        .size())
                .isEqualTo(700);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostChunkStopsItUntilThatIsRepairedOrSkipped(boolean repaired) {
        pushInterleaved();
        spillAll();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        push("behind", 5);

        configure(FAIR);
        queue.runUntilQuiet();
        push("new", 1);

        assertThat(work(9)).containsExactly("new");
        assertThat(queue.hint()).contains("stalled");
        assertThat(queue.machine.backlog().view().figures().stalledQueues()).isOne();
        if (repaired) {
            queue.chunks.damaged.clear();
            queue.tidyAndSpillAll();
        } else {
            queue.apply(new QueueCommand.SkipLost(JOBS));
        }
        assertThat(drain().size()).isEqualTo(repaired ? 1_005 : 5);
    }

    @Test
    void aPurgeEndsIt() {
        push("a", 5_000);
        configure(FAIR);

        queue.apply(new QueueCommand.Purge(JOBS));

        assertThat(unconverted()).isEqualTo(Unconverted.NONE);
        assertThat(queue.machine.needsTime()).isFalse();
    }

    /** It has a conversion, a change of the rate and an expiry that are unfinished, and a stalled group. */
    @Test
    void aStateOfLevelFiveBecomesTheFixture() throws IOException {
        queue.setLevel(Level.FIFTH);
        push("lost", 70);
        spillAll();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.apply(new QueueCommand.Push(
                JOBS, Collections.nCopies(300, new byte[1]), in("old").expiringAfter(1)));
        IntStream.range(0, 600).forEach(group -> push("g" + group, 1));
        push("", 2_000);
        queue.restart();
        queue.setLevel(Level.SIXTH);
        configure(FAIR);
        queue.apply(new QueueCommand.Take(List.of(JOBS), 1, 0));
        override("old", GroupOverrides.NONE.withPriority(1));
        queue.nowNanos += 1_000_000;
        configure(FAIR.withGroupRate(Rate.perSecond(1)));

        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }

        assertThat(unconverted().isEmpty()).isFalse();
        assertThat(FIXTURE).hasBinaryContent(snapshot);
        queue.restart();
        assertThat(FIXTURE).hasBinaryContent(QueueModelTest.write(queue.machine.freeze()));
    }
}
