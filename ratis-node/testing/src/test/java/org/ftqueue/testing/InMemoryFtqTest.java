package org.ftqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Groups;
import org.ftqueue.client.WorkOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FtqExtension.class)
class InMemoryFtqTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final List<byte[]> ONE = List.of(Item.of("a"));

    @BeforeEach
    void create(InMemoryFtq ftq) {
        ftq.create("jobs", "results");
    }

    @Test
    void jobsAndTheirResultsRunOnlyWhenTheTestSaysSo(InMemoryFtq ftq, FtqClient client) {
        List<String> seen = new ArrayList<>();
        client.work(WorkOptions.of("jobs").withParallel(4), item -> item.push("results", item.text() + "!"));
        client.work("results", item -> seen.add(item.text()));
        for (int round = 0; round < 50; round++) {
            ftq.push("jobs", "a", "b");
            assertThat(ftq.items("jobs"))
                    .extracting(QueuedItem::state)
                    .containsExactly(ItemState.READY, ItemState.READY);
            assertThat(ftq.runDueJobs()).isEqualTo(4);
            assertThat(seen).containsExactly("a!", "b!");
            seen.clear();
        }
    }

    @Test
    void aBusyWorkerPrefetchesNoJobsThatAnUrgentTenantWouldWaitFor(InMemoryFtq ftq, FtqClient client) {
        Label bob = Label.of("bob");
        ftq.fair("jobs").set(bob, GroupOverrides.NONE.withPriority(1)).join();
        ftq.pushInGroup("jobs", "ann", "a1", "a2", "a3", "a4");
        List<String> seen = new ArrayList<>();
        client.work("jobs", item -> {
            seen.add(item.text());
            if (item.text().equals("a2")) {
                ftq.pushInGroup("jobs", "bob", "b1", "b2");
            }
        });
        ftq.runDueJobs();
        assertThat(seen).containsExactly("a1", "a2", "b1", "b2", "a3", "a4");
    }

    @Test
    void tenantsTakeTurnsAndTheirRatesFollowTheClock(InMemoryFtq ftq, FtqClient client) {
        Groups groups = ftq.fair("jobs");
        Label ann = Label.of("ann");
        List<String> seen = new ArrayList<>();
        client.work("jobs", item -> seen.add(item.text()));
        ftq.pushInGroup("jobs", "ann", "a1", "a2", "a3");
        ftq.pushInGroup("jobs", "bob", "b1", "b2");
        ftq.runDueJobs();
        assertThat(seen).containsExactly("a1", "b1", "a2", "b2", "a3");

        groups.set(ann, GroupOverrides.NONE.withRate(Rate.parse("1/m"))).join();
        ftq.pushInGroup("jobs", "ann", "a4", "a5");
        assertThat(ftq.runDueJobs()).isOne();
        assertThat(ftq.groups("jobs")).containsExactly(groups.show(ann).join().orElseThrow());
        assertThat(ftq.groups("jobs").get(0).heldBy()).contains(GroupInfo.Limit.RATE);
        ftq.advance(Duration.ofMinutes(1));
        assertThat(ftq.runDueJobs()).isOne();

        assertThat(groups.unset(ann).join()).isTrue();
        assertThat(groups.unset(ann).join()).isFalse();
        assertThat(groups.show(ann).join()).isEmpty();
    }

    @Test
    void resultsAreKeptUntilTheClockPassesTheirTime(InMemoryFtq ftq, FtqClient client) throws Exception {
        assertThatThrownBy(() -> ftq.results("jobs")).hasMessageContaining("call keepDone");
        ftq.keepDone("jobs", Duration.ofHours(1));
        client.work("jobs", item -> item.result(item.text().repeat(65_536)));
        ItemId id = client.pushForIds(JOBS, ONE, PushOptions.NONE).join().ids().get(0);
        CompletableFuture<QueuedItem> waiting = client.status(JOBS, id, Duration.ofDays(1));
        ftq.runDueJobs();
        assertThat(waiting.get(2, TimeUnit.MINUTES).doneAt())
                .contains(ftq.clock().instant());
        ftq.advance(Duration.ofMinutes(59));
        assertThat(ftq.results("jobs")).containsExactly("a".repeat(65_536));
        ftq.advance(Duration.ofMinutes(2));
        assertThat(ftq.done("jobs")).isEmpty();
    }

    @Test
    void aBatchIsBlockedAtItsTimeLimit(InMemoryFtq ftq, FtqClient client) {
        closedBatchOfOne(client);
        ftq.advance(Duration.ofDays(30).minusMillis(1));
        assertThat(ftq.batch("b").state()).isEqualTo(BatchInfo.State.CLOSED);
        ftq.advance(Duration.ofMillis(1));
        assertThat(ftq.batch("b").timedOut()).isTrue();
        assertThat(ftq.texts("results")).isEmpty();
        client.batches().closeAlways(Label.of("b")).join();
        assertThat(ftq.texts("results")).containsExactly("follow-up");
    }

    @Test
    void aPurgeLeavesNoBatchAndNoResult(InMemoryFtq ftq, FtqClient client) {
        ftq.keepDone("jobs", Duration.ofHours(1));
        client.work("jobs", item -> {});
        ftq.push("jobs", "a");
        ftq.runDueJobs();
        closedBatchOfOne(client);
        ftq.purge();
        assertThat(ftq.done("jobs")).isEmpty();
        assertThat(ftq.items("results")).isEmpty();
        assertThat(client.batches().list().join()).isEmpty();
    }

    @Test
    void aRejectedTransactionOpensNoBatch(FtqClient client) {
        assertThatThrownBy(() -> client.transaction(List.of(
                                new QueueCommand.OpenBatch(
                                        new BatchDefinition(Label.of("b"), Label.of("results"), Item.of(""))),
                                new QueueCommand.CloseBatch(Label.of("unknown"))))
                        .join())
                .hasMessageContaining("operation 2 of 2");
        assertThat(client.batches().list().join()).isEmpty();
    }

    private static void closedBatchOfOne(FtqClient client) {
        Label name = Label.of("b");
        client.transaction(List.of(
                        new QueueCommand.OpenBatch(
                                new BatchDefinition(name, Label.of("results"), Item.of("follow-up"))),
                        new QueueCommand.Push(JOBS, ONE, PushOptions.NONE.inBatch(name)),
                        new QueueCommand.CloseBatch(name)))
                .join();
    }

    @Test
    void aFailingJobWaitsForItsBackoffAndBecomesADeadLetter(InMemoryFtq ftq, FtqClient client) {
        client.setOptions(JOBS, new QueueOptions(2, Optional.empty())).join();
        client.work("jobs", item -> {
            throw new IOException("no mail server");
        });
        ftq.push("jobs", "a");
        assertThat(ftq.runDueJobs()).isOne();
        assertThat(ftq.runDueJobs()).isZero();
        ftq.advance(Duration.ofSeconds(2));
        assertThat(ftq.runDueJobs()).isOne();
        assertThat(ftq.items("jobs")).isEmpty();
        assertThat(ftq.deadLetters("jobs").get(0).failure().orElseThrow().reason())
                .contains("no mail server");
        ftq.purge();
        assertThat(ftq.deadLetters("jobs")).isEmpty();
    }

    @Test
    void delaysEndToTheMillisecondAlsoAfterTheSessionHasExpired(InMemoryFtq ftq, FtqClient client) {
        Duration delay = Duration.ofDays(300);
        client.work("jobs", item -> {});
        client.push(JOBS, Collections.nCopies(2_500, Item.of("a")), PushOptions.NONE.delayedBy(delay.toMillis()))
                .join();
        client.push(JOBS, ONE, PushOptions.NONE.at(ftq.clock().instant().plus(delay)))
                .join();
        ftq.advance(delay.minusMillis(1));
        assertThat(ftq.runDueJobs()).isZero();
        assertThat(ftq.items("jobs")).hasSize(2_501);
        ftq.advance(Duration.ofMillis(1));
        assertThat(ftq.runDueJobs()).isEqualTo(2_501);
    }

    @Test
    void aJobIsDueAfterTheSessionHasExpired(InMemoryFtq ftq, FtqClient client) {
        client.work("jobs", item -> item.push("results", "b"));
        client.work("results", item -> {});
        for (int round = 0; round < 150; round++) {
            ftq.push("jobs", "a");
            ftq.advance(Duration.ofDays(40));
            assertThat(ftq.runDueJobs()).isEqualTo(2);
        }
    }

    @Test
    void aRateFollowsTheClock(InMemoryFtq ftq, FtqClient client) {
        client.configure(QueueCommand.Configure.pace(JOBS, Rate.perSecond(1), 0))
                .join();
        client.work("jobs", item -> {});
        ftq.push("jobs", "a", "b", "c");
        assertThat(ftq.runDueJobs()).isOne();
        ftq.advance(Duration.ofSeconds(1));
        assertThat(ftq.runDueJobs()).isOne();
    }

    @Test
    void aSchedulePushesForEachDueTime() {
        try (InMemoryFtq ftq = new InMemoryFtq(Instant.parse("2027-01-04T00:00:00Z"))) {
            ftq.create("jobs");
            ftq.client().addSchedule(schedule("0 9 * * MON-FRI")).join();
            ftq.advance(Duration.ofDays(7));
            assertThat(ftq.texts("jobs")).hasSize(5);
            ftq.client().pauseSchedule("report").join();
            ftq.advance(Duration.ofDays(7));
            ftq.client().resumeSchedule("report").join();
            ftq.advance(Duration.ofDays(1));
            assertThat(ftq.texts("jobs")).hasSize(6);
            assertThatThrownBy(() ->
                            ftq.client().replaceSchedule(schedule("61 * * * *")).join())
                    .hasCauseInstanceOf(RejectedException.class);
        }
    }

    private static ScheduleDefinition schedule(String cron) {
        return new ScheduleDefinition("report", Timetable.cron(cron, "Europe/Berlin"), Label.of("jobs"), Item.of("a"));
    }

    @Test
    void resultsInheritTheTraceUnlessTheyHaveOneOrItDoesNotFit(InMemoryFtq ftq, FtqClient client) {
        QueueRef results = QueueRef.of(Label.of("results"));
        client.push(
                        JOBS,
                        ONE,
                        PushOptions.NONE
                                .withAttribute("traceparent", "p")
                                .withAttribute("tracestate", "s")
                                .withAttribute("other", "o"))
                .join();
        String full = "x".repeat(Attributes.MAX_BYTES - 1);
        client.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {
                    item.push("results", "a");
                    item.push(
                            new QueueCommand.Push(results, ONE, PushOptions.NONE.withAttribute("traceparent", "own")));
                    item.push(new QueueCommand.Push(results, ONE, PushOptions.NONE.withAttribute("f", full)));
                })
                .ended()
                .join();
        assertThat(ftq.items("results").stream()
                        .map(item -> item.attributes().values())
                        .toList())
                .isEqualTo(List.of(
                        Map.of("traceparent", "p", "tracestate", "s"),
                        Map.of("traceparent", "own"),
                        Map.of("f", full)));
    }

    @Test
    void mistakesOfATestAreReported(InMemoryFtq ftq, FtqClient client) {
        client.work("missing", item -> {});
        assertThatThrownBy(ftq::runDueJobs).hasMessageContainingAll("a worker has ended", "missing");
        client.work("jobs", item -> item.push("jobs", "again"));
        ftq.push("jobs", "a");
        assertThatThrownBy(() -> ftq.runDueJobs(10)).hasMessageContaining("needs a delay");
        assertThatThrownBy(() -> ftq.advance(Duration.ofSeconds(-1))).hasMessageContaining("forward");
    }

    @Test
    void ratisIsNotOnTheClassPath() {
        assertThat(getClass().getResource("/org/apache/ratis/server/RaftServer.class"))
                .isNull();
    }

    @Test
    void oneTenantIsPausedRetriedMovedAndPurgedInManySteps(InMemoryFtq ftq) {
        Label ann = Label.of("ann");
        ftq.fair("tenants");
        ftq.pushInGroup("tenants", "ann", Collections.nCopies(600, "a").toArray(String[]::new));
        ftq.pushInGroup("tenants", "anna", "b");
        FtqClient client = ftq.client();
        QueueRef queue = QueueRef.of(Label.of("tenants"));
        Groups groups = client.groups(queue);
        client.takeItems(List.of(queue), 301, Duration.ofHours(1), Duration.ZERO, "w")
                .join()
                .forEach(item ->
                        client.settle(new QueueCommand.Reject(item.lease())).join());

        assertThat(groups.pause(ann).join()).isTrue();
        assertThat(groups.move(
                                ann,
                                QueueRef.of(client.create(Label.of("parked")).join()))
                        .join())
                .isEqualTo(300);
        assertThat(groups.retry(ann).join()).isEqualTo(300);
        assertThatThrownBy(groups.move(ann, queue)::join).hasCauseInstanceOf(RejectedException.class);
        assertThat(groups.purge(ann).join()).isEqualTo(300);
        assertThat(groups.resume(ann).join()).isTrue();
        assertThat(client.details(queue).join().dead()).isOne();

        Groups dead = client.groups(QueueRef.of(Label.of("tenants.dead")));
        assertThat(dead.retry(ann).join()).isZero();
        assertThat(dead.retry(Label.of("anna")).join()).isOne();
        assertThat(client.size(queue).join()).isOne();
    }

    @Test
    void aNullSettingSaysWhatIsRight(FtqClient client) {
        assertThatThrownBy(() -> client.settings(JOBS).rate(null)).hasMessageContaining("Rate.NONE");
        assertThatThrownBy(() -> client.settings(JOBS).keepDone(null)).hasMessageContaining("Duration.ZERO");
        assertThatThrownBy(() -> client.settings(JOBS).deadLetterAfter(1, null)).hasMessageContaining("label");
    }

    @Test
    void aChangeOfNamedSettingsLeavesTheOthers(FtqClient client) {
        client.settings(JOBS)
                .maxItems(1)
                .maxBytes(2)
                .deadLetterAfter(5, Label.of("results"))
                .dropExpired(true)
                .skipDead(true)
                .apply()
                .join();
        client.settings(JOBS)
                .rate(Rate.perSecond(3))
                .maxLeased(4)
                .keepDone(Duration.ofMinutes(1))
                .apply()
                .join();

        QueueDetails queue = client.details(JOBS).join();
        assertThat(queue.settings())
                .isEqualTo(new QueueSettings(false, true, 1, 2, Rate.perSecond(3), 4, 60_000, Fairness.NONE, true));
        assertThat(queue.options()).isEqualTo(new QueueOptions(5, Optional.of(Label.of("results"))));
    }
}
