package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;
import static org.ftqueue.internal.worker.WorkerFixture.HOUR;
import static org.ftqueue.internal.worker.WorkerFixture.JOBS;
import static org.ftqueue.internal.worker.WorkerFixture.MINUTE;
import static org.ftqueue.internal.worker.WorkerFixture.SECOND;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.wire.ResultWait;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.wire.SqsConsumers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The diagnosis of a queue with real workers, in virtual time. It is read every few seconds, so a false alarm of a moment fails a healthy
 * row. {@code ObstacleDiagnosisTest} has the obstacles of the cursor.
 */
class DiagnosisTest {
    private static final WorkOptions SLOW_RETRIES = JOBS.withDelays(Duration.ofSeconds(20), Duration.ofSeconds(20));

    /** @param cause at the end; an alarm must have begun after a minute, and within 80 s */
    private record Row(String name, String cause, boolean alarm, String words, Consumer<Stage> setup) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Row quiet(String name, String cause, Consumer<Stage> setup) {
        return new Row(name, cause, false, "", setup);
    }

    private static Row stuck(String name, String cause, String words, Consumer<Stage> setup) {
        return new Row(name, cause, true, words, setup);
    }

    static Stream<Row> queues() {
        return Stream.of(
                quiet("idle", "idle", stage -> stage.work(10)),
                quiet("idle without a worker", "idle", stage -> {}),
                quiet("paused and empty", "paused", stage -> stage.apply(new QueueCommand.Pause(QUEUE))),
                quiet("busy", "working", stage -> stage.work(500).pushEvery(SECOND, PushOptions.NONE)),
                quiet(
                        "a backlog that drains",
                        "working",
                        stage -> stage.push(5_000).work(SECOND)),
                quiet("jobs for next week", "idle", stage -> stage.push(500, PushOptions.NONE.delayedBy(168 * HOUR))),
                quiet(
                        "a rate of two minutes",
                        "rate",
                        stage -> stage.pace("1/2m", 0).push(50).work(3 * SECOND)),
                quiet(
                        "a limit on leases",
                        "maxLeased",
                        stage -> stage.pace("none", 1).push(99).work(20 * SECOND)),
                quiet(
                        "a long job with progress",
                        "working",
                        stage -> stage.push(1).reportEvery(20 * SECOND)),
                quiet(
                        "jobs that always take two minutes",
                        "working",
                        stage -> stage.push(50).work(2 * MINUTE).warmUp(130 * SECOND)),
                quiet(
                        "a worker that starts after a long wait",
                        "working",
                        stage -> stage.push(50)
                                .warmUp(2 * MINUTE)
                                .work(40 * SECOND)
                                .warmUp(SECOND)),
                quiet(
                        "a few failures",
                        "working",
                        stage -> stage.failEveryTenth().pushEvery(SECOND, PushOptions.NONE)),
                quiet("a failure beside a long job with progress", "failing", Stage::failBesideProgress),
                quiet("a job that went back until tomorrow", "failing", Stage::postpone),
                quiet(
                        "more jobs than its worker does",
                        "behind",
                        stage -> stage.work(2 * SECOND).pushEvery(SECOND, PushOptions.NONE)),
                stuck("no worker", "noWorker", "3 jobs are ready, and no worker", stage -> stage.push(3)),
                stuck(
                        "no worker for a rate",
                        "noWorker",
                        "start a worker",
                        stage -> stage.pace("1/h", 0).push(3)),
                stuck(
                        "paused",
                        "paused",
                        "'ftq queue resume jobs'",
                        stage -> stage.apply(new QueueCommand.Pause(QUEUE))
                                .push(1)
                                .work(10)),
                stuck(
                        "a paused group beside others",
                        "groupPaused",
                        "group 'acme' is paused with 2 jobs",
                        Stage::pauseOneGroup),
                stuck(
                        "a blocked batch beside jobs that finish",
                        "batchBlocked",
                        "was not closed within its time limit; let its members finish, and close it; 'ftq batch close --always b'",
                        stage -> stage.apply(new QueueCommand.OpenBatch(
                                        new BatchDefinition(Label.of("b"), Label.of("jobs"), new byte[1])
                                                .within(Duration.ofSeconds(1))))
                                .work(500)
                                .pushEvery(SECOND, PushOptions.NONE)),
                stuck(
                        "a hung job at the limit",
                        "maxLeased",
                        "1 job is leased by ann for",
                        stage -> stage.pace("none", 1).push(2).work(HOUR)),
                stuck(
                        "a first run without an end",
                        "running",
                        "report progress",
                        stage -> stage.push(1).work(HOUR)),
                stuck(
                        "a run far longer than usual",
                        "longRun",
                        "and earlier runs took at most",
                        Stage::hangAfterShortRuns),
                stuck(
                        "a hung job while others finish",
                        "longRun",
                        "job 1-0 has run on cy for",
                        stage -> stage.hold("cy").runShortJobs()),
                stuck(
                        "a hung job behind jobs for next week",
                        "longRun",
                        "job 1-500 has run on cy for",
                        stage -> stage.push(500, PushOptions.NONE.delayedBy(168 * HOUR))
                                .hold("cy")
                                .runShortJobs()),
                stuck(
                        "a hung job beside one with progress",
                        "longRun",
                        "job 1-1 has run on cy for",
                        stage -> stage.hold("bo").report(20 * SECOND).hold("cy").runShortJobs()),
                stuck(
                        "a job whose progress has stopped while others finish",
                        "longRun",
                        "job 1-0 has run on cy for",
                        stage -> stage.hold("cy").report(HOUR).runShortJobs()),
                stuck(
                        "a hung job long after a run that timed out",
                        "longRun",
                        "has run on cy for",
                        stage -> stage.afterLongRun(new QueueCommand.Reject(new Lease(1, 0, 1)))),
                quiet(
                        "a long job with progress among short ones",
                        "working",
                        stage -> stage.hold("cy").report(20 * SECOND).runShortJobs()),
                quiet(
                        "a rare long job among short ones",
                        "working",
                        stage -> stage.afterLongRun(new QueueCommand.Acknowledge(new Lease(1, 0, 1)))),
                quiet(
                        "the backoff of an SQS consumer among short jobs",
                        "working",
                        stage -> stage.hold(SqsConsumers.workerAt("127.0.0.1")).runShortJobs()),
                stuck(
                        "a job whose progress has stopped",
                        "running",
                        "leased by ann",
                        stage -> stage.push(1).reportEvery(HOUR)),
                stuck(
                        "a group behind a dead letter",
                        "groupHeld",
                        "run 'ftq queue retry jobs 1-0', or skip",
                        stage -> stage.holdGroup("acme", 3).work(10)),
                stuck(
                        "a held group while others go on",
                        "groupHeld",
                        "group 'acme' waits for its dead letter 1-0",
                        stage -> stage.holdGroup("acme", 3).runShortJobs()),
                stuck(
                        "a held group without later jobs",
                        "groupHeld",
                        "'ftq queue delete jobs 1-0'",
                        stage -> stage.holdGroup("acme", 1)),
                stuck(
                        "a held group beside another cause",
                        "paused",
                        "also, group 'acme' waits for its dead letter 1-0",
                        stage -> stage.holdGroup("acme", 3).apply(new QueueCommand.Pause(QUEUE))),
                quiet(
                        "a dead letter that its group skips",
                        "working",
                        stage -> stage.apply(QueueCommand.Configure.skipDead(QUEUE, true))
                                .holdGroup("acme", 3)
                                .runShortJobs()),
                stuck("a group behind a retry", "groupBlocked", "such as 'acme'; last failure: ", Stage::blockGroup),
                stuck(
                        "failures behind jobs for next week",
                        "failing",
                        "no mail server",
                        stage -> stage.push(500, PushOptions.NONE.delayedBy(168 * HOUR))
                                .push(1)
                                .fail()),
                stuck(
                        "a full dead-letter queue",
                        "deadLettersFull",
                        "'ftq queue failures jobs'",
                        Stage::fillDeadLetters),
                stuck(
                        "takes without space",
                        "noSpace",
                        "too full",
                        stage -> stage.push(3).every(SECOND, () -> stage.replica.takeRefused(1))));
    }

    /** Has no default, so a new row of the workers' table does not compile without its diagnosis. */
    private static Row row(RunRules.Cause end) {
        String name = end.name();
        return switch (end) {
            case DONE -> quiet(name, "working", stage -> stage.push(3).work(10));
            case FAILED ->
                stuck(name, "failing", "no mail server", stage -> stage.push(3).fail());
            case TIMED_OUT ->
                stuck(
                        name,
                        "failing",
                        "recent runs failed",
                        stage -> stage.push(1)
                                .work(SLOW_RETRIES.withLimit(Duration.ofSeconds(2)), 4 * SECOND, item -> {}));
            // Each job becomes a dead letter, so none waits. The queue is still not healthy.
            case PERMANENT -> quiet(name, "failing", stage -> stage.push(3).reject());
            case INTERRUPTED ->
                stuck(name, "failing", "jobs go back", stage -> stage.push(1).restartWorkers());
            case WORKER_FAULT ->
                stuck(name, "failing", "'missing'", stage -> stage.push(1).pushTo("missing", 1));
            case OVERSIZED ->
                stuck(
                        name,
                        "failing",
                        "do not fit",
                        stage -> stage.fillResults().push(1).pushTo("results", 2));
            case BLOCKED ->
                stuck(
                        name,
                        "pushRefused",
                        "queue 'results' holds 1 item",
                        stage -> stage.fillResults().push(1).pushTo("results", 1));
            case BLOCKED_CHECKPOINT ->
                stuck(
                        name,
                        "failing",
                        "queue 'results' holds 1 item",
                        stage -> stage.fillResults().push(1).pushAtCheckpoint());
            case FULL_GROUP ->
                stuck(
                        name,
                        "failing",
                        "--group-max-items",
                        stage -> stage.fillGroupOfResults().push(1).pushTo("results", 1));
            case NOT_ALONE -> stuck(name, "failing", "lease expired", Stage::suspectBesideALongJob);
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachEndOfARunHasItsCause(RunRules.Cause end) {
        aQueueHasItsCause(row(end));
    }

    @ParameterizedTest
    @MethodSource("queues")
    void aQueueHasItsCause(Row row) {
        Stage stage = new Stage();
        row.setup().accept(stage);

        List<Diagnosis> firstMinute = stage.watch(54 * SECOND);
        stage.watch(26 * SECOND);
        List<Diagnosis> later = stage.watch(row.alarm() ? 45 * SECOND : 200 * SECOND);

        assertThat(firstMinute).noneMatch(Diagnosis::isStuck);
        assertThat(later).allMatch(diagnosis -> diagnosis.isStuck() == row.alarm());
        assertThat(later).noneMatch(diagnosis -> diagnosis.healthy() && diagnosis.isStuck());
        Diagnosis last = later.get(later.size() - 1);
        assertThat(last.cause()).as(last.text()).isEqualTo(row.cause());
        assertThat(later).anyMatch(diagnosis -> diagnosis.text().contains(row.words()));
    }

    @Test
    void aWaitingJobKeepsItsNumbersAndItsAlarmEndsWithTheRefusal() {
        Stage stage = new Stage().fillResults().push(1);
        stage.work(JOBS, 10, item -> {
            item.progress(7, 9, "sending");
            item.push("results", "x");
        });
        stage.watch(80 * SECOND);

        Progress progress = stage.queues.items().get(0).progress().orElseThrow();
        assertThat(progress.done()).isEqualTo(7);
        assertThat(progress.total()).isEqualTo(OptionalLong.of(9));
        assertThat(progress.text()).startsWith("the run with lease 1-0-1 is done, but cannot push: ");

        stage.queues.limit("results", 9);
        stage.watch(6 * SECOND);
        assertThat(stage.diagnosis("admin").healthy()).isTrue();
    }

    @Test
    void aNodeWithoutMarksGivesNoDiagnosis() {
        Stage stage = new Stage().push(1);
        stage.replica.omitDiagnoses();

        assertThat(stage.replica.queueOverview(9).queues())
                .isNotEmpty()
                .allMatch(queue -> queue.details().traffic().diagnosis().isEmpty());
    }

    @Test
    void theTextOfAnEarlierRunIsNoRefusal() {
        Stage stage = new Stage().fillResults().push(1).pushTo("results", 1);
        stage.watch(9 * SECOND);
        assertThat(stage.diagnosis("admin").cause()).isEqualTo("pushRefused");

        stage.workers.forEach(WorkLoop::stop);
        stage.watch(9 * SECOND);
        stage.work(HOUR).watch(80 * SECOND);

        assertThat(stage.diagnosis("admin").cause()).isEqualTo("running");
    }

    @Test
    void norIsThatOfADeadLetterWhoseDeliveriesBeginAgain() {
        Stage stage = new Stage().push(1).reportEvery(HOUR);
        Lease first = new Lease(1, 0, 1);
        stage.apply(JobCommand.Checkpoint.of(first, ResultWait.progress(Optional.empty(), first, "it is full")));
        assertThat(stage.diagnosis("admin").cause()).isEqualTo("pushRefused");

        ItemId id = stage.queues.items().get(0).id();
        stage.apply(new QueueCommand.Reject(first)).apply(new QueueCommand.RetryItems(QUEUE, List.of(id)));
        stage.work(HOUR).watch(SECOND);

        assertThat(stage.queues.items().get(0).deliveries()).isEqualTo(1);
        assertThat(stage.diagnosis("admin").cause()).isEqualTo("failing");
    }

    @Test
    void onlyAReaderOfTheTargetLearnsItsName() {
        Stage stage = new Stage().push(1);
        stage.queues.create("payroll");
        stage.pushTo("payroll", 1).watch(9 * SECOND);

        assertThat(stage.diagnosis("admin").text()).contains("job 1-0", "the right 'push' on queue 'payroll'");
        assertThat(stage.diagnosis("bob").text()).contains("job 1-0 is done").doesNotContain("payroll");
        assertThat(stage.replica
                        .queueOverview(9)
                        .queues()
                        .get(0)
                        .details()
                        .traffic()
                        .diagnosis()
                        .orElseThrow()
                        .text())
                .startsWith("a job is done")
                .doesNotContain("payroll", "bob");
    }

    @Test
    void theOldestHoldIsNamedToReadersOnlyAndItsRetryEndsTheAlarm() {
        Stage stage = new Stage()
                .holdGroup("zeta", 2)
                .warmUp(HOUR)
                .holdGroup("acme", 2)
                .work(10);

        assertThat(stage.diagnosis("admin").text())
                .startsWith("group 'zeta' waits for its dead letter 1-0, which failed 60 min ago; 2 groups are held")
                .endsWith("'ftq queue retry --all jobs' retries all");
        QueueDetails shown = stage.replica.queueOverview(9).queues().get(0).details();
        assertThat(shown.heldGroups()).isEqualTo(2);
        assertThat(shown.traffic().diagnosis().orElseThrow().text())
                .startsWith("2 groups wait for their dead letters")
                .doesNotContain("zeta", "1-0");

        // The time for which nothing has finished is no fault of the next job.
        assertThat(stage.push(1).diagnosis("admin").cause()).isEqualTo("groupHeld");

        stage.apply(new QueueCommand.RetryItems(QUEUE, List.of(ItemId.parse("1-0"), ItemId.parse("1-2"))));
        assertThat(stage.watch(90 * SECOND))
                .noneMatch(Diagnosis::isStuck)
                .last()
                .matches(Diagnosis::healthy);
    }

    @Test
    void aFormerDeadLetterQueueIsNamedOnlyToItsReaders() {
        Stage stage = new Stage().deadLettersTo("payroll").holdGroup("acme", 2).deadLettersTo("jobs.dead");

        assertThat(stage.diagnosis("admin").text()).contains("'ftq queue retry payroll 1-0'");
        assertThat(stage.diagnosis("bob").text()).contains("dead letter 1-0").doesNotContain("payroll");

        stage.apply(new QueueCommand.RetryItems(GuardedQueues.queue("payroll"), List.of(ItemId.parse("1-0"))));
        assertThat(stage.diagnosis("admin").cause()).isNotEqualTo("groupHeld");
    }

    @Test
    void deadLettersAndTheCheckpointOfAnOutboxAreNoWork() {
        Stage stage = new Stage().push(1).reject();
        stage.queues.create("ftq.outbox.0123456789abcdef");
        stage.queues.add("ftq.outbox.0123456789abcdef", "\1", PushOptions.NONE);
        stage.watch(80 * SECOND);

        assertThat(Stream.of("jobs.dead", "ftq.outbox.0123456789abcdef")
                        .map(label -> stage.diagnosis("admin", GuardedQueues.queue(label))))
                .allMatch(diagnosis -> diagnosis.healthy() && diagnosis.cause().equals("storage"));
    }

    @Test
    void aFrequentCauseHidesNoOtherInABoundedOverview() {
        Stage stage = new Stage();
        for (int i = 0; i < 30; i++) {
            stage.queues.create("q" + i);
            stage.queues.add("q" + i, "x", PushOptions.NONE);
        }
        stage.apply(new QueueCommand.Pause(GuardedQueues.queue("q29"))).watch(80 * SECOND);

        QueueOverview overview = stage.replica.queueOverview(10);

        assertThat(overview.queues())
                .hasSizeLessThanOrEqualTo(10)
                .anyMatch(queue -> queue.details().settings().paused());
        assertThat(overview.standstillsOfOthers()).containsOnlyKeys("noWorker");
        assertThat(overview.stuckCount()).isEqualTo(30);
    }

    @Test
    void aBusyQueueIsInABoundedOverviewBeforeIdleOnes() {
        Stage stage = new Stage();
        stage.replica.markOutcomes();
        for (int i = 0; i < 30; i++) {
            stage.queues.create("q" + i);
        }
        stage.queues.add("q29", "x", PushOptions.NONE);
        stage.queues.grant("q29");
        stage.work(WorkOptions.of("q29"), 10, item -> {}).warmUp(SECOND);

        assertThat(stage.replica.queueOverview(10).queues())
                .anyMatch(queue -> queue.details().summary().label().toString().equals("q29"));
    }

    @Test
    void theBacklogOfAPausedGroupHasNoTimeToDrain() {
        Stage stage = new Stage();
        stage.pauseOneGroup();
        stage.push(4_000, PushOptions.NONE.inGroup(Label.of("other"))).warmUp(25 * SECOND);

        QueueDetails queue = stage.replica.queueOverview(9).queues().get(0).details();

        assertThat(queue.traffic().diagnosis().orElseThrow().cause()).isEqualTo("groupPaused");
        assertThat(queue.traffic().popsPerSecond().orElseThrow())
                .isGreaterThan(queue.traffic().pushesPerSecond().orElseThrow());
        assertThat(queue.drainMillis()).isEmpty();
    }

    /** The queue 'jobs' on a node that marks its queues every ten seconds. Its workers are named ann. */
    private static final class Stage {
        final UnreliableCluster cluster = new UnreliableCluster();
        final GuardedQueues queues = new GuardedQueues(cluster);
        final Replica replica = cluster.replica();
        final List<WorkLoop> workers = new ArrayList<>();

        Stage() {
            queues.grant("jobs*", "results", "missing");
            queues.client = cluster.client(WorkerFixture.OPTIONS);
            replica.jobMeter().enable();
            replica.countAnew();
            cluster.announceItems();
            every(SECOND, () -> cluster.tellTimeOfDay(TimeUnit.NANOSECONDS.toMillis(cluster.nowNanos())));
            every(10 * SECOND, replica::markTraffic);
        }

        Stage every(long millis, Runnable action) {
            action.run();
            cluster.schedule(millis, () -> every(millis, action));
            return this;
        }

        void suspectBesideALongJob() {
            push(1);
            for (int crash = 0; crash < 2; crash++) {
                apply(new QueueCommand.Take(List.of(QUEUE), 1, 1));
                cluster.pass(SECOND + 1);
            }
            queues.add("results", "long", PushOptions.NONE);
            work(WorkOptions.of("results", "jobs").withParallel(2), HOUR / 2, item -> {});
        }

        List<Diagnosis> watch(long millis) {
            List<Diagnosis> seen = new ArrayList<>();
            for (long passed = 0; passed < millis; passed += 2_900) {
                cluster.pass(2_900);
                seen.add(diagnosis("admin"));
            }
            return seen;
        }

        Stage warmUp(long millis) {
            cluster.pass(millis);
            return this;
        }

        Diagnosis diagnosis(String reader) {
            return diagnosis(reader, QUEUE);
        }

        Diagnosis diagnosis(String reader, QueueRef queue) {
            Envelope read = Envelope.read(Machine.QUEUE, QueueOps.encode(new Query.Describe(queue)));
            Outcome answer = cluster.order(read.by(Optional.of(Identity.client(reader))));
            QueueDetails details = ManagementOps.DESCRIBE.decodeReply(((Outcome.Applied) answer).reply());
            return details.traffic().diagnosis().orElseThrow();
        }

        Stage apply(QueueCommand command) {
            queues.apply(command);
            return this;
        }

        Stage pace(String rate, int maxLeased) {
            return apply(QueueCommand.Configure.pace(QUEUE, Rate.parse(rate), maxLeased));
        }

        Stage push(int count) {
            return push(count, PushOptions.NONE);
        }

        Stage push(int count, PushOptions options) {
            return apply(new QueueCommand.Push(QUEUE, Collections.nCopies(count, Item.of("x")), options));
        }

        Stage pushEvery(long millis, PushOptions options) {
            return every(millis, () -> push(1, options));
        }

        Stage work(long millis) {
            return work(JOBS, millis, item -> {});
        }

        Stage work(WorkOptions options, long millis, WorkHandler handler) {
            workers.add(queues.work(options.withName("ann"), millis, handler));
            return this;
        }

        Stage fail() {
            return work(SLOW_RETRIES, 10, item -> {
                throw new IllegalStateException("no mail server");
            });
        }

        Stage reject() {
            return work(JOBS, 10, item -> {
                throw new PermanentFailureException("no such user");
            });
        }

        Stage failEveryTenth() {
            return work(SLOW_RETRIES, 10, item -> {
                if (item.id().number() % 10 == 9 && item.deliveries() == 1) {
                    throw new IllegalStateException("try again");
                }
            });
        }

        Stage pushTo(String target, int count) {
            return work(
                    SLOW_RETRIES, 10, item -> Collections.nCopies(count, "x").forEach(body -> item.push(target, body)));
        }

        Stage pushAtCheckpoint() {
            queues.workOnThreads(JOBS, item -> {
                item.push("results", "x");
                item.checkpoint("sent", "1");
            });
            return this;
        }

        Stage reportEvery(long millis) {
            return work(HOUR).warmUp(100).report(millis);
        }

        /** Pushes a job, which this worker takes and does not end. */
        Stage hold(String worker) {
            return push(1).apply(new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QUEUE), 1, HOUR), worker));
        }

        /** Pushes jobs to a group, and rejects the first. */
        Stage holdGroup(String group, int count) {
            Lease first = new Lease(
                    1,
                    replica.queueOverview(9).queues().get(0).details().summary().pushed(),
                    1);
            return push(count, PushOptions.NONE.inGroup(Label.of(group)))
                    .apply(new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QUEUE), 1, HOUR), "ann"))
                    .apply(new QueueCommand.Reject(first));
        }

        Stage deadLettersTo(String label) {
            return apply(new QueueCommand.SetOptions(QUEUE, new QueueOptions(20, Optional.of(Label.of(label)))));
        }

        Stage runShortJobs() {
            return work(10).pushEvery(SECOND, PushOptions.NONE);
        }

        /** The first run ends after two minutes, and has left the recent figures when the second begins. */
        void afterLongRun(QueueCommand end) {
            hold("bo").warmUp(2 * MINUTE).apply(end).warmUp(20 * MINUTE);
            hold("bo").warmUp(SECOND).apply(new QueueCommand.Acknowledge(new Lease(1, 1, 1)));
            hold("cy").runShortJobs();
        }

        Stage report(long millis) {
            return every(
                    millis,
                    () -> apply(JobCommand.Checkpoint.of(
                            new Lease(1, 0, 1), new Progress(cluster.nowNanos(), OptionalLong.empty(), ""))));
        }

        /** Each worker gives its job back, as when its process is stopped. */
        Stage restartWorkers() {
            int[] delivery = {0};
            return every(15 * SECOND, () -> {
                if (delivery[0] > 0) {
                    apply(WorkRequests.untouched(new Lease(1, 0, delivery[0])));
                }
                delivery[0]++;
                apply(new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QUEUE), 1, MINUTE), "ann"));
            });
        }

        void failBesideProgress() {
            push(1).reportEvery(20 * SECOND).push(1).reject();
        }

        void postpone() {
            push(1).work(JOBS.withDelays(Duration.ofDays(1), Duration.ofDays(1)), 10, item -> {
                throw new IllegalStateException("not today");
            });
        }

        void hangAfterShortRuns() {
            push(3).work(JOBS.withCount(3), 2 * SECOND, item -> {}).warmUp(30 * SECOND);
            push(1).work(HOUR);
        }

        void pauseOneGroup() {
            queues.makeFair("jobs", Fairness.Change.NONE);
            apply(new GroupCommand.PauseGroup(QUEUE, Label.of("acme")));
            push(2, PushOptions.NONE.inGroup(Label.of("acme"))).work(10);
            pushEvery(SECOND, PushOptions.NONE.inGroup(Label.of("other")));
        }

        void blockGroup() {
            push(3, PushOptions.NONE.inGroup(Label.of("acme"))).fail();
        }

        void fillDeadLetters() {
            queues.create("jobs.dead");
            queues.limit("jobs.dead", 1);
            push(2).reject();
        }

        Stage fillResults() {
            queues.limit("results", 1);
            queues.add("results", "x", PushOptions.NONE);
            return this;
        }

        Stage fillGroupOfResults() {
            queues.makeFair("results", Fairness.Change.NONE.withGroupMaxItems(1));
            queues.add("results", "x", PushOptions.NONE);
            return this;
        }
    }
}
