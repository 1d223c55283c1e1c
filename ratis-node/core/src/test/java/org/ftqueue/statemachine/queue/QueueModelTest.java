package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clever code against dumb code. */
@Slow
class QueueModelTest {
    /** 20, and 200 with {@code -Pfull}. */
    private static final int SEEDS = Math.min(200, Integer.getInteger("ftq.sim.seeds", 500) / 25);

    private static final int COMMANDS = 1_500;

    @Test
    void theMachineAnswersAsTheModelDoes() throws IOException {
        TreeSet<String> seen = new TreeSet<>();
        for (long seed : Tier.seeds(SEEDS)) {
            run(seed, seen);
        }
        leaseAllThatAGroupMay(seen);
        purgeOneMemberOfABatch(seen);
        retryTheMemberOfABlockedBatch(seen);
        pushOneKeyToTwoBatches(seen);
        assertThat(seen)
                .as("the random commands meet every answer there is")
                .contains(
                        "Create",
                        "Create LIMIT_EXCEEDED",
                        "Destroy",
                        "Destroy NO_SUCH_QUEUE",
                        "Destroy QUEUE_NOT_EMPTY",
                        "Push",
                        "Push NO_SUCH_QUEUE",
                        "Push LIMIT_EXCEEDED",
                        "Pop",
                        "Pop NO_SUCH_QUEUE",
                        "Pop QUEUE_EMPTY",
                        "Pop NOT_AN_INT",
                        "Purge",
                        "Purge NO_SUCH_QUEUE",
                        "SetLimits",
                        "Id",
                        "Limits",
                        "Size",
                        "Size NO_SUCH_QUEUE",
                        "Top",
                        "Top NO_SUCH_QUEUE",
                        "Top QUEUE_EMPTY",
                        "Top NOT_AN_INT",
                        "Take",
                        "Take QUEUE_EMPTY",
                        "Acknowledge",
                        "Acknowledge LEASE_LOST",
                        "Release",
                        "Release LEASE_LOST",
                        "Extend",
                        "Extend LEASE_LOST",
                        "Reject",
                        "Reject LEASE_LOST",
                        "Move",
                        "Move LIMIT_EXCEEDED",
                        "Transaction",
                        "Transaction LEASE_LOST",
                        "Transaction QUEUE_EMPTY",
                        "Transaction LIMIT_EXCEEDED",
                        "SetOptions")
                .contains("PushForIds", "Push NOT_YET", "TakeItems", "GiveBack", "GiveBack LEASE_LOST")
                .contains("Pause", "Resume", "ForgetKey", "Configure")
                .contains("SetGroup", "SetGroup MALFORMED", "UnsetGroup", "ListGroups", "Configure QUEUE_NOT_EMPTY")
                .contains("a group: its rate", "a group: its limit on leased items", "a group: would exceed its limit")
                .contains("PauseGroup", "ResumeGroup", "PurgeGroup", "PurgeGroup MALFORMED", "MoveGroup")
                .contains("Checkpoint", "Checkpoint LEASE_LOST", "Status with checkpoints", "Status cancelled")
                .contains(
                        "Cancel ready",
                        "Cancel leased",
                        "Cancel delayed",
                        "RetryFromStart delayed",
                        "RetryFromStart dead")
                .contains("RETRY CHANGED", "RETRY_FROM_START CHANGED", "DELETE_DEAD CHANGED", "DELETE_RETRYING CHANGED")
                .contains("IfUnchanged", "RETRY GONE", "RETRY FAILED_AGAIN", "RETRY OTHER_STATE")
                .contains("call skipped", "call remembered", "call only pushed", "AcknowledgeAndKeep")
                .contains("conversion goes on", "conversion ended")
                .contains("dropped", "dead letters of others", "Items retrying")
                .contains("AcknowledgeWith", "AcknowledgeUnkept", "Items with a result", "evicted", "backlog opcode 9")
                .contains("Status ready", "Status leased", "Status delayed", "Status dead", "Status done")
                .contains("Status NO_SUCH_ITEM", "Status ITEM_GONE", "duplicate", "replaced")
                .contains("OpenBatch BATCH_CONFLICT", "OpenBatch BATCH_CLOSED", "CloseBatch", "RemoveBatch")
                .contains("Push NO_SUCH_BATCH", "Push BATCH_CLOSED", "Push BATCH_CONFLICT")
                .contains("batch closed", "batch timed out", "batch complete with failures", "child batch finished")
                .contains("CloseBatchAlways", "batch blocked by a failure", "batch blocked by its limit")
                .contains("batch blocked NO_SUCH_QUEUE", "batch blocked LIMIT_EXCEEDED")
                .contains(
                        "AddSchedule",
                        "AddSchedule SCHEDULE_EXISTS",
                        "AddSchedule NO_SUCH_QUEUE",
                        "AddSchedule NOT_YET")
                .contains("RemoveSchedule", "RemoveSchedule NO_SUCH_SCHEDULE")
                .contains("PauseSchedule", "PauseSchedule NO_SUCH_SCHEDULE", "ResumeSchedule")
                .contains("DeleteItems ready", "DeleteItems leased", "DeleteItems delayed", "DeleteItems dead")
                .contains("RetryItems ready", "RetryItems leased", "RetryItems delayed", "RetryItems dead")
                .contains("DeleteItems none", "RetryItems none", "RetryItems LIMIT_EXCEEDED")
                .contains("Items ready", "Items leased", "Items delayed", "Items dead", "Items NO_SUCH_QUEUE")
                .contains("Items released", "Items rejected", "Items lease expired", "Items expired")
                .contains(
                        "backlog opcode 1",
                        "backlog opcode 2",
                        "backlog opcode 3",
                        "backlog opcode 4",
                        "backlog opcode 6")
                .containsAll(
                        Stream.of("Pop", "Top", "Take", "TakeItems", "Move", "Transaction", "DeleteItems", "RetryItems")
                                .map(kind -> kind + " waits for a load")
                                .toList());
    }

    /** Random commands seldom have all groups of a queue at their limit on leased items, and nothing else in the way. */
    private static void leaseAllThatAGroupMay(TreeSet<String> seen) throws IOException {
        ModelRun run = scripted(seen);
        run.apply(new QueueCommand.Create(Label.of("jobs")));
        run.apply(FairScenario.configuring(FairScenario.FAIR.withGroupMaxLeased(1)));
        run.apply(FairScenario.pushing("a", 2, 8));
        run.apply(PagedQueue.taking(2));
        run.apply(PagedQueue.taking(2));
    }

    /** Random batches seldom end in time with both done and failed members. */
    private static void purgeOneMemberOfABatch(TreeSet<String> seen) throws IOException {
        ModelRun run = scripted(seen);
        run.apply(new QueueCommand.Create(JobScenario.THEN));
        run.apply(FairScenario.configuring(FairScenario.FAIR));
        run.apply(new QueueCommand.OpenBatch(JobScenario.batch("b")));
        run.apply(JobScenario.pushing("done", JobScenario.MEMBER));
        run.apply(JobScenario.pushing("failed", JobScenario.MEMBER.inGroup(Label.of("a"))));
        run.apply(new PurgeGroup(PagedQueue.JOBS, Label.of("a"), GroupStep.FIRST));
        run.apply(new QueueCommand.Pop(PagedQueue.JOBS, 1, false));
        run.apply(new QueueCommand.CloseBatch(JobScenario.BATCH));
    }

    /** Random batches are seldom blocked by a dead letter that is then retried. */
    private static void retryTheMemberOfABlockedBatch(TreeSet<String> seen) throws IOException {
        ModelRun run = scripted(seen);
        run.apply(new QueueCommand.Create(JobScenario.THEN));
        run.apply(new QueueCommand.OpenBatch(new BatchDefinition(JobScenario.BATCH, JobScenario.THEN, new byte[1])));
        run.apply(JobScenario.pushing("dead", JobScenario.MEMBER));
        run.apply(new QueueCommand.CloseBatch(JobScenario.BATCH));
        run.apply(PagedQueue.taking(1));
        run.apply(new QueueCommand.Reject(new Lease(1, 0, 1)));
        run.apply(new QueueCommand.Move(QueueRef.of(Label.of("jobs.dead")), PagedQueue.JOBS, 1));
        run.apply(new QueueCommand.Pop(PagedQueue.JOBS, 1, false));
    }

    /** Random pushes seldom find their unique key in another batch. After a restore, the key is free. */
    private static void pushOneKeyToTwoBatches(TreeSet<String> seen) throws IOException {
        ModelRun run = scripted(seen);
        run.apply(new QueueCommand.Create(JobScenario.THEN));
        for (String batch : List.of("first", "conflicting", "after a restore")) {
            run.nextEntry(true, batch.endsWith("restore"));
            run.apply(new QueueCommand.OpenBatch(JobScenario.batch(batch)));
            run.apply(JobScenario.pushing(
                    "a", PushOptions.NONE.inBatch(Label.of(batch)).uniqueBy(Label.of("k"))));
        }
    }

    private static ModelRun scripted(TreeSet<String> seen) throws IOException {
        Random random = new Random(1);
        ModelRun run = new ModelRun(1, random, new RandomCommands(random), seen);
        run.setLevel(Level.NEWEST);
        run.nextEntry(true, false);
        return run;
    }

    /** These queues have many chunks, tombstones and runs, and are compacted. */
    @ParameterizedTest
    @CsvSource({"false,1", "true,1", "true,90"})
    @Tag("hunt")
    void itDoesSoForLongQueues(boolean spills, int upgradeAt) throws IOException {
        for (long seed : Tier.seeds(Math.max(1, SEEDS / 16))) {
            Random random = new Random(new Random(seed).nextLong());
            ModelRun run = new ModelRun(seed, random, new RandomCommands(random), new TreeSet<>());
            if (spills) {
                run.spillAtRandom();
            }
            run.setLevel(Level.THIRD);
            for (Label label : LongQueueCommands.LABELS) {
                run.apply(new QueueCommand.Create(label));
                run.apply(new QueueCommand.SetOptions(QueueRef.of(label), new QueueOptions(1, Optional.empty())));
            }
            LongQueueCommands commands = new LongQueueCommands(random, run.model.state);
            for (int i = 1; i <= 120; i++) {
                if (i == upgradeAt) {
                    run.setLevel(Level.NEWEST);
                }
                run.nextEntry(true, i % 50 == 0);
                if (i == upgradeAt) {
                    LongQueueCommands.AT_LEVEL_4.forEach(run::apply);
                }
                run.apply(commands.next());
                if (random.nextInt(12) == 0) {
                    run.listEverything();
                    run.describeAll();
                }
                if (random.nextInt(20) == 0) {
                    run.restart();
                }
            }
            run.listEverything();
        }
    }

    /** One tenant lies in packs, one has a flood that expires at once, and one a few items that expire later. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void itDoesSoWhileAFloodExpires(long seed) throws IOException {
        Random random = new Random(seed);
        TreeSet<String> seen = new TreeSet<>();
        ModelRun run = new ModelRun(seed, random, new RandomCommands(random), seen);
        run.spillAtRandom();
        run.setLevel(Level.NEWEST);
        run.nextEntry(true, false);
        run.apply(new QueueCommand.Create(Label.of("jobs")));
        run.apply(FairScenario.configuring(FairScenario.FAIR));
        run.apply(FairScenario.pushing("packed", 200, 8));
        IntStream.range(0, 10).forEach(entry -> run.nextEntry(true, false));
        run.apply(FairScenario.expiring("flood", 1_500, 1));
        run.apply(FairScenario.expiring("few", 9, 2));
        run.apply(FairScenario.pushing("few", 9, 8));
        for (int entry = 0; entry < 40; entry++) {
            run.nextEntry(true, false);
            run.apply(PagedQueue.taking(1));
            run.describeAll();
            if (entry % 7 == 0) {
                run.restart();
            }
        }
        run.listEverything();
        assertThat(seen).contains("expiry goes on");
    }

    /** The later items in that part count for their group, and are purged with it, but overtake no earlier item. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itDoesSoWhenAPartOnDiskReachesBeyondAConversion(boolean purges) throws IOException {
        TreeSet<String> seen = new TreeSet<>();
        ModelRun run = scripted(seen);
        Query groups = new Query.ListGroups(PagedQueue.JOBS, 2, Optional.empty());
        run.apply(new QueueCommand.Create(Label.of("jobs")));
        run.apply(FairScenario.pushing("a", 50, 8));
        run.apply(FairScenario.expiring("b", FairSteps.MOST_STEPS, PagedQueue.HOUR_MILLIS));
        run.apply(FairScenario.expiring("a", 1, PagedQueue.HOUR_MILLIS));
        run.apply(FairScenario.pushing("a", 50, 8));
        run.apply(PagedQueue.taking(3));
        run.page(new BacklogCommand.SpillGroup(1, Label.of("a"), 1, 1_000, 1 << 20));

        run.apply(FairScenario.configuring(FairScenario.FAIR));
        assertThat(seen).contains("counted early");
        run.read(groups);
        run.restart();
        run.read(groups);
        run.apply(purges ? new PurgeGroup(PagedQueue.JOBS, Label.of("a"), GroupStep.FIRST) : PagedQueue.taking(1));
        IntStream.range(0, 110).forEach(take -> run.apply(PagedQueue.taking(1)));
        run.read(groups);
        run.nextEntry(true, false);
        run.read(groups);
        run.listEverything();
    }

    @Test
    void itDoesSoForALongTransaction() throws IOException {
        ModelRun run = scripted(new TreeSet<>());
        run.apply(new QueueCommand.Create(Label.of("jobs")));
        run.apply(new QueueCommand.Transaction(IntStream.range(0, 1_100)
                .<QueueCommand>mapToObj(number -> new QueueCommand.PushForIds(JobScenario.pushing(
                        "a", PushOptions.NONE.delayedBy(number % 3).uniqueBy(Label.of(number % 50)))))
                .toList()));
        run.listEverything();
    }

    @Test
    void itDoesSoBetweenARestartAndTheNextEntry() throws IOException {
        ModelRun run = scripted(new TreeSet<>());
        while (run.model.state.nowNanos == 0) {
            run.nextEntry(true, false);
        }
        run.apply(new QueueCommand.Create(Label.of("jobs")));
        run.apply(FairScenario.expiring("a", 1, 500));
        run.restart();
        run.listEverything();
    }

    /** A command without a rule compiles, and stops every replica that applies it. {@link SqsPropertyTest} has those of SQS. */
    @Test
    void randomCommandsAreOfEveryKind() {
        RandomCommands commands = new RandomCommands(new Random(1));
        Set<Class<?>> drawn = IntStream.range(0, 10 * COMMANDS)
                .mapToObj(i -> commands.command(Level.NEWEST).getClass())
                .collect(Collectors.toSet());
        assertThat(drawn)
                .containsExactlyInAnyOrderElementsOf(kinds(QueueCommand.class)
                        .distinct()
                        // SendOnceTest has a model of its own.
                        .filter(kind -> !QueueCommand.Sqs.class.isAssignableFrom(kind) && kind != SendOnce.class)
                        // RelayQueueTest has those of relays.
                        .filter(kind ->
                                kind != QueueCommand.OpenOutbox.class && kind != QueueCommand.ChangeClaims.class)
                        .toList());
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(QueueModelTest::kinds)
                : Stream.of(type);
    }

    /** With few queues, they often share dead-letter queues, and form chains and rings. Some seeds have no time of day. */
    static void run(long seed, TreeSet<String> seen) throws IOException {
        Random random = new Random(new Random(seed).nextLong());
        Dice options = new Dice(seed);
        boolean spills = options.percent(50);
        boolean groups = options.percent(67);
        boolean hasTimeOfDay = options.percent(85);
        RandomCommands commands = new RandomCommands(random, 1 + options.below(4));
        ModelRun run = new ModelRun(seed, random, commands, seen);
        if (spills) {
            run.spillAtRandom();
        }
        commands.groupItems(groups ? 8 : 0);
        if (spills && groups) {
            commands.askForSingleItems();
        }
        Optional<Query.Items> nextPage = Optional.empty();
        // Level 3 pages in other ways, and leaves its parts and its late commands to level 4.
        int upgradeAt = options.percent(50) ? COMMANDS * 2 / 3 : 1;
        run.setLevel(Level.THIRD);
        for (int i = 1; i <= COMMANDS; i++) {
            if (i == upgradeAt) {
                run.setLevel(Level.NEWEST);
            }
            run.nextEntry(hasTimeOfDay, random.nextInt(500) == 0);
            Level level = run.model.state.level;
            run.apply(commands.command(level));
            if (level.isAtLeast(Level.FOURTH)) {
                run.read(commands.jobQuery());
            }
            if (level.isAtLeast(Level.FIFTH) && groups) {
                run.read(commands.groupQuery());
            }
            run.read(commands.query());
            // Not always: a listing freezes the queues, and the next change then works on a copy.
            if (random.nextInt(4) > 0) {
                nextPage = run.list(nextPage.orElseGet(() -> commands.listing(level)));
            }
            if (random.nextInt(20) == 0) {
                run.listEverything();
                run.describeAll();
            }
            if (random.nextInt(100) == 0) {
                run.restart();
            }
        }
        run.describeAll();
    }

    static byte[] write(StateMachine.Frozen frozen) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        frozen.writeTo(new DataOutputStream(out));
        return out.toByteArray();
    }
}
