package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.observe.failure.ReasonSample;
import org.ftqueue.ordering.Claim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A repaired job is the same job, and a repair acts only on what was seen. */
class JobRepairTest extends LongJobScenario {
    JobRepairTest() {
        super(Level.NEWEST);
    }

    private QueuedItem dead(String body, PushOptions options) {
        ItemId id = push(body, options);
        Lease lease = take();
        save(lease, "charged", "7");
        queue.apply(new QueueCommand.GiveBack(lease, QueueCommand.GiveBack.How.REJECT, 0, "wrong address"));
        return status(id);
    }

    private static Repair repair(Repair.Action action, String body, QueuedItem... jobs) {
        return new Repair(
                JOBS,
                action,
                Stream.of(jobs)
                        .map(job -> new Repair.Target(SeenJob.of(job), Item.of(body)))
                        .toList());
    }

    private List<Repair.Verdict> apply(Repair repair) {
        return ItemOps.REPAIR.decodeReply(queue.apply(repair));
    }

    @ParameterizedTest
    @CsvSource({"false, 10", "false, 9000", "true, 10", "true, 9000"})
    void aDeadLetterOnDiskKeepsAllButItsBody(boolean fair, int bodyBytes) {
        queue.apply(QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(fair)));
        open();
        QueuedItem before =
                dead("x".repeat(bodyBytes), MEMBER.inGroup(Label.of("acme")).withAttribute("trace", "a1"));
        toDisk();

        assertThat(apply(repair(Repair.Action.RETRY, "fixed", before))).containsExactly(Repair.Verdict.CHANGED);
        toDisk();
        queue.restart();

        QueuedItem after = deliver(JOBS).item();
        assertThat(Item.text(after.body())).isEqualTo("fixed");
        assertThat(kept(after)).isEqualTo(kept(before));
        assertThat(List.of(show().pending(), show().failed())).containsExactly(1L, 0L);
    }

    private static List<Object> kept(QueuedItem job) {
        return List.of(
                job.idempotencyKey(), job.group(), job.attributes(), job.batch(), job.checkpoints(), job.failure());
    }

    @ParameterizedTest
    @EnumSource(Repair.Action.class)
    void aJobThatRunsOrHasFailedAgainIsLeftAlone(Repair.Action action) {
        QueuedItem seen = dead("job", PushOptions.NONE);
        Repair late = repair(action, "", seen);
        queue.apply(new QueueCommand.RetryItems(JOBS, late.ids()));
        assertThat(apply(late)).containsExactly(Repair.Verdict.OTHER_STATE);
        Lease lease = take();
        assertThat(apply(late)).containsExactly(Repair.Verdict.OTHER_STATE);
        queue.machine.entryBegins(0, 0, SeenJob.of(seen).failedAtMillis() + 1);
        queue.apply(new QueueCommand.Reject(lease));

        assertThat(apply(late)).containsExactly(Repair.Verdict.FAILED_AGAIN);
        assertThat(Item.text(status(seen.id()).body())).isEqualTo("job");
    }

    @Test
    void aBodyThatDoesNotFitChangesNothing() throws IOException {
        QueuedItem first = dead("a", PushOptions.NONE);
        QueuedItem second = dead("b", PushOptions.NONE);
        String largest = "x".repeat(Item.MAX_BYTES);
        queue.apply(new QueueCommand.Configure(
                JOBS, Optional.empty(), Optional.empty(), OptionalLong.of(1), OptionalLong.empty()));

        assertRejected(repair(Repair.Action.RETRY, largest, first), Reason.TOO_LARGE, "shorten it");
        assertRejected(repair(Repair.Action.RETRY, "c", first, second), Reason.LIMIT_EXCEEDED, "do not fit");

        assertThat(apply(repair(Repair.Action.RETRY_FROM_START, largest, first)))
                .containsExactly(Repair.Verdict.CHANGED);
        assertThat(deliver(JOBS).item().checkpoints()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, false, 0", "true, true, 1", "false, false, 1"})
    void theKeysOfImportsGoWithTheirQueueFromLevel7UnlessThereAreItems(boolean newest, boolean hasItem, int left) {
        PagedQueue paged = new PagedQueue(newest ? Level.NEWEST : Level.SIXTH);
        Label keys = Label.of("jobs.import-keys");
        paged.apply(new QueueCommand.Create(keys));
        paged.apply(
                new QueueCommand.Push(QueueRef.of(keys), List.of(Item.of(0)), PushOptions.NONE.onceFor(keys, 1_000)));
        if (!hasItem) {
            paged.apply(new QueueCommand.Pop(QueueRef.of(keys), 1, false));
        }

        paged.apply(new QueueCommand.Destroy(JOBS, false));

        assertThat(paged.machine.queueCount()).isEqualTo(left);
        assertThat(paged.machine.needsTime()).isEqualTo(left > 0);
    }

    @Test
    void aQueueWithSettingsIsNotTakenForTheKeysOfImports() {
        Label keys = Label.of("jobs.import-keys");
        queue.apply(new QueueCommand.Create(keys));
        queue.apply(QueueCommand.Configure.fairness(QueueRef.of(keys), Fairness.Change.NONE.withFair(true)));

        queue.apply(new QueueCommand.Destroy(JOBS, false));

        assertThat(details(QueueRef.of(keys)).settings().fairness().fair()).isTrue();
    }

    @Test
    void aDeadLetterThatWasMovedCanBeDeleted() {
        Repair deletion = repair(Repair.Action.DELETE_DEAD, "", dead("job", PushOptions.NONE));
        Label all = Label.of("all.dead");
        queue.apply(new QueueCommand.Create(all));
        queue.apply(new QueueCommand.Move(QueueRef.of(Label.of("jobs.dead")), QueueRef.of(all), 1));

        assertThat(apply(new Repair(QueueRef.of(all), deletion.action(), deletion.jobs())))
                .containsExactly(Repair.Verdict.CHANGED);
    }

    @Test
    void aMessageThatDiedBeforeFairnessReturnsToItsTenant() {
        QueuedItem message = dead("job", PushOptions.NONE.withAttribute(SqsCommands.GROUP_ID, "acme"));
        queue.apply(QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)));
        toDisk();

        apply(repair(Repair.Action.RETRY, "fixed", message));

        assertThat(deliver(JOBS).item().group()).contains(Label.of("acme"));
    }

    @Test
    void newBodiesAreChargedToTheQueueThatGetsThem() {
        Repair retry = repair(Repair.Action.RETRY, "fixed", dead("job", PushOptions.NONE));
        Repair byDeadLetters = new Repair(QueueRef.of(Label.of("jobs.dead")), retry.action(), retry.jobs());

        assertThat(queue.claims(byDeadLetters)).extracting(Claim::queueId).containsOnly(1);
        toDisk();
        assertThat(queue.claims(byDeadLetters)).extracting(Claim::queueId).containsOnly(1);
    }

    @Test
    void reasonsThatAreCutAlikeHaveDifferentHashes() {
        List<ReasonSample.Line> lines = new ArrayList<>();
        for (String end : List.of("400", "503")) {
            ItemId id = push("job", PushOptions.NONE);
            queue.apply(new QueueCommand.GiveBack(take(), QueueCommand.GiveBack.How.REJECT, 0, "x".repeat(200) + end));
            ReasonSample page = new ReasonSample();
            page.add(status(id));
            lines.addAll(page.mostFrequent());
        }

        assertThat(lines.get(0).text()).isEqualTo(lines.get(1).text());
        assertThat(lines.get(0).hash()).isNotEqualTo(lines.get(1).hash());
    }
}
