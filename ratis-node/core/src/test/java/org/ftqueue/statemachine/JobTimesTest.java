package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine.Answers;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leader and a follower measure of the commands in their log. */
class JobTimesTest {
    private static final Label LABEL = Label.of("jobs");
    private static final QueueRef JOBS = QueueRef.of(LABEL);
    private static final long FIRST_DAY_MILLIS = 1_800_000_000_000L;
    private static final long LEASE_MILLIS = 100_000;
    private static final TakeItems TAKE = new TakeItems(new Take(List.of(JOBS), 1, LEASE_MILLIS), "w1");

    private final List<OrderedEntry> log = new ArrayList<>();
    private long millis = 1_000;
    private long number;
    private Replica leader = node();
    private Replica follower = node();

    private Replica node() {
        Replica node = new Replica(Runnable::run, () -> TimeUnit.MILLISECONDS.toNanos(millis), new HeapChunks());
        node.jobMeter().enable();
        return node;
    }

    @BeforeEach
    void found() {
        List.of(Envelope.open(), Rig.founding(), Rig.raiseLevel()).forEach(this::order);
        leader.countAnew();
        follower.countAnew();
        apply(Rig.create("jobs"));
    }

    /** A snapshot has the digest of all answers too. */
    @AfterEach
    void aReplayMeasuresNothingAndReachesTheSameState() {
        Replica restarted = node();
        log.forEach(entry -> restarted.deliver(entry, Answers.IGNORED));

        assertThat(restarted.jobMeter().recent(1, 0, true)).isEqualTo(RecentJobs.NONE);
        assertThat(Rig.write(restarted.freeze())).isEqualTo(Rig.write(leader.freeze()));
    }

    private Outcome order(Envelope envelope) {
        OrderedEntry entry = Rig.entry(
                log.size() + 1, TimeUnit.MILLISECONDS.toNanos(millis), FIRST_DAY_MILLIS + millis, List.of(envelope));
        log.add(entry);
        follower.deliver(entry, Answers.IGNORED);
        return Rig.deliver(leader, entry).get(0);
    }

    private Envelope request(QueueCommand command) {
        return Rig.request(ReplicaRig.SESSION, ++number, number - 1, command);
    }

    private byte[] apply(QueueCommand command) {
        return ((Outcome.Applied) order(request(command))).reply();
    }

    private byte[] read(Query query) {
        return ((Outcome.Applied) order(Envelope.read(Machine.QUEUE, QueueOps.encode(query)))).reply();
    }

    private void push(String task, PushOptions options) {
        apply(new Push(JOBS, List.of(Item.of("{\"task\": \"" + task + "\", \"args\": []}")), options));
    }

    private Lease takeAfter(long waitMillis) {
        millis += waitMillis;
        return DeliveryOps.TAKE_ITEMS.decodeReply(apply(TAKE)).get(0).lease();
    }

    private void acknowledgeAfter(long runMillis, Lease lease) {
        millis += runMillis;
        apply(new Acknowledge(lease));
    }

    private QueueDetails details() {
        return ManagementOps.DESCRIBE.decodeReply(read(new Query.Describe(JOBS)));
    }

    private RecentJobs jobs() {
        return details().traffic().jobs();
    }

    private static Percentiles all(int count, long millis) {
        return new Percentiles(count, millis, millis, millis, millis);
    }

    private static long runMillisInHistograms(Replica node) {
        return node.jobMeter().histograms().stream()
                .mapToLong(queue -> queue.runTime().sumMillis())
                .sum();
    }

    @Test
    void aWaitOfMillisecondsIsExactInAQueueThatNeverEmpties() {
        push("mail", PushOptions.NONE);
        takeAfter(6);
        push("mail", PushOptions.NONE);
        millis += 3;
        for (int i = 1; i < 500; i++) {
            push("mail", PushOptions.NONE);
            takeAfter(3);
        }

        assertThat(jobs().waitTime()).isEqualTo(all(500, 6));
    }

    @Test
    void delayedAndDatedJobsAndRetriesWaitFromWhenTheyAreDue() {
        push("mail", PushOptions.NONE.delayedBy(20_000));
        apply(new QueueCommand.Release(takeAfter(20_007), 30_000));
        acknowledgeAfter(0, takeAfter(30_007));
        push("mail", PushOptions.NONE.at(Instant.ofEpochMilli(FIRST_DAY_MILLIS + millis + 9_000)));
        millis += 9_000;
        details();
        takeAfter(7);

        assertThat(jobs().waitTime()).isEqualTo(all(3, 7));
    }

    @Test
    void aJobWaitsWhileItsGroupIsBusy() {
        push("mail", PushOptions.NONE.inGroup(Label.of("g")));
        Lease first = takeAfter(0);
        millis += 300;
        push("mail", PushOptions.NONE.inGroup(Label.of("g")));
        acknowledgeAfter(40, first);
        takeAfter(2);

        assertThat(jobs().waitTime().maxMillis()).isEqualTo(42);
    }

    @Test
    void tasksAndWorkersAreNamedOnlyInTheDescriptionOfOneQueue() {
        push("report", PushOptions.NONE.withAttribute("trace", "{\"task\": \"no\"}"));
        Lease slow = takeAfter(0);
        millis += 4_000;
        apply(new QueueCommand.Extend(slow, LEASE_MILLIS));
        acknowledgeAfter(5_990, slow);
        push("mail", PushOptions.NONE);
        apply(new QueueCommand.Release(takeAfter(0), 0));
        apply(new QueueCommand.Reject(takeAfter(0)));
        apply(new Push(JOBS, List.of(Item.of("plain"))));
        acknowledgeAfter(10, takeAfter(0));

        assertThat(jobs().tasks())
                .containsExactly(
                        new RecentJobs.Task("mail", new RecentJobs.Attempts(0, 2, 0.2, all(2, 0))),
                        new RecentJobs.Task("report", new RecentJobs.Attempts(1, 0, 0.1, all(1, 9_990))),
                        new RecentJobs.Task("", new RecentJobs.Attempts(1, 0, 0.1, all(1, 10))));
        assertThat(jobs().workers()).containsExactly(new RecentJobs.Worker("", "w1", 0, jobs().attempts()));
        assertThat(leader.queueOverview(10).toString()).contains("9990").doesNotContain("report", "w1");
        assertThat(ManagementOps.DESCRIBE_ALL
                        .decodeReply(read(new Query.DescribeAll(new Query.ListQueues("*", 0, 10))))
                        .toString())
                .contains("9990")
                .doesNotContain("report", "w1");
        millis += 71_000;
        assertThat(jobs().workers()).isEmpty();
    }

    @Test
    void anUndoneTransactionAndARepeatedRequestCountNothing() {
        push("mail", PushOptions.NONE);
        push("mail", PushOptions.NONE);
        Acknowledge acknowledge = new Acknowledge(takeAfter(1));
        RecentJobs before = jobs();

        assertThat(order(request(new QueueCommand.Transaction(List.of(acknowledge, TAKE, acknowledge)))))
                .isInstanceOf(Outcome.Rejected.class);
        assertThat(jobs()).isEqualTo(before);

        Envelope valid = request(new QueueCommand.Transaction(List.of(acknowledge, TAKE)));
        assertThat(List.of(order(valid), order(valid))).hasOnlyElementsOfType(Outcome.Applied.class);
        assertThat(jobs().waitTime().count()).isEqualTo(2);
        assertThat(jobs().attempts().count()).isOne();
    }

    @Test
    void anExpiredLeaseFailsWithoutARunTimeUntilItsWorkerFinishes() {
        push("mail", PushOptions.NONE);
        apply(new GiveBack(takeAfter(0), GiveBack.How.UNCOUNTED, 0, ""));
        Lease late = takeAfter(0);
        millis += LEASE_MILLIS;

        assertThat(jobs().tasks())
                .containsExactly(new RecentJobs.Task("mail", new RecentJobs.Attempts(0, 1, 0.01, Percentiles.NONE)));
        assertThat(jobs().workers()).isEmpty();
        acknowledgeAfter(5, late);
        assertThat(jobs().attempts().runTime()).isEqualTo(all(1, LEASE_MILLIS + 5));
    }

    @Test
    void sqsProgramsAreMeasuredAndARepeatedReceiveCountsOnce() {
        push("mail", PushOptions.NONE);
        SqsReplies.Received first = receive("a");
        apply(new SqsCommands.SqsSettle(
                LABEL,
                "",
                List.of(new SqsCommands.Change(
                        first.epoch(), first.deliveries().get(0).lease(), 0))));
        SqsReplies.Received second = receive("b");
        apply(new SqsCommands.SqsDelete(
                LABEL,
                List.of(new SqsCommands.Handle(
                        second.epoch(), second.deliveries().get(0).lease(), Optional.empty()))));

        assertThat(jobs().waitTime()).isEqualTo(all(2, 4));
        assertThat(jobs().attempts().runTime()).isEqualTo(all(2, 12));
        assertThat(jobs().attempts().failed()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateSqsDeleteHasTheRunTimeOfItsOwnDelivery(boolean dead) {
        push("mail", PushOptions.NONE);
        SqsReplies.Received slow = receive("a");
        Lease lease = slow.deliveries().get(0).lease();
        millis += 32_000;
        apply(dead ? new QueueCommand.Reject(lease) : TAKE);
        apply(new SqsCommands.SqsDelete(LABEL, List.of(new SqsCommands.Handle(slow.epoch(), lease, Optional.empty()))));

        assertThat(jobs().attempts().runTime()).isEqualTo(all(1, 32_012));
        assertThat(jobs().workers()).extracting(RecentJobs.Worker::name).containsExactly("sqs");
    }

    @Test
    void aJobThatStopsAtACheckpointHasARunTimeAndNoOutcome() {
        push("import", PushOptions.NONE);
        Lease lease = takeAfter(0);
        millis += 90_000;
        apply(new QueueCommand.Transaction(List.of(
                new JobCommand.Checkpoint(lease, "row", "7"), new GiveBack(lease, GiveBack.How.UNCOUNTED, 0, ""))));

        assertThat(jobs().tasks())
                .containsExactly(new RecentJobs.Task("import", new RecentJobs.Attempts(0, 0, 0, all(1, 90_000))));
    }

    private SqsReplies.Received receive(String token) {
        SqsCommands.SqsReceive receive = new SqsCommands.SqsReceive(LABEL, token, 1, 30, "sqs");
        millis += 4;
        apply(receive);
        SqsReplies.Received repeated = SqsOps.RECEIVE.decodeReply(apply(receive));
        millis += 12;
        return repeated;
    }

    @Test
    void aNewLeaderHasTheFiguresAndTheHistogramsHaveEachJobOnce() {
        push("mail", PushOptions.NONE);
        push("mail", PushOptions.NONE);
        Lease running = takeAfter(0);
        acknowledgeAfter(10, takeAfter(0));
        RecentJobs before = jobs();
        Replica former = leader;
        leader = follower;
        follower = former;

        assertThat(jobs()).isEqualTo(before);
        acknowledgeAfter(990, running);
        assertThat(runMillisInHistograms(former)).isEqualTo(10);
        assertThat(runMillisInHistograms(leader)).isEqualTo(1_000);
    }

    @Test
    void waitAndRunTimeOutlastARestartFromASnapshot() throws IOException {
        push("mail", PushOptions.NONE);
        push("mail", PushOptions.NONE);
        Lease running = takeAfter(0);
        leader = node();
        leader.restore(new ByteArrayInputStream(Rig.write(follower.freeze())));
        acknowledgeAfter(50_000, running);
        takeAfter(1_000);

        assertThat(jobs().attempts().runTime()).isEqualTo(all(1, 50_000));
        assertThat(jobs().waitTime()).isEqualTo(all(1, 51_000));
    }

    @Test
    void aJobKeepsItsNameWhenItsBodyGoesToDiskWhileItRuns() {
        push("report", PushOptions.NONE);
        Lease running = takeAfter(0);
        order(Envelope.backlog(new BacklogCommand.SpillBodies(1, List.of(running.item())).encode(new HeapItemStore())));
        assertThat(leader.backlog().view().figures().items()).isOne();
        acknowledgeAfter(9, running);

        assertThat(jobs().tasks()).extracting(RecentJobs.Task::name).containsExactly("report");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobsFromDiskHaveTheirWaitAlsoInAFairQueue(boolean fair) {
        apply(QueueCommand.Configure.fairness(
                JOBS,
                new Fairness.Change(Optional.of(fair), OptionalInt.empty(), Optional.empty(), OptionalLong.empty())));
        for (int i = 0; i < 3; i++) {
            push("mail", fair ? PushOptions.NONE.inGroup(Label.of("tenant")) : PushOptions.NONE);
            millis += 2_000;
        }
        leader.backlog()
                .view()
                .spills(1 << 20, 1 << 20, 200, queue -> 0, queue -> false)
                .forEach(spill -> order(Envelope.backlog(spill)));
        assertThat(leader.backlog().view().figures().items()).isEqualTo(3);
        for (int i = 0; i < 3; i++) {
            for (Backlog.Load load : leader.backlog().view().load(new Backlog.Want(1, 1, List.of()), 1 << 20)) {
                load.read().get().join().commands().forEach(command -> order(Envelope.backlog(command)));
            }
            acknowledgeAfter(2_000, takeAfter(0));
        }

        assertThat(leader.jobMeter().histograms().get(0).waitTime().sumMillis()).isEqualTo(3 * 6_000);
        assertThat(jobs().tasks()).extracting(RecentJobs.Task::name).containsExactly("mail");
    }

    @Test
    void aDestroyedQueueLeavesNothing() {
        long emptyBytes = leader.jobMeter().heldBytes();
        push("mail", PushOptions.NONE);
        acknowledgeAfter(1, takeAfter(0));
        apply(new QueueCommand.Destroy(JOBS, false));

        assertThat(leader.jobMeter().heldBytes()).isEqualTo(emptyBytes);
    }

    @Test
    void theBacklogIsGoneAtTheRateAtWhichItShrinks() {
        assertThat(details().drainMillis()).hasValue(0);
        apply(new Push(JOBS, Collections.nCopies(120, Item.of("x"))));
        leader.markTraffic();
        assertThat(details().drainMillis()).isEmpty();
        for (int i = 0; i < 20; i++) {
            push("mail", PushOptions.NONE);
            acknowledgeAfter(250, takeAfter(0));
            acknowledgeAfter(250, takeAfter(0));
        }

        assertThat(details().drainMillis()).hasValue(50_000);
        apply(new QueueCommand.Pause(JOBS));
        assertThat(details().drainMillis()).isEmpty();
        apply(new QueueCommand.Resume(JOBS));
        apply(new Push(JOBS, Collections.nCopies(20, Item.of("x"))));
        assertThat(details().drainMillis()).isEmpty();
    }

    @Test
    void aBacklogOfSlowJobsHasAnEstimateAlsoIfNoneEndedInTheLastSeconds() {
        apply(new Push(JOBS, Collections.nCopies(104, Item.of("x"))));
        for (int i = 0; i < 3; i++) {
            acknowledgeAfter(60_000, takeAfter(0));
        }
        takeAfter(0);
        leader.markTraffic();
        millis += 15_000;

        assertThat(TimeUnit.MILLISECONDS.toMinutes(details().drainMillis().orElseThrow()))
                .isBetween(100L, 110L);
    }
}
