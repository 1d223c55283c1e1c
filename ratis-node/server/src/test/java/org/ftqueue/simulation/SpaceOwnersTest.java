package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.ftqueue.Dice;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.ordering.space.Reserve.Resource;
import org.ftqueue.simulation.Conditions.Handling;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever takes space counts for a queue: that queue is refused first, the refusal names it, and the remedy works. */
@Slow
class SpaceOwnersTest {
    private static final Label REPORTS = Label.of("reports");
    private static final Label SMALL = Label.of("small");
    private static final QueueCommand PUSH_REPORT = new QueueCommand.Push(QueueRef.of(REPORTS), List.of(Item.of(1)));

    /** The ways to fill the heap without a backlog, each with the words and the commands of its remedy. */
    enum Filler {
        BATCHES(
                n -> open("b" + n, REPORTS, 4_000),
                "batches; 'ftq batch remove --then LABEL' removes them",
                n -> new QueueCommand.RemoveBatch(Label.of("b" + n))),
        SCHEDULES(
                n -> schedule("s" + n, REPORTS, 4_000),
                "schedules; 'ftq schedule remove' removes them",
                n -> new QueueCommand.RemoveSchedule("s" + n)),
        UNIQUE_KEYS(
                n -> push(PushOptions.NONE.uniqueBy(longKey(n))),
                "items; consume or purge them",
                n -> new QueueCommand.Purge(QueueRef.of(REPORTS))),
        PUSH_KEYS(
                n -> push(PushOptions.NONE.onceFor(longKey(n), 3_600_000)),
                "push keys; wait until they expire, or destroy the queue",
                n -> n == 0 ? new QueueCommand.Destroy(QueueRef.of(REPORTS), false) : new QueueCommand.Create(REPORTS));

        @SuppressWarnings("ImmutableEnumChecker")
        final IntFunction<QueueCommand> add;

        final String words;

        @SuppressWarnings("ImmutableEnumChecker")
        final IntFunction<QueueCommand> remedy;

        Filler(IntFunction<QueueCommand> add, String words, IntFunction<QueueCommand> remedy) {
            this.add = add;
            this.words = words;
            this.remedy = remedy;
        }
    }

    private static Label longKey(int number) {
        return Label.of("k".repeat(240) + number);
    }

    private static QueueCommand push(PushOptions options) {
        return new QueueCommand.Push(QueueRef.of(REPORTS), List.of(new byte[0]), options);
    }

    private static QueueCommand open(String name, Label queue, int bytes) {
        return new QueueCommand.OpenBatch(new BatchDefinition(Label.of(name), queue, new byte[bytes]));
    }

    private static QueueCommand schedule(String name, Label queue, int bytes) {
        return new QueueCommand.AddSchedule(
                new ScheduleDefinition(name, new Timetable.Every(86_400_000), queue, new byte[bytes]), false);
    }

    private static Client clientOfSmallHeap() {
        World world = new World(new Dice(1), new Conditions(2, 256, 32, 16_384, 1, 100_000, 0, Set.of(), 0, List.of()));
        Referee referee = new Referee(world);
        referee.dropModel();
        Client client = new Client(world, new Cluster(world, referee), referee);
        client.send(Rig.founding(), founded -> client.send(Rig.raiseLevel(), raised -> {}));
        client.awaitIdle();
        client.insist(new QueueCommand.Create(REPORTS));
        client.insist(new QueueCommand.Create(SMALL));
        client.insist(new QueueCommand.Push(QueueRef.of(SMALL), List.of(new byte[1_000])));
        return client;
    }

    private static int fill(Client client, Filler filler) {
        int count = 0;
        while (client.call(filler.add.apply(count)) instanceof Outcome.Applied) {
            count++;
        }
        return count;
    }

    private static String refusalOfManyQueues(Client client) {
        int count = 0;
        while (client.getsSpaceFor(new QueueCommand.Create(Label.of("q" + count)))
                && client.getsSpaceFor(
                        new QueueCommand.Push(QueueRef.of(Label.of("q" + count)), List.of(new byte[2_000])))) {
            count++;
        }
        return ((Outcome.Rejected) client.lastOutcome()).hint();
    }

    @Test
    void manySmallQueuesAreNamedTogether() {
        assertThat(refusalOfManyQueues(clientOfSmallHeap()))
                .containsPattern("; \\d{3,} small queues hold \\d+ [KM]iB of heap together; ")
                .doesNotContain(" most, ");
    }

    @Test
    void aLargeQueueBesideThemIsNamedToo() {
        Client client = clientOfSmallHeap();
        for (int n = 0; n < 10; n++) {
            client.insist(open("b" + n, REPORTS, 4_000));
        }

        assertThat(refusalOfManyQueues(client)).contains(" small queues hold ", ", queue 'reports' holds most, ");
    }

    @ParameterizedTest
    @EnumSource
    void theHolderIsRefusedAndNamedAndItsRemedyWorks(Filler filler) {
        Client client = clientOfSmallHeap();
        int count = fill(client, filler);

        assertThat(((Outcome.Rejected) client.lastOutcome()).hint())
                .contains("; queue 'reports' holds most, ")
                .endsWith(" of heap, mainly in " + filler.words);
        assertThat(Client.isRejected(client.call(PUSH_REPORT), Reason.NO_SPACE)).isTrue();
        assertThat(client.call(open("other", SMALL, 10))).isInstanceOf(Outcome.Applied.class);
        assertThat(client.call(schedule("other", SMALL, 10))).isInstanceOf(Outcome.Applied.class);

        for (int n = 0; n < count; n++) {
            assertThat(client.call(filler.remedy.apply(n))).isInstanceOf(Outcome.Applied.class);
        }
        assertThat(client.call(PUSH_REPORT)).isInstanceOf(Outcome.Applied.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"BATCHES", "SCHEDULES"})
    void aRepetitionNeedsNoSpaceAndADestroyedQueueIsStillNamed(Filler filler) {
        Client client = clientOfSmallHeap();
        fill(client, filler);

        assertThat(client.call(filler.add.apply(0))).isInstanceOf(Outcome.Applied.class);

        client.insist(new QueueCommand.Destroy(QueueRef.of(REPORTS), false));
        assertThat(client.getsSpaceFor(new QueueCommand.Push(QueueRef.of(SMALL), List.of(new byte[100_000]))))
                .isFalse();
        assertThat(((Outcome.Rejected) client.lastOutcome()).hint())
                .contains("; queue 'reports' holds most, ")
                .endsWith(filler.words);
    }

    @ParameterizedTest
    @EnumSource
    void workersThatOpenBatchesDrainTheirBacklog(Resource resource) {
        FullCluster full = new FullCluster(resource);
        QueueRef followUps = FullCluster.OTHER;
        long jobs = full.items();

        for (long left = jobs; left > 0; left--) {
            Label name = Label.of("job-" + left);
            full.client.insist(new QueueCommand.Take(List.of(FullCluster.JOBS), 1, FullCluster.HOLD_MILLIS));
            Lease lease = DeliveryOps.TAKE
                    .decodeReply(((Outcome.Applied) full.client.lastOutcome()).reply())
                    .get(0)
                    .lease();
            assertThat(full.client.call(new QueueCommand.Transaction(List.of(
                            new QueueCommand.Acknowledge(lease),
                            open(name.toString(), Label.of("other"), 1),
                            new QueueCommand.Push(
                                    FullCluster.SMALL, List.of(Item.of(1)), PushOptions.NONE.inBatch(name)),
                            new QueueCommand.CloseBatch(name)))))
                    .isInstanceOf(Outcome.Applied.class);
            full.client.insist(new QueueCommand.Pop(FullCluster.SMALL, 1, false));
            full.client.insist(new QueueCommand.Pop(followUps, 1, false));
        }

        assertThat(jobs).isGreaterThan(500);
        assertThat(full.items()).isZero();
    }

    @Test
    void workersWhoseBatchesPileUpLeaveSpaceToLeaseOtherJobs() {
        Client client = clientOfSmallHeap();
        QueueRef jobs = QueueRef.of(Label.of("jobs"));
        client.insist(new QueueCommand.Create(Label.of("jobs")));
        for (int n = 0; n < 400; n++) {
            client.insist(new QueueCommand.Push(jobs, List.of(new byte[6_000])));
        }

        for (int n = 0; client.getsSpaceFor(new QueueCommand.Take(List.of(jobs), 1, 3_600_000)); n++) {
            Lease lease = DeliveryOps.TAKE
                    .decodeReply(((Outcome.Applied) client.lastOutcome()).reply())
                    .get(0)
                    .lease();
            if (!client.getsSpaceFor(new QueueCommand.Transaction(
                    List.of(new QueueCommand.Acknowledge(lease), open("b" + n, REPORTS, 4_000))))) {
                break;
            }
        }
        Outcome refusal = client.lastOutcome();

        assertThat(client.getsSpaceFor(new QueueCommand.Take(List.of(QueueRef.of(SMALL)), 1, 3_600_000)))
                .as("a take from a small queue, which got %s", refusal)
                .isTrue();
        assertThat(((Outcome.Rejected) refusal).hint()).contains("further batches; queue 'reports' holds most");
    }

    @Test
    void theSimulationTriesEverySettlement() {
        assertThat(WaysOut.SETTLEMENTS)
                .<Class<?>>map(step -> step.apply(new Lease(1, 0, 1), REPORTS).getClass())
                .contains(QueueCommand.Settlement.class.getPermittedSubclasses());
    }

    /** Returns the checks that fail in a run whose one queue fills the disk, and has batches. */
    static Set<Check> failedOnAFullDisk() {
        Conditions.Tracking batches = new Conditions.Tracking(0, 0, 0, false, 86_400_000);
        Conditions.Jobs jobs = new Conditions.Jobs(
                Label.of("jobs"),
                5_000,
                4_000,
                10,
                0,
                0,
                0,
                2,
                0,
                0,
                false,
                0,
                List.of(Handling.ABSENT),
                true,
                2_000,
                0,
                Handling.ACKNOWLEDGE,
                batches);
        Run.Result result = new Run(
                        new Dice(1), new Conditions(64, 4, 32, 16_384, 1, 1_000, 0, Set.of(), 0, List.of(jobs)))
                .complete();
        assertThat(result.reached()).contains("ways out of a full cluster");
        return result.violations().keySet();
    }

    @Test
    void theSimulationNoticesBytesWithoutAnOwner(@TempDir Path directory) throws Exception {
        PlantedBug bug = new PlantedBug(
                "statemachine/queue/view/QueueOwners.java", "parts.add(Part.inHeap(Kind.BATCHES, ofBatches));", "");

        assertThat(failedOnAFullDisk()).isEmpty();
        assertThat(bug.call(getClass(), "failedOnAFullDisk", directory)).hasToString("[OWNERS]");
    }

    @Test
    void theSimulationNoticesAConsumerWithoutAWayOut(@TempDir Path directory) throws Exception {
        PlantedBug bug = new PlantedBug(
                "statemachine/queue/view/Claims.java",
                "if (growth.queues().isEmpty()) {",
                "if (growth.queues().isEmpty() || growth.records() == 2) {");

        assertThat(bug.call(getClass(), "failedOnAFullDisk", directory))
                .asString()
                .contains(Check.CONSUMERS_WHEN_FULL.name());
    }
}
