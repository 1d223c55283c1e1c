package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.FullCluster.JOBS;
import static org.ftqueue.simulation.FullCluster.SMALL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.space.Reserve.Resource;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A full heap or disk has a way out from inside, whatever clients do. */
@Slow
class FullClusterTest {
    private static final int ROUNDS = 150;

    static Stream<Arguments> commands() {
        return RepeatedCommands.ROUNDS.keySet().stream()
                .flatMap(type -> Stream.of(Resource.values()).map(resource -> Arguments.of(type, resource)));
    }

    @Test
    void everyCommandIsRepeated() {
        assertThat(QueueOps.all()).allMatch(op -> op.isQuery() || RepeatedCommands.ROUNDS.containsKey(op.type()));
    }

    @ParameterizedTest
    @EnumSource
    void allCommandsInTurnLeaveTheClusterDrainable(Resource resource) {
        FullCluster full = new FullCluster(resource);

        RepeatedCommands.ROUNDS.values().forEach(rounds -> {
            full.fill();
            for (int round = 0; round < 20; round++) {
                rounds.accept(full, round);
            }
        });

        full.assertDrainable();
    }

    @Tag("hunt")
    @ParameterizedTest
    @MethodSource("commands")
    void aRepeatedCommandLeavesSmallQueuesWorkingAndTheClusterDrainable(Class<?> command, Resource resource) {
        FullCluster full = new FullCluster(resource);

        for (int round = 0; round < ROUNDS; round++) {
            RepeatedCommands.ROUNDS.get(command).accept(full, round);
        }

        full.client.insist(new QueueCommand.Push(SMALL, List.of(new byte[10])));
        assertThat(full.take(SMALL)).hasSize(1);
        if (command == PauseGroup.class) {
            RepeatedCommands.resumeGroups(full, ROUNDS);
        }
        full.assertDrainable();
    }

    @ParameterizedTest
    @EnumSource
    void theRefusalNamesTheQueueThatHoldsMost(Resource resource) {
        assertThat(new FullCluster(resource).refusal.hint())
                .contains("; queue 'jobs' holds most, ")
                .endsWith("iB of " + resource.name().toLowerCase(Locale.ROOT)
                        + ", mainly in items; consume or purge them");
    }

    @ParameterizedTest
    @EnumSource
    void workersPushSmallerResultsEvenToTheFullQueue(Resource resource) {
        FullCluster full = new FullCluster(resource);
        Function<Lease, Stream<QueueCommand>> finish = lease ->
                Stream.of(new QueueCommand.Acknowledge(lease), new QueueCommand.Push(JOBS, List.of(new byte[2])));
        List<TakenItem> first = full.take(JOBS);

        assertThat(full.settle(first, finish)).isTrue();
        full.settle(first, finish);
        assertThat(full.client.lastOutcome()).matches(outcome -> Client.isRejected(outcome, Reason.LEASE_LOST));
        for (long left = full.items() / FullCluster.BATCH; left > 1; left--) {
            assertThat(full.settle(full.take(JOBS), finish))
                    .as("%s", full.client.lastOutcome())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void deleteAndPurgeWorkAfterAllJobsHaveFailed(Resource resource) {
        FullCluster full = new FullCluster(resource);
        for (int round = 0; round < ROUNDS; round++) {
            full.settle(full.take(JOBS), lease -> Stream.of(RepeatedCommands.failure(lease)));
        }
        long items = full.items();

        assertThat(full.succeeds(new QueueCommand.DeleteItems(
                        JOBS, List.of(ItemId.parse("1-0"), ItemId.parse("1-" + (items - 2))))))
                .isTrue();
        assertThat(full.items()).isEqualTo(items - 2);
        assertThat(full.succeeds(new QueueCommand.Purge(JOBS))).isTrue();
        full.assertDrainable();
    }

    @ParameterizedTest
    @EnumSource
    void aFairQueueThatHasFilledTheClusterIsNamedAndCanBeDrained(Resource resource) {
        FullCluster full = new FullCluster(
                resource,
                QueueCommand.Configure.fairness(
                        JOBS, Fairness.Change.NONE.withFair(true).withGroupMaxLeased(20)));
        assertThat(full.refusal.hint())
                .contains("queue 'jobs' holds most")
                .endsWith("its largest group is the unnamed one, with " + full.items() + " items");
        assertThat(full.succeeds(new QueueCommand.Push(
                        JOBS, List.of(new byte[10]), PushOptions.NONE.inGroup(Label.of("quiet")))))
                .as("%s", full.client.lastOutcome())
                .isTrue();
        assertThat(full.succeeds(new GroupCommand.PauseGroup(JOBS, Label.of("quiet"))))
                .isTrue();
        full.client.insist(new GroupCommand.ResumeGroup(JOBS, Label.of("quiet")));
        full.client.insist(new QueueCommand.Push(SMALL, List.of(new byte[10])));
        full.assertDrainable();
    }

    @Test
    void aQueueStaysOrderedIfTheHeapCannotHoldItAsAFairOne() {
        FullCluster full = new FullCluster(
                Resource.HEAP, new QueueCommand.Push(FullCluster.OTHER, Collections.nCopies(1_000, new byte[1])));
        QueueCommand makeFair = QueueCommand.Configure.fairness(FullCluster.OTHER, Fairness.Change.NONE.withFair(true));

        assertThat(full.client.call(makeFair))
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        refusal -> assertThat(refusal.hint())
                                .contains("would take 47 KiB more of heap, and 0 KiB are free"));
        assertThat(full.succeeds(new QueueCommand.UnsetGroup(FullCluster.OTHER, Label.of("a"))))
                .isFalse();
        full.client.insist(new QueueCommand.Purge(JOBS));
        assertThat(full.succeeds(makeFair)).isTrue();
        full.assertDrainable();
    }

    @Test
    void workersPushResultsToFairQueuesUnlessTheseEnlargeALargeOne() {
        Fairness.Change fair = Fairness.Change.NONE.withFair(true);
        PushOptions tenant = PushOptions.NONE.inGroup(Label.of("tenant"));
        List<QueueRef> fillers = IntStream.range(0, 20)
                .mapToObj(number -> QueueRef.of(Label.of("filler" + number)))
                .toList();
        List<QueueCommand> first = new ArrayList<>(List.of(
                QueueCommand.Configure.fairness(JOBS, fair),
                QueueCommand.Configure.fairness(SMALL, fair),
                new QueueCommand.Push(JOBS, List.of(new byte[100]), tenant),
                new QueueCommand.Push(FullCluster.OTHER, List.of(new byte[100]))));
        IntStream.range(0, fillers.size()).forEach(number -> first.add(Rig.create("filler" + number)));
        FullCluster full = new FullCluster(Resource.HEAP, first.toArray(QueueCommand[]::new));
        Lease ofFair = full.take(JOBS).get(1).lease();
        Lease ofPlain = full.take(FullCluster.OTHER).get(0).lease();
        // Keys stay in the heap, so small queues use up half of the reserve with them.
        for (int round = 0; round < 60; round++) {
            PushOptions key = PushOptions.NONE.onceFor(Label.of("k".repeat(100) + round), 3_600_000);
            fillers.forEach(filler -> full.succeeds(new QueueCommand.Push(filler, List.of(new byte[1]), key)));
        }
        List<byte[]> one = List.of(new byte[2]);

        assertThat(finishes(full, ofFair, new QueueCommand.Push(JOBS, List.of(new byte[2], new byte[2]), tenant)))
                .isFalse();
        assertThat(finishes(full, ofFair, new QueueCommand.Push(JOBS, one, PushOptions.NONE.inGroup(Label.of("new")))))
                .isFalse();
        assertThat(finishes(full, ofPlain, new QueueCommand.Push(JOBS, one, tenant)))
                .isFalse();
        assertThat(full.client.lastOutcome()).matches(outcome -> Client.isRejected(outcome, Reason.NO_SPACE));

        assertThat(full.succeeds(new QueueCommand.Create(FullCluster.LABEL))).isTrue();
        assertThat(finishes(full, ofFair, new QueueCommand.Push(JOBS, one, tenant)))
                .isTrue();
        assertThat(finishes(full, ofPlain, new QueueCommand.Push(SMALL, Collections.nCopies(60, new byte[1]), tenant)))
                .isTrue();
    }

    private static boolean finishes(FullCluster full, Lease lease, QueueCommand result) {
        return full.succeeds(new QueueCommand.Transaction(List.of(new QueueCommand.Acknowledge(lease), result)));
    }

    @ParameterizedTest
    @EnumSource
    void followUpsComeEvenToTheFullQueue(Resource resource) {
        BatchDefinition batch = new BatchDefinition(Label.of("b"), FullCluster.LABEL, new byte[1_000]);
        BatchDefinition late = new BatchDefinition(Label.of("late"), FullCluster.LABEL, new byte[1_000])
                .withAlways()
                .within(Duration.ofMinutes(5));
        FullCluster full = new FullCluster(
                resource,
                new QueueCommand.OpenBatch(batch),
                new QueueCommand.OpenBatch(late),
                new QueueCommand.Push(SMALL, List.of(new byte[1]), PushOptions.NONE.inBatch(batch.name())));
        long items = full.items();

        assertThat(full.succeeds(new QueueCommand.CloseBatch(batch.name()))).isTrue();
        assertThat(full.settle(full.take(SMALL), lease -> Stream.of(new QueueCommand.Acknowledge(lease))))
                .isTrue();
        assertThat(full.items()).isEqualTo(items);

        full.world.pass(late.withinMillis());
        assertThat(full.items()).isEqualTo(items + 1);
    }

    @ParameterizedTest
    @EnumSource
    void doneItemsGiveWayToNewOnes(Resource resource) {
        FullCluster full = new FullCluster(resource, QueueCommand.Configure.keepDone(JOBS, PushOptions.MAX_MILLIS));
        long items = full.items();
        full.assertDrainable();

        for (int second = 0; second < 60 && full.items() < items * 3 / 4; second++) {
            full.world.pass(1_000);
            full.fill();
        }

        assertThat(full.items()).as("%s", full.client.lastOutcome()).isGreaterThanOrEqualTo(items * 3 / 4);
    }
}
