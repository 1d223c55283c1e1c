package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.items.PackDirectory;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the bytes that the status of an item on disk reads. The test's chunks check the CRC32C of each range. */
@Slow
class ReadByIdTest extends JobScenario {
    private final List<ItemId> ids = new ArrayList<>();

    private void pushJobs(int count) {
        for (int job = 0; job < count; job++) {
            ids.add(push("job " + job, PushOptions.NONE));
        }
    }

    private static byte[] resultOf(long job, int bytes) {
        return Arrays.copyOf(Item.of("result " + job), bytes);
    }

    private void spillInFullChunks() {
        queue.order(queue.machine.backlog().view().spills(Long.MAX_VALUE, 64 << 20, 1 << 20, id -> 0, id -> false));
        assertThat(queue.machine.backlog().memory().movableBytes()).isZero();
    }

    private long storedBytes() {
        return queue.chunks.stored.keySet().stream()
                .mapToLong(chunk -> chunk.length())
                .sum();
    }

    @ParameterizedTest(name = "{0} results of {1} bytes, in random order: {2}")
    @CsvSource({"3000, 1000, false", "3000, 1000, true", "3000, 12, true", "60, 40000, true"})
    void afterTheFirstReadOfAChunkAResultCostsOneBlock(int jobs, int resultBytes, boolean shuffled) {
        queue.apply(QueueCommand.Configure.keepDone(JOBS, 3_600_000));
        pushJobs(jobs);
        List<Lease> leases = new ArrayList<>(
                queue.take(jobs).stream().map(job -> job.lease()).toList());
        if (shuffled) {
            Collections.shuffle(leases, new Random(1));
        }
        leases.forEach(
                lease -> queue.apply(new QueueCommand.AcknowledgeWith(lease, resultOf(lease.item(), resultBytes))));
        spillInFullChunks();

        ids.forEach(this::status);
        long blockBytes = Math.max(PackDirectory.BLOCK_BYTES, resultBytes + 200);
        assertThat(queue.chunks.readBytes.get()).as("each chunk once").isLessThan(storedBytes() + jobs * blockBytes);

        for (ItemId id : ids) {
            queue.chunks.readBytes.set(0);
            QueuedItem item = status(id);
            assertThat(item.result().orElseThrow()).isEqualTo(resultOf(id.number(), resultBytes));
            assertThat(item.id()).isEqualTo(id);
            assertThat(queue.chunks.readBytes.get()).isBetween((long) resultBytes, blockBytes);
        }
    }

    @Test
    void thePartOfAResultIsFoundWithoutPassingOverAllParts() {
        queue.apply(QueueCommand.Configure.keepDone(JOBS, 3_600_000));
        pushJobs(3_000);
        Lease late = queue.take(1).get(0).lease();
        Random random = new Random(1);
        for (int taken = 1; taken < ids.size(); taken += 16) {
            var running = new ArrayList<>(queue.take(16));
            Collections.shuffle(running, random);
            running.forEach(job -> queue.apply(new QueueCommand.AcknowledgeWith(job.lease(), new byte[400])));
        }
        queue.apply(new QueueCommand.AcknowledgeWith(late, Item.of("late")));
        queue.order(queue.machine.backlog().view().spills(Long.MAX_VALUE, 64 << 20, 4 << 10, id -> 0, id -> false));
        QueueView done = ((QueueSnapshot) queue.machine.freeze())
                .queues().stream().filter(QueueView::holdsDone).findFirst().orElseThrow();
        assertThat(done.fresh().cold().size()).isGreaterThan(200);

        int guessed = 0;
        for (ItemId id : ids) {
            guessed += ColdIds.likelyPart(done.fresh().cold(), id) == null ? 0 : 1;
            assertThat(status(id).id()).isEqualTo(id);
        }
        assertThat(guessed).isGreaterThan(ids.size() * 9 / 10);
        assertThat(status(ids.get(0)).result().orElseThrow())
                .as("far from its neighbours")
                .isEqualTo(Item.of("late"));
    }

    @Test
    void aWaitingJobOfABacklogCostsOneBlockAndIsNotPaced() {
        pushJobs(10_000);
        spillInFullChunks();
        status(ids.get(0));

        for (int job = 0; job < ids.size(); job += 7) {
            queue.chunks.readBytes.set(0);
            QueuedItem item = status(ids.get(job));
            assertThat(item.state()).isEqualTo(ItemState.READY);
            assertThat(item.body()).isEqualTo(Item.of("job " + job));
            assertThat(queue.chunks.readBytes.get()).isLessThan(storedBytes() / 20);
        }
        StateMachine.Reading reading =
                queue.machine.read(Position.NONE, QueueOps.encode(new Query.Status(JOBS, ids.get(5))));
        assertThat(((StateMachine.Reading.Later) reading).evaluation())
                .isNotInstanceOf(ReplicatedStateMachine.Scan.class);
    }

    @Test
    void aBlockThatHasChangedSinceItsChunkWasCheckedIsNoAnswer() {
        pushJobs(10_000);
        spillInFullChunks();
        status(ids.get(0));
        byte[] chunk = queue.chunks.stored.values().iterator().next();

        chunk[chunk.length - 1] ^= 1;

        assertThat(status(ids.get(0)).body()).as("another block").isEqualTo(Item.of("job 0"));
        assertThat(read(new Query.Status(JOBS, ids.get(9_999)))).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }
}
