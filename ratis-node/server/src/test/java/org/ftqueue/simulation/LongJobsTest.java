package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.FullCluster.JOBS;
import static org.ftqueue.simulation.FullCluster.SMALL;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.RequestId;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.space.Reserve.Resource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jobs with checkpoints outlast faults, and finish in a cluster whose heap or disk is full. */
@Slow
class LongJobsTest {

    private static final QueueCommand TAKE =
            new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 1, 3_600_000), "");

    private static TakenItem taken(Outcome outcome) {
        return ItemCodec.decodeTaken(Script.applied(outcome).reply()).get(0);
    }

    private static QueueCommand step(Lease lease, int number, int pushedBytes) {
        return new QueueCommand.Transaction(List.of(
                Checkpoint.of(lease, "step " + number, "true"),
                new QueueCommand.Push(JOBS, List.of(new byte[pushedBytes]))));
    }

    @Test
    void aRepeatedCheckpointPushesOnceAndUndoesNoLaterValue() {
        Script script = new Script();
        script.call(Script.push("job"));
        Lease lease = taken(script.call(TAKE)).lease();
        Envelope save = Envelope.command(
                Machine.QUEUE, new RequestId(script.openSession(), 1), 0, QueueOps.encode(step(lease, 1, 1)));
        Position first = Script.applied(script.ask(save)).position();
        for (int value = 1; value <= 30; value++) {
            script.call(Checkpoint.of(lease, "step 1", "" + value));
        }

        script.cutPower();

        assertThat(Script.applied(script.ask(save)).position()).isEqualTo(first);
        assertThat(script.size()).isOne();
        script.call(new QueueCommand.Release(lease, 0));
        assertThat(taken(script.call(TAKE)).item().checkpoints()).isEqualTo(Map.of("step 1", "30"));
        script.assertReplicasEqual();
    }

    @ParameterizedTest
    @EnumSource
    void aJobPushesAsMuchAsItWillFreeAndItsProgressIsDropped(Resource resource) {
        FullCluster full =
                new FullCluster(resource, QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)));
        TakenItem job = taken(full.client.call(TAKE));
        Lease lease = job.lease();
        full.useHalfOfTheReserve(lease);
        int half = job.item().length() / 2;

        assertThat(Stream.of(1, 2, 3).map(number -> full.succeeds(step(lease, number, half))))
                .containsExactly(true, true, false);

        Checkpoint progress = Checkpoint.of(lease, new Progress(1, OptionalLong.empty(), ""));
        assertThat(QueueReplies.decodeNumber(
                        Script.applied(full.client.call(progress)).reply()))
                .isZero();
        assertThat(full.succeeds(new QueueCommand.Push(SMALL, List.of(new byte[10]))))
                .isTrue();
        assertThat(full.succeeds(new Cancel(JOBS, List.of(job.item().id())))).isTrue();
        assertThat(full.client.call(progress)).asString().contains("was cancelled");
        assertThat(full.client.call(step(lease, 3, half))).asString().contains("was cancelled");
    }

    @ParameterizedTest
    @EnumSource
    void longJobsMakeSpaceForPushesAgain(Resource resource) {
        FullCluster full = new FullCluster(resource);
        full.useHalfOfTheReserve(taken(full.client.call(TAKE)).lease());

        while (!full.succeeds(new QueueCommand.Push(JOBS, List.of(new byte[1])))) {
            List<TakenItem> jobs = full.take(JOBS);
            assertThat(full.settle(jobs, lease -> Stream.of(Checkpoint.of(lease, "a", "1".repeat(500))))
                            && full.succeeds(step(jobs.get(0).lease(), 1, 1))
                            && full.settle(jobs, lease -> Stream.of(new QueueCommand.Acknowledge(lease))))
                    .as("%s", full.client.lastOutcome())
                    .isTrue();
            full.world.pass(100);
        }
    }

    @Test
    void jobsThatSaveMuchAndFailLeaveSpaceForSmallQueues() {
        FullCluster full = new FullCluster(Resource.DISK);

        while (full.client.call(TAKE) instanceof Outcome.Applied take) {
            Lease lease = taken(take).lease();
            Script.applied(full.client.call(Checkpoint.of(lease, "a", "1".repeat(20_000))));
            full.client.insist(new QueueCommand.Reject(lease));
        }

        assertThat(full.succeeds(new QueueCommand.Push(SMALL, List.of(new byte[10]))))
                .isTrue();
    }

    @Test
    void whenValuesCanGrowNoMoreOthersAreStoredAndJobsAreCancelled() {
        FullCluster full = new FullCluster(Resource.DISK);
        List<Lease> leases = Stream.generate(() -> taken(full.client.call(TAKE)).lease())
                .limit(100)
                .toList();

        long saved = leases.stream()
                .takeWhile(lease -> full.succeeds(Checkpoint.of(lease, "a", "1".repeat(10_000))))
                .count();

        assertThat(full.client.lastOutcome()).asString().contains("rejects checkpoints that grow");
        Script.applied(full.client.call(Checkpoint.of(leases.get((int) saved), "row", "1000")));
        Script.applied(full.client.call(Checkpoint.of(leases.get((int) saved - 1), "a", "2".repeat(10_000))));
        Script.applied(full.client.call(Checkpoint.of(leases.get(0), "a", "2".repeat(10_000))));
        full.world.pass(1_000);
        Script.applied(full.client.call(Checkpoint.of(leases.get((int) saved), "a", "1".repeat(10_000))));
        long items = full.items();
        Script.applied(full.client.call(new Cancel(JOBS, List.of(ItemId.parse("1-0"), ItemId.parse("1-500")))));
        assertThat(full.items()).isEqualTo(items - 2);
    }
}
