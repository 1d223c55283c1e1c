package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;
import static org.ftqueue.statemachine.queue.PagedQueue.taking;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions whose steps change which items on disk a later step needs. */
class TransactionWantsTest {
    private static final QueueCommand TAKE_DEAD =
            new QueueCommand.Take(List.of(QueueRef.of(Label.of("jobs.dead"))), 1, HOUR_MILLIS);

    private final PagedQueue queue = new PagedQueue();
    private int loadRounds;

    @ParameterizedTest
    @EnumSource(names = {"RELEASE", "UNCOUNTED"})
    void anItemThatIsGivenBackIsLoadedForALaterTake(GiveBack.How how) {
        Lease lease = leasedOnDisk(1, 100, PushOptions.NONE).get(0);

        assertThat(taken(answer(List.of(new GiveBack(lease, how, 0, ""), taking(1))), 1))
                .containsExactly(0);
    }

    @Test
    void andForALaterPop() {
        Lease lease = leasedOnDisk(1, 100, PushOptions.NONE).get(0);

        List<byte[]> replies = answer(List.of(new Release(lease, 0), new QueueCommand.Pop(JOBS, 1, false)));

        assertThat(QueueReplies.decodeItems(replies.get(1))).containsExactly(item(0, 100));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aNewDeadLetterIsLoadedInTheQueueThatItCameFrom(boolean deadLettersExist, boolean grouped) {
        if (deadLettersExist) {
            queue.apply(Rig.create("jobs.dead"));
        }
        Lease lease = leasedOnDisk(1, 100, grouped ? PushOptions.NONE.inGroup(Label.of("a")) : PushOptions.NONE)
                .get(0);

        assertThat(taken(answer(List.of(new Reject(lease), TAKE_DEAD)), 1)).containsExactly(0);
    }

    /** A full heap would send one back to disk while the next is loaded. */
    @Test
    void theItemsOfSeveralStepsAreLoadedTogether() {
        List<Lease> leases = leasedOnDisk(2, 100, PushOptions.NONE);

        List<byte[]> replies =
                answer(List.of(new Release(leases.get(1), 0), taking(1), new Reject(leases.get(0)), TAKE_DEAD));

        assertThat(taken(replies, 1)).containsExactly(1);
        assertThat(taken(replies, 3)).containsExactly(0);
        assertThat(loadRounds).isEqualTo(1);
    }

    @Test
    void ofManyLargeItemsThatAreGivenBackThoseForTheAnswerAreLoaded() {
        List<QueueCommand> steps = new ArrayList<>();
        leasedOnDisk(100, 100_000, PushOptions.NONE).forEach(lease -> steps.add(0, new Release(lease, 0)));
        steps.add(taking(100));

        assertThat(taken(answer(steps), 100)).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
        assertThat(loadRounds).isEqualTo(1);
        assertThat(queue.loadedBytes).as("of 10 MB").isLessThan(3 << 20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostItemThatIsGivenBackStallsItsQueueAndNotTheTransaction(boolean rejected) {
        Lease lease = leasedOnDisk(1, 100, PushOptions.NONE).get(0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        QueueCommand take = rejected ? TAKE_DEAD : taking(1);

        assertThat(taken(answer(List.of(rejected ? new Reject(lease) : new Release(lease, 0), take)), 1))
                .isEmpty();
        assertThat(((Outcome.Rejected) queue.ask(take)).hint()).contains("is stalled");
    }

    @Test
    void fromLevel4OnATakeOfSeveralQueuesReportsTheStalledOne() {
        Lease lease = leasedOnDisk(1, 100, PushOptions.NONE).get(0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        answer(List.of(new Reject(lease), TAKE_DEAD));
        QueueCommand take =
                new QueueCommand.Take(List.of(PagedQueue.JOBS, QueueRef.of(Label.of("jobs.dead"))), 1, HOUR_MILLIS);

        assertThat(RejectionHints.withDetails((Outcome.Rejected) queue.ask(take))
                        .detail())
                .contains(RejectionDetail.Obstacle.STALLED);
        queue.machine.setLevel(Level.THIRD);
        assertThat(((Outcome.Rejected) queue.ask(take)).hint())
                .isEqualTo("none of the 2 queues has an item that is ready");
    }

    @Test
    void aLostItemThatIsAcknowledgedDoesNotHoldUpTheNext() {
        Lease expired = leasedOnDisk(1, 100, PushOptions.NONE).get(0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        queue.push("", 1, 1);
        spillEach();
        queue.nowNanos += TimeUnit.MILLISECONDS.toNanos(HOUR_MILLIS);
        queue.machine.timePasses(queue.nowNanos);

        List<byte[]> replies = answer(List.of(new QueueCommand.Acknowledge(expired), taking(1)));

        assertThat(QueueReplies.decodeLeasedItems(replies.get(1)))
                .extracting(PagedQueue::number)
                .containsExactly(1);
    }

    @Test
    void norDoesALostChunkOfAGroupThatIsBlocked() {
        queue.push("a", 0, 2);
        queue.apply(new QueueCommand.Push(JOBS, List.of(item(2, 100))));
        spillEach();
        queue.chunks.damaged.add(queue.machine.freeze().chunks().names().get(1));

        assertThat(taken(answer(List.of(taking(1), taking(1))), 1)).containsExactly(2);
    }

    @Test
    void aSearchThatIsUndoneEachTimeEndsAfterFewLoads() {
        for (int i = 0; i < 2_000; i++) {
            queue.push(i % 2 == 0 ? "a" : "b", i, 1);
        }
        queue.apply(new QueueCommand.Push(JOBS, List.of(item(-1, 100))));
        queue.spill(1 << 30, 0);

        assertThat(taken(answer(List.of(taking(2), taking(1))), 1)).containsExactly(-1);
    }

    private static byte[] item(int number, int bytes) {
        return ByteBuffer.allocate(bytes).putInt(number).array();
    }

    private List<Lease> leasedOnDisk(int count, int bytes, PushOptions options) {
        List<Lease> leases = IntStream.range(0, count)
                .mapToObj(number -> {
                    queue.apply(new QueueCommand.Push(JOBS, List.of(item(number, bytes)), options));
                    return queue.take(1).get(0).lease();
                })
                .toList();
        spillEach();
        assertThat(queue.machine.backlog().view().figures().items()).isEqualTo(count);
        return leases;
    }

    /** Each item gets a chunk of its own. */
    private void spillEach() {
        List<byte[]> commands = queue.machine.backlog().view().spills(1 << 30, 1 << 30, 1, id -> 0, id -> false);
        commands.forEach(command -> queue.machine.applyToBacklog(Position.NONE, command));
    }

    /** Returns the replies of the steps. Nothing is loaded ahead, as by a leader whose heap is full. */
    private List<byte[]> answer(List<QueueCommand> steps) {
        byte[] command = QueueOps.encode(new QueueCommand.Transaction(steps));
        Backlog backlog = queue.machine.backlog();
        Outcome outcome = queue.machine.apply(Position.NONE, queue.nowNanos, command);
        while (outcome.equals(Backlog.NOT_LOADED)) {
            assertThat(++loadRounds).as("rounds of loads").isLessThan(20);
            backlog.takeWants().forEach(want -> backlog.view().load(want, 0).forEach(queue::load));
            outcome = queue.machine.apply(Position.NONE, queue.nowNanos, command);
        }
        return QueueReplies.decodeReplies(((Outcome.Applied) outcome).reply());
    }

    private static List<Integer> taken(List<byte[]> replies, int step) {
        return QueueReplies.decodeLeasedItems(replies.get(step)).stream()
                .map(LeasedItem::item)
                .map(item -> ByteBuffer.wrap(item).getInt())
                .toList();
    }
}
