package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.state.NumberJump;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore does to queue ids and item numbers, and which jobs its pause does not keep. */
class RestoredNumbersTest {
    /** Returns the same state at each call. */
    private static JobScenario backup(int level) {
        JobScenario jobs = new JobScenario(Level.KNOWN.get(level - 1)) {};
        jobs.queue.apply(JobScenario.pushing("kept", PushOptions.NONE));
        return jobs;
    }

    private static JobScenario restore(JobScenario jobs, int random) {
        jobs.queue.setLevel(Replica.RESTORED_LEVEL);
        jobs.queue.restart();
        jobs.queue.machine.entryBegins(1, random, RandomCommands.FIRST_DAY_MILLIS);
        return jobs;
    }

    private static int create(JobScenario jobs, String label) {
        jobs.queue.apply(Rig.create(label));
        return jobs.queue.machine.idOf(QueueRef.of(Label.of(label))).orElseThrow();
    }

    private static Lease leaseOfNewJob(JobScenario jobs) {
        jobs.queue.apply(JobScenario.pushing("new", PushOptions.NONE));
        jobs.queue.restart();
        assertThat(jobs.take().item()).as("the job of the backup").isZero();
        return jobs.take();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6, 7})
    void theLostClusterAndTwoRestoresShareNoNewNumber(int level) {
        List<JobScenario> clusters = List.of(backup(level), restore(backup(level), 77), restore(backup(level), -78));
        List<Lease> leases =
                clusters.stream().map(RestoredNumbersTest::leaseOfNewJob).toList();

        assertThat(clusters).map(jobs -> create(jobs, "mail")).doesNotHaveDuplicates();
        PagedQueue last = clusters.get(2).queue;
        leases.subList(0, 2)
                .forEach(old -> JobScenario.assertRejected(
                        last.ask(new QueueCommand.Acknowledge(old)), Reason.LEASE_LOST, "lease"));
        last.apply(new QueueCommand.Acknowledge(leases.get(2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void theJobsOfTheBackupKeepTheirKeysAndTheCountsDoNotJump(int level) {
        JobScenario jobs = backup(level);
        ItemId kept = jobs.push("kept", PushOptions.NONE);
        String key = kept.idempotencyKey(jobs.status(kept).pushedAt());

        ItemId next = restore(jobs, 77).push("new", PushOptions.NONE);
        jobs.toDisk();

        assertThat(kept.idempotencyKey(jobs.status(kept).pushedAt())).isEqualTo(key);
        assertThat(jobs.status(next).id().number()).isGreaterThan(100_000_000_000L);
        assertThat(jobs.details(JOBS).summary().pushed()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void aLostJobIsNotReportedAsEnded(int level) {
        JobScenario jobs = restore(backup(level), 77);
        jobs.push("new", PushOptions.NONE);

        for (ItemId lost : List.of(new ItemId(1, 1, 0), new ItemId(3, 0, 0))) {
            JobScenario.assertRejected(
                    jobs.read(new QueueCommand.Query.Status(JOBS, lost)), Reason.NO_SUCH_ITEM, "the id " + lost);
        }
    }

    @Test
    void theCountOfAnOutboxStillNamesItsCheckpoint() {
        JobScenario jobs = backup(7);
        int id = create(jobs, "ftq.outbox.0123456789abcdef");
        QueueRef outbox = QueueRef.of(id);
        restore(jobs, 77).queue.apply(new QueueCommand.Push(outbox, List.of(Item.of("checkpoint"))));
        jobs.queue.apply(new QueueCommand.Take(List.of(outbox), 1, HOUR_MILLIS));

        jobs.queue.apply(new QueueCommand.Acknowledge(
                new Lease(id, jobs.details(outbox).summary().pushed() - 1, 1)));

        assertThat(jobs.details(outbox).leased()).isZero();
    }

    @Test
    void restoresNeverUseTheNumbersUp() {
        int lastId = 0;
        long next = 0;
        for (int restore = 0; restore < 10_000; restore++) {
            NumberJump jump = new NumberJump(restore * 0x9E3779B9);
            lastId += jump.queuesAfter(lastId);
            next += jump.itemsFrom(next);
        }
        assertThat(lastId).isBetween(1, Integer.MAX_VALUE - 500_000_000);
        assertThat(next).isBetween(1L, 1L << 53);
    }

    @Test
    void theJobsThatDieDuringAPauseAreNamed() {
        JobScenario jobs = backup(7);
        jobs.queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        jobs.take();
        ItemId expiring = jobs.push("expiring", PushOptions.NONE.expiringAfter(5_000));
        jobs.push("safe", PushOptions.NONE.delayedBy(5_000));
        jobs.toDisk();
        RestoredQueues restored = jobs.queue.machine.restored();
        restored.pauseAll();

        assertThat(restored.endingJobs(Instant.ofEpochMilli(RandomCommands.FIRST_DAY_MILLIS)))
                .map(EndingJobs::fate, EndingJobs::examples)
                .containsExactly(
                        tuple(EndingJobs.Fate.EXPIRED, List.of(expiring)),
                        tuple(EndingJobs.Fate.LAST_LEASE, List.of(new ItemId(1, 0, 0))));
        jobs.after(HOUR_MILLIS);
        assertThat(jobs.details(JOBS).dead()).isEqualTo(2);

        jobs.queue.apply(new SqsCommands.SqsSetQueue(
                Label.of("jobs"),
                "",
                false,
                Map.of("MessageRetentionPeriod", "60"),
                Optional.empty(),
                Map.of(),
                List.of()));
        assertThat(jobs.queue.machine.restored().endingJobs(Instant.ofEpochMilli(RandomCommands.FIRST_DAY_MILLIS)))
                .containsExactly(new EndingJobs(
                        Label.of("jobs"), EndingJobs.Fate.RETENTION, 1, List.of(), Duration.ofMinutes(1)));
    }
}
