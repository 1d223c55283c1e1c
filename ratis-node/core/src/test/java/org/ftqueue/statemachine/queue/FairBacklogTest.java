package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fair queue whose items are on disk: its turns, its heap, and how much a drain reads. */
@Slow
class FairBacklogTest extends FairScenario {
    private static final int ITEM_BYTES = 200;
    private static final int BATCH = 1_000;

    @BeforeEach
    void makeFair() {
        configure(FAIR);
    }

    private long bytesWithAllOnDisk() {
        for (int round = 0; queue.machine.backlog().memory().movableBytes() > 0; round++) {
            assertThat(round).as("rounds of spills").isLessThan(1_000);
            queue.spill(Long.MAX_VALUE, 0);
        }
        return queue.machine.heldBytes();
    }

    /** Pushes one item for each tenant, in this order. */
    private void pushRound(List<String> tenants) {
        for (int from = 0; from < tenants.size(); from += BATCH) {
            queue.apply(new QueueCommand.Transaction(
                    tenants.subList(from, Math.min(tenants.size(), from + BATCH)).stream()
                            .<QueueCommand>map(tenant -> pushing(tenant, 1, ITEM_BYTES))
                            .toList()));
        }
    }

    private static List<String> tenants(int count) {
        return new ArrayList<>(
                IntStream.range(0, count).mapToObj(number -> "tenant-" + number).toList());
    }

    /** Empties the queue, and returns the group of each item in the order of delivery. */
    private List<String> drain(int batch, int mostReadsPerByte) {
        long items = queue.machine.itemCount();
        queue.countAnew();
        queue.peakBytes = 0;
        long before = queue.machine.heldBytes();
        List<String> groups = new ArrayList<>();
        Set<Long> numbers = new HashSet<>();
        int takes = 0;
        for (List<LeasedItem> taken = queue.take(batch); !taken.isEmpty(); taken = queue.take(batch)) {
            takes++;
            groups.addAll(groupsOf(taken));
            taken.forEach(item -> numbers.add(item.lease().item()));
            acknowledge(taken);
        }
        assertThat(numbers.size()).isEqualTo(groups.size()).isEqualTo(items);
        assertThat(queue.chunks.readBytes.get()).isLessThanOrEqualTo(mostReadsPerByte * items * ITEM_BYTES);
        assertThat(takes + queue.waits).isLessThanOrEqualTo((int) (2 * items / batch));
        assertThat(queue.peakBytes - before).isLessThan(8 << 20);
        return groups;
    }

    @Test
    void aNewTenantWaitsForOneDeliveryOfEachOtherBehindABacklogThatTakesNoHeap() {
        int backlog = Tier.sized(50_000, 1_000_000);
        for (int pushed = 0; pushed < backlog; pushed += BATCH) {
            queue.apply(pushing("flood", BATCH, ITEM_BYTES));
        }
        List<String> others = tenants(3);
        IntStream.range(0, 200).forEach(round -> pushRound(others));
        assertThat(bytesWithAllOnDisk()).isLessThan(backlog);
        queue.restart();

        for (int trial = 0; trial < 50; trial++) {
            work(1 + trial % 4);
            push("new", 1);
            assertThat(work(others.size() + 2)).doesNotHaveDuplicates().endsWith("new");
        }
        drain(100, 8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void interleavedTenantsTakeLittleHeapAndAreDrainedInTurn(boolean shuffled) {
        List<String> tenants = tenants(Tier.sized(5_000, 100_000));
        int rounds = Tier.sized(6, 10);
        Random random = new Random(1);
        long emptyBytes = queue.machine.heldBytes();
        pushRound(tenants);
        long firstBytes = bytesWithAllOnDisk();
        for (int round = 1; round < rounds; round++) {
            if (shuffled) {
                Collections.shuffle(tenants, random);
            }
            pushRound(tenants);
        }
        long itemBytes = (bytesWithAllOnDisk() - firstBytes) / ((rounds - 1L) * tenants.size());
        assertThat(itemBytes).isLessThanOrEqualTo(48);
        assertThat((firstBytes - emptyBytes) / tenants.size() - itemBytes).isLessThanOrEqualTo(400);
        queue.restart();

        List<String> delivered = drain(100, 4);
        for (int from = 0; from < delivered.size(); from += tenants.size()) {
            assertThat(new HashSet<>(delivered.subList(from, from + tenants.size())).size())
                    .isEqualTo(tenants.size());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGroupsOfDeadLettersArePaidForInAdvance(boolean onDisk) {
        List<String> tenants = tenants(2_000);
        push("first", in("first"));
        queue.apply(new QueueCommand.Reject(take()));
        queue.apply(new QueueCommand.Purge(QueueRef.of(Label.of("jobs.dead"))));
        pushRound(tenants);
        tenants.forEach(tenant -> push("x", in(tenant).expiringAfter(1_000)));
        long before = onDisk ? bytesWithAllOnDisk() : queue.machine.heldBytes();

        after(1_000);

        assertThat(details(JOBS).summary().size()).isEqualTo(tenants.size());
        assertThat(queue.machine.heldBytes()).isLessThanOrEqualTo(before);
    }

    @Test
    void manyTenantsWithPackedRunsAreDrainedWithBoundedReads() {
        for (String tenant : tenants(Tier.sized(40, 400))) {
            queue.apply(pushing(tenant, BATCH, ITEM_BYTES));
        }
        assertThat(bytesWithAllOnDisk()).isLessThan(2 * queue.machine.itemCount());
        drain(100, 8);
    }

    @Test
    void aTransactionOfTakesGetsItsItemsAfterAFewLoads() {
        List<String> tenants = tenants(300);
        IntStream.range(0, 5).forEach(round -> pushRound(tenants));
        List<LeasedItem> held = queue.take(500);
        bytesWithAllOnDisk();
        queue.countAnew();
        List<QueueCommand> steps = new ArrayList<>();
        held.forEach(item -> steps.addAll(List.of(new QueueCommand.Acknowledge(item.lease()), PagedQueue.taking(1))));

        queue.apply(new QueueCommand.Transaction(steps));

        assertThat(details(JOBS).leased()).isEqualTo(held.size());
        assertThat(queue.waits).isBetween(1, 5);
    }

    @Test
    void aLoadDoesNotCostAGroupItsTurn() {
        queue.apply(pushing("a", 100, ITEM_BYTES));
        bytesWithAllOnDisk();
        push("b", 1);
        assertThat(work(2)).containsExactly("a", "b");
    }

    @Test
    void aLostChunkStallsAMoveAndCanBeSkippedWhileOtherGroupsGoOn() {
        override("a", GroupOverrides.NONE.withPriority(5));
        queue.apply(pushing("a", 100, ITEM_BYTES));
        bytesWithAllOnDisk();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        push("b", 2);

        assertRejected(queue.ask(new QueueCommand.Move(JOBS, QueueRef.of(THEN), 1)), Reason.QUEUE_EMPTY, "stalled");
        assertThat(work(1)).containsExactly("b");
        assertThat(QueueReplies.decodeNumber(queue.apply(new QueueCommand.SkipLost(JOBS))))
                .isEqualTo(100);
        assertThat(work(9)).containsExactly("b");
    }

    @Test
    void aLostChunkOfALaterGroupDoesNotFailTheLoadsOfOthers() {
        override("late", GroupOverrides.NONE.withPriority(5));
        queue.apply(pushing("early", 100, ITEM_BYTES));
        bytesWithAllOnDisk();
        var intact = Set.copyOf(queue.chunks.stored.keySet());
        queue.apply(pushing("late", 100, ITEM_BYTES));
        bytesWithAllOnDisk();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.chunks.damaged.removeAll(intact);
        assertThat(work(1)).containsExactly("early");
        bytesWithAllOnDisk();

        assertThat(queue.machine.backlog().view().load(new Backlog.Want(1, 1, List.of()), 1 << 20))
                .isNotEmpty()
                .allMatch(load -> load.read().get().join().whole());
        assertThat(work(200)).hasSize(99);
        assertThat(queue.hint()).contains("stalled");
    }

    @Test
    void anSqsTaskMovesABacklogWhoseGroupsAreAtTheirLimits() {
        queue.apply(new QueueCommand.SetOptions(QueueRef.of(THEN), new QueueOptions(1, Optional.of(Label.of("jobs")))));
        configure(FAIR.withGroupMaxLeased(1));
        queue.apply(pushing("run", 200, ITEM_BYTES));
        IntStream.range(0, 50).forEach(round -> pushRound(tenants(3)));
        int leased = queue.take(9).size();
        bytesWithAllOnDisk();

        queue.apply(new SqsCommands.SqsStartMove(Label.of("jobs"), "", Optional.of(THEN), 0));
        IntStream.range(0, 30).forEach(step -> after(100));

        assertThat(details(QueueRef.of(THEN)).summary().size()).isEqualTo(350 - leased);
    }

    @Test
    void aFloodOfAFairQueueDoesNotStopTheSearchOfAnOrderedOne() {
        IntStream.range(0, 3)
                .forEach(batch -> queue.machine.apply(Position.NONE, 0, QueueOps.encode(pushing("flood", 10_000, 1))));
        assertThat(queue.machine.backlog().memory().manyWait()).isFalse();
    }
}
