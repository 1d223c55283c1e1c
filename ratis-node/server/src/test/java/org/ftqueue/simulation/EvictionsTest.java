package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.FullCluster.JOBS;
import static org.ftqueue.simulation.FullCluster.OTHER;
import static org.ftqueue.simulation.FullCluster.SMALL;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Done items and finished batches go before a push is refused, and no more of them than helps. */
@Slow
class EvictionsTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final int LARGE_BYTES = 64 << 10;

    @ParameterizedTest
    @CsvSource({"64, 8, 256, 65536, 640", "64, 16, 256, 65536, 1280", "2, 256, 0, 4096, 640", "2, 256, 32, 2048, 2500"})
    void manyTimesTheSpaceFlowsThroughAQueue(int heap, int disk, int itemMemory, int resultBytes, int jobs) {
        Keeping run = new Keeping(heap, disk, itemMemory);
        run.finish(SMALL, 1, 100);

        run.finish(JOBS, jobs, resultBytes);

        assertThat(run.outcomes(JOBS).doneEvicted())
                .isPositive()
                .isEqualTo(jobs - run.outcomes(JOBS).done());
        assertThat(run.outcomes(JOBS).done()).isGreaterThan(20);
        assertThat(run.outcomes(SMALL).done()).isOne();
    }

    @Test
    void aGrowingBacklogDisplacesDoneItemsFromTheDisk() {
        Keeping run = new Keeping(64, 8, 256);
        run.finish(JOBS, 48, LARGE_BYTES);
        QueueCommand push = new QueueCommand.Push(OTHER, List.of(new byte[16 << 10]));

        assertThat(run.repeatUntilRefused(push))
                .isGreaterThan(new Keeping(64, 8, 256).repeatUntilRefused(push) * 9 / 10);
        assertThat(run.outcomes(JOBS).done()).isLessThan(2);
    }

    @Test
    void aGrowingBacklogDisplacesDoneItemsAndFinishedBatchesFromTheHeap() {
        Keeping run = new Keeping(2, 256, 32);
        run.finish(JOBS, 300, 2_048);
        for (int number = 0; number < 200; number++) {
            run.apply(
                    new QueueCommand.OpenBatch(new BatchDefinition(Label.of(number), FullCluster.LABEL, new byte[1])));
            run.apply(new QueueCommand.CloseBatch(Label.of(number)));
        }
        assertThat(run.history().heapBytes())
                .isGreaterThan(run.world.conditions.heap().firstLimitBytes() / 2);

        run.repeatUntilRefused(delayed());

        assertThat(run.history().heapBytes())
                .isLessThan(run.world.conditions.heap().firstLimitBytes() / 16);
    }

    private static QueueCommand delayed() {
        return new QueueCommand.Push(
                OTHER, Collections.nCopies(50, new byte[100]), PushOptions.NONE.delayedBy(DAY_MILLIS));
    }

    @Test
    void itemsOnDiskDoNotGoForTheHeapOfThoseThatWillFollowThem() {
        Keeping run = new Keeping(2, 256, 96);
        run.finish(JOBS, 12, LARGE_BYTES);
        while (run.cluster.foremost().replica.heldBytes()
                        - run.cluster.foremost().replica.backlog().memory().movableBytes()
                < run.world.conditions.heap().firstLimitBytes() * 7 / 8) {
            run.apply(delayed());
        }

        run.finish(JOBS, 20, 1_000);

        assertThat(run.outcomes(JOBS).doneEvicted()).isZero();
    }

    @Test
    void spaceThatABackupStillHoldsIsNotFreedAgainAndAgain() {
        Keeping run = new Keeping(64, 32, 256);
        run.finish(JOBS, 128, LARGE_BYTES);
        assertThat(run.outcomes(JOBS).doneEvicted()).isZero();
        long pushableBytes = run.space().reserveBytes() * 3 / 4;

        run.world.await(300_000, () -> {
            run.cluster.nodes().forEach(node -> run.occupy(node, node.disk.space.pushableBytes() - pushableBytes));
            return false;
        });

        assertThat(run.outcomes(JOBS).done()).isBetween(64L, 127L);
    }

    @Test
    void doneItemsGoWhenAnotherProgramLeavesOnlyTheEndOfTheDisk() {
        Keeping run = new Keeping(64, 32, 256);
        run.finish(JOBS, 128, LARGE_BYTES);
        assertThat(run.outcomes(JOBS).doneEvicted()).isZero();
        long freeBytes = run.space().floorBytes() * 3 / 2;

        // It also takes what the nodes free of their logs.
        run.world.await(20_000, () -> {
            run.cluster.nodes().forEach(node -> run.occupy(node, node.disk.space.freeBytes() - freeBytes));
            return run.history().diskBytes() < 100L * LARGE_BYTES;
        });

        run.client.insist(new QueueCommand.Push(OTHER, List.of(new byte[LARGE_BYTES])));
    }

    /** A simulated cluster whose queues {@code jobs} and {@code small} keep their done items for a day. */
    private static final class Keeping {
        private static final int PAUSE_MILLIS = 50;

        final World world;
        final Cluster cluster;
        final Client client;
        private long unusedIndex = Long.MAX_VALUE;

        Keeping(int heapMebibytes, int diskMebibytes, int itemMemoryKibibytes) {
            world = new World(
                    new Dice(1),
                    new Conditions(
                            heapMebibytes,
                            diskMebibytes,
                            itemMemoryKibibytes,
                            16_384,
                            1,
                            100_000,
                            0,
                            Set.of(),
                            0,
                            List.of()));
            Referee referee = new Referee(world);
            referee.dropModel();
            cluster = new Cluster(world, referee);
            client = new Client(world, cluster, referee);
            client.send(Rig.founding(), founded -> client.send(Rig.raiseLevel(), raised -> {}));
            client.awaitIdle();
            Stream.of("jobs", "other", "small").map(Rig::create).forEach(client::insist);
            Stream.of(JOBS, SMALL).forEach(queue -> apply(QueueCommand.Configure.keepDone(queue, DAY_MILLIS)));
        }

        byte[] apply(QueueCommand command) {
            Outcome outcome = client.call(command);
            assertThat(outcome).isInstanceOf(Outcome.Applied.class);
            return ((Outcome.Applied) outcome).reply();
        }

        /** Runs jobs. Requires that even a large queue could push all the time. */
        void finish(QueueRef queue, int jobs, int resultBytes) {
            for (int left = jobs; left > 0; left--) {
                apply(new QueueCommand.Push(queue, List.of(new byte[100])));
                TakenItem taken = DeliveryOps.TAKE_ITEMS
                        .decodeReply(apply(
                                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queue), 1, 60_000), "worker")))
                        .get(0);
                byte[] kept = apply(new QueueCommand.AcknowledgeWith(taken.lease(), new byte[resultBytes]));
                assertThat(JobOps.ACK_WITH.decodeReply(kept)).isOne();
                world.pass(PAUSE_MILLIS);
                assertThat(cluster.foremost().services.shortage())
                        .as("%d jobs left", left)
                        .isEmpty();
            }
        }

        int repeatUntilRefused(QueueCommand push) {
            int count = 0;
            for (; client.call(push) instanceof Outcome.Applied; count++) {
                world.pass(PAUSE_MILLIS);
            }
            return count;
        }

        /** Takes space of a disk that the node cannot free. */
        void occupy(Node node, long bytes) {
            if (bytes > 0) {
                node.disk.append(unusedIndex--, (int) bytes);
            }
        }

        Outcome read(Query query) {
            return cluster.foremost().replica.staleRead(Machine.QUEUE, QueueOps.encode(query));
        }

        DiskSpace space() {
            return cluster.foremost().disk.space;
        }

        Backlog.History history() {
            return cluster.foremost().replica.backlog().view().history(null);
        }

        QueueOutcomes outcomes(QueueRef queue) {
            return ManagementOps.DESCRIBE
                    .decodeReply(((Outcome.Applied) read(new Query.Describe(queue))).reply())
                    .outcomes();
        }
    }
}
