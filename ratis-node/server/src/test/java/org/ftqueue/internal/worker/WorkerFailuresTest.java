package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is at fault: the item or the worker. One delivery is allowed, so whatever is counted makes a dead letter. */
class WorkerFailuresTest extends WorkerFixture {
    private static final WorkHandler BROKEN = item -> {
        throw new WorkerFaultException("no converter");
    };

    @BeforeEach
    void allowOneDelivery() {
        allowDeliveries(1);
    }

    private static Throwable endOf(WorkLoop loop) {
        assertThat(loop.ended()).isCompletedExceptionally();
        return loop.ended().handle((none, thrown) -> thrown).join();
    }

    private void assertUntouched(String... bodies) {
        assertThat(items()).allMatch(item -> item.state() == ItemState.READY && item.deliveries() == 0);
        assertThat(popAll(QUEUE)).containsExactly(bodies);
    }

    private String storedReason() {
        return firstLine(items().get(0).failure().orElseThrow());
    }

    private static String firstLine(QueuedItem.Failure failure) {
        return failure.reason().lines().findFirst().orElseThrow();
    }

    private void copy(WorkItem item) {
        note(item);
        item.push("results", item.text());
    }

    private void failAtOdd(WorkItem item) {
        if (item.text().startsWith("odd")) {
            throw new WorkerFaultException("no converter");
        }
        note(item);
    }

    private void grant(Right right, String label) {
        order(new AccessCommand.Grant(new AccessGrant("worker", Rights.of(right), label)));
    }

    private void controlAccess() {
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        grant(Right.TAKE, "jobs");
        order(new AccessCommand.Enable());
        cluster.identify("worker");
    }

    private void fillResults() {
        order(new QueueCommand.SetLimits(new QueueLimits(10, 2, 1 << 20)));
        order(new Push(RESULTS, List.of(Item.of("1"), Item.of("2"))));
    }

    // ---- the item is at fault

    @Test
    void theLastFailureMakesADeadLetterWithTheExceptionAndTheWorker() {
        push("a");
        // The build puts this password into the environment.
        work(JOBS.withName("mailer 1"), 0, item -> {
            throw new IllegalStateException("cannot send open-sesame", new IOException("ftqkey_0a_1b was refused"));
        });
        cluster.pass(SECOND);
        assertThat(heard).containsExactly("dead a in jobs.dead");
        assertThat(storedReason())
                .isEqualTo(
                        "java.lang.IllegalStateException: cannot send [secret]; caused by java.io.IOException: [secret] was"
                                + " refused");
        assertThat(items().get(0).failure().orElseThrow().worker().orElseThrow().worker())
                .isEqualTo("mailer 1");
    }

    @Test
    void aPermanentFailureIsNotTriedAgain() {
        allowDeliveries(20);
        push("a");
        work(JOBS, 0, item -> {
            throw new PermanentFailureException("not an address");
        });
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("dead a in jobs.dead");
        assertThat(storedReason()).isEqualTo("not an address");
    }

    @Test
    void aTimeoutIsStoredAsOneAlthoughTheHandlerNeedsLongerThanALeaseToEnd() {
        push("a");
        work(JOBS.withLease(Duration.ofSeconds(1)).withLimit(Duration.ofSeconds(2)), 5 * SECOND, item -> {
            throw new InterruptedException();
        });
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("overdue a", "dead a in jobs.dead");
        assertThat(storedReason()).isEqualTo("timeout after 2000 ms: java.lang.InterruptedException");
    }

    @Test
    void aHandlerSeesTheRecordOfItsItemAndTheClusterSeesTheWorker() {
        allowDeliveries(2);
        order(new Push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.withAttribute("trace", "7")));
        List<WorkItem> seen = new ArrayList<>();
        work(JOBS, SECOND, item -> {
            seen.add(item);
            throw new IOException("down");
        });
        cluster.pass(SECOND / 2);
        QueuedItem listed = items().get(0);
        assertThat(listed.holder().orElseThrow().worker())
                .endsWith(":" + ProcessHandle.current().pid());
        cluster.pass(MINUTE);

        assertThat(seen).extracting(WorkItem::deliveries).containsExactly(1, 2);
        assertThat(seen).extracting(WorkItem::id).containsOnly(listed.id());
        assertThat(seen).extracting(WorkItem::attributes).containsOnly(Map.of("trace", "7"));
        assertThat(seen).extracting(WorkItem::queue).containsOnly(QueueRef.of(Label.of("jobs")));
        assertThat(seen)
                .extracting(item -> item.failure().map(WorkerFailuresTest::firstLine))
                .containsExactly(Optional.empty(), Optional.of("java.io.IOException: down"));
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_YET", "UNKNOWN"})
    void aRefusalForTheLevelOrAnUnknownReasonNeverUsesUpAnAttempt(Reason reason) {
        cluster.tellTimeOfDay();
        allowDeliveries(1);
        push("early", "good");
        work(JOBS, 1, item -> {
            if (item.text().equals("early")) {
                throw new IllegalStateException(new RejectedException(reason, "as scripted"));
            }
        });
        cluster.pass(MINUTE);

        assertThat(heard).contains("done good").noneMatch(line -> line.startsWith("dead") || line.startsWith("failed"));
        assertThat(heard)
                .filteredOn(line -> line.startsWith("returned early"))
                .hasSizeGreaterThan(2 * Excuses.MOST_FOR_AN_ITEM);
    }

    @Test
    void whatASequencerGroupCanNeverDoUsesUpAttempts() {
        allowDeliveries(1);
        push("timed");
        work(JOBS, 1, item -> {
            if (item.text().equals("timed")) {
                item.push(new QueueCommand.Push(
                        RESULTS, List.of(item.bytes()), PushOptions.NONE.at(Instant.ofEpochSecond(1))));
            }
        });
        cluster.pass(SECOND);
        push("good");
        cluster.pass(MINUTE);

        assertThat(heard).contains("done good", "dead timed in jobs.dead");
    }

    @Test
    void aListenerOfAnEarlierVersionHearsOfEachEnd() {
        WorkListener earlier = new WorkListener() {
            @Override
            public void failed(WorkItem item, Throwable why, Duration delay) {
                heard.add(why.getMessage());
            }
        };
        push("a");
        work(JOBS, 0, item -> {
            earlier.dead(item, new IOException("dead"), Optional.empty());
            earlier.returned(item, new IOException("returned"), Duration.ZERO);
        });
        cluster.pass(SECOND);
        assertThat(heard).containsExactly("dead", "returned", "done a");
    }

    // ---- the worker is broken

    @Test
    void aBrokenWorkerEndsAfterThreeItemsAndLeavesThemReady() {
        push("a", "b", "c", "d");
        WorkLoop loop = work(JOBS, 0, BROKEN);
        cluster.pass(SECOND);
        assertThat(endOf(loop)).isInstanceOf(WorkerFaultException.class).hasMessage("no converter");
        assertThat(heard).containsExactlyInAnyOrder("returned a 0", "returned b 0", "returned c 0");
        assertUntouched("a", "b", "c", "d");
    }

    @Test
    void aWorkerThatNeverWorkedEndsAtItsOnlyItemHoweverOftenItIsStarted() {
        push("a");
        for (WorkOptions options : List.of(JOBS, JOBS.withUntilEmpty(), JOBS.withCount(1), JOBS.withParallel(4))) {
            WorkLoop loop = work(options, 0, item -> {
                throw new WorkerFaultException("no converter");
            });
            cluster.pass(SECOND);
            assertThat(endOf(loop)).isInstanceOf(WorkerFaultException.class);
        }
        assertUntouched("a");
    }

    /** Handlers of 0.2.0 can meet both, and their workers went on. */
    @Test
    void aMissingClassOrResultQueueEndsNoWorkerAndCountsOnlyAfterAnotherJobHasSucceeded() {
        push("a", "b", "c", "d", "good");
        WorkLoop loop = work(JOBS, 0, item -> {
            if (item.text().equals("a")) {
                throw new NoClassDefFoundError("Converter");
            } else if (!item.text().equals("good")) {
                item.push("reply-to-" + item.text(), "result");
            }
        });
        cluster.pass(10 * SECOND);

        assertThat(loop.ended()).isNotDone();
        assertThat(heard.subList(0, 5)).containsOnlyOnce("done good").noneMatch(event -> event.startsWith("dead "));
        assertThat(heard.subList(5, heard.size())).hasSize(4).allMatch(event -> event.startsWith("dead "));
    }

    @Test
    void aWorkerThatBreaksLaterEndsToo() {
        push("a");
        WorkLoop loop = work(WorkOptions.of("jobs"), 0, this::failAtOdd);
        for (String item : List.of("odd 1", "odd 2", "odd 3")) {
            cluster.pass(MINUTE);
            assertThat(loop.ended()).isNotDone();
            push(item);
        }
        cluster.pass(MINUTE);
        assertThat(endOf(loop)).isInstanceOf(WorkerFaultException.class);
        assertUntouched("odd 1", "odd 2", "odd 3");
    }

    @Test
    void oneOddItemNeitherEndsTheWorkerNorSpins() {
        allowDeliveries(2);
        push("odd", "a", "b");
        WorkLoop loop = work(JOBS.withDelays(Duration.ZERO, Duration.ZERO), 0, this::failAtOdd);
        cluster.pass(10 * SECOND);
        assertThat(loop.ended()).isNotDone();
        assertThat(handled).containsExactly("a", "b");
        assertThat(heard)
                .containsExactlyInAnyOrder(
                        "done a", "done b", "returned odd 1000", "failed odd 0", "dead odd in jobs.dead");
        assertThat(storedReason()).isEqualTo("no converter");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOddFirstItemOfAPacedQueueDoesNotEndTheWorker(boolean byRate) {
        push("odd", "a", "b");
        order(QueueCommand.Configure.pace(QUEUE, byRate ? Rate.perSecond(1) : Rate.NONE, byRate ? 0 : 1));
        WorkLoop loop = work(WorkOptions.of("jobs"), 0, this::failAtOdd);
        cluster.pass(30 * SECOND);
        assertThat(loop.ended()).isNotDone();
        assertThat(handled).containsExactly("a", "b");
    }

    @Test
    void manyOddItemsAtTheHeadDoNotEndEveryWorkerForEver() {
        push("odd 1", "odd 2", "odd 3", "a");
        for (int starts = 0; starts < 5 && handled.isEmpty(); starts++) {
            work(WorkOptions.of("jobs"), 0, this::failAtOdd);
            cluster.pass(5 * SECOND);
        }
        assertThat(handled).containsExactly("a");
        assertThat(heard).noneMatch(line -> line.startsWith("dead"));
    }

    @Test
    void aSuspectDoesNotWaitForAHandlerThatTakesLong() {
        push("odd", "a");
        work(JOBS, MINUTE, this::failAtOdd);
        cluster.pass(MINUTE + 10 * SECOND);
        assertThat(heard).containsExactly("returned odd 1000");
    }

    // ---- its results are refused

    @Test
    void resultsWaitForAFullQueueAndNoWorkIsDoneTwice() {
        push("a", "b");
        fillResults();
        work(JOBS, 0, this::copy);
        cluster.pass(2 * HOUR);
        assertThat(heard).containsExactly("blocked a");
        assertThat(popAll(RESULTS)).containsExactly("1", "2");
        cluster.pass(10 * SECOND);
        assertThat(popAll(RESULTS)).containsExactly("a", "b");
        assertThat(handled).containsExactly("a", "b");
    }

    @Test
    void resultsThatExceedTheLimitOfTheirQueueFreeTheHandlerAndUseUpNoDelivery() {
        push("too many", "too long", "too many together", "good");
        order(new QueueCommand.Configure(
                RESULTS, Optional.empty(), Optional.empty(), OptionalLong.of(2), OptionalLong.of(10)));
        controlAccess();
        grant(Right.PUSH, "results");
        work(JOBS.withDelays(Duration.ofHours(1), Duration.ofHours(1)), 0, item -> {
            switch (item.text()) {
                case "too many" -> item.push("results", "1", "2", "3");
                case "too long" -> item.push("results", "eleven long");
                case "too many together" -> List.of("1", "2", "3").forEach(each -> item.push("results", each));
                default -> item.push("results", "fits", "barely");
            }
        });
        cluster.pass(MINUTE);
        assertThat(popAll(RESULTS)).containsExactly("fits", "barely");
        assertThat(items()).hasSize(3).allMatch(item -> item.state() == ItemState.DELAYED && item.deliveries() == 0);
        assertThat(storedReason()).contains("of at most 2; 3 more do not fit");
    }

    @Test
    void slowItemsWithOversizedResultsDoNotTakeTurnsForEver() {
        push("big", "bigger", "good");
        order(new QueueCommand.Configure(
                RESULTS, Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.of(10)));
        // Each run takes longer than the first delay, too.
        work(JOBS.withDelays(Duration.ofSeconds(1), Duration.ofSeconds(1)), 90_000, item -> {
            item.push("results", item.text().equals("good") ? "fits" : "eleven long");
        });
        cluster.pass(10 * MINUTE);
        assertThat(popAll(RESULTS)).containsExactly("fits");
    }

    @Test
    void resultsForAFullGroupGoBackSoonerThanThoseThatExceedItsLimit() {
        push("big", "good", "next");
        order(QueueCommand.Configure.fairness(
                RESULTS, Fairness.Change.NONE.withFair(true).withGroupMaxItems(2)));
        work(JOBS, 0, item -> {
            for (String group : List.of("ann", "ann", item.text().equals("big") ? "ann" : "bob")) {
                item.push(new QueueCommand.Push(
                        RESULTS, List.of(Item.of(item.text())), PushOptions.NONE.inGroup(Label.of(group))));
            }
        });
        cluster.pass(30 * SECOND);
        assertThat(heard)
                .containsSubsequence("returned big 60000", "done good", "returned next 5000", "returned next 10000")
                .doesNotContain("blocked big", "blocked next");
        assertThat(popAll(RESULTS)).containsExactly("good", "good", "good");
        cluster.pass(20 * SECOND);
        assertThat(heard).contains("done next");
    }

    @Test
    void resultsWaitForTheRightToPush() {
        push("a");
        controlAccess();
        work(JOBS, 0, this::copy);
        cluster.pass(10 * MINUTE);
        grant(Right.PUSH, "results");
        cluster.pass(10 * SECOND);
        assertThat(heard).containsExactly("blocked a", "done a");
        assertThat(handled).containsExactly("a");
    }

    @Test
    void aWorkerWhoseResultsWaitCanBeStopped() {
        push("a");
        fillResults();
        WorkLoop stopped = work(JOBS, 0, this::copy);
        cluster.pass(MINUTE);
        stopped.stop();
        cluster.pass(15 * SECOND);
        assertThat(stopped.ended()).isCompleted();

        WorkLoop hurried = work(JOBS, 0, this::copy);
        cluster.pass(MINUTE);
        hurried.leave();
        cluster.pass(SECOND / 10);
        assertThat(hurried.ended()).isCompleted();
        assertUntouched("a");
    }

    // ---- it is stopped, or not allowed

    @Test
    void whatFailsWhileTheWorkerStopsIsNotCounted() {
        push("a");
        WorkLoop loop = work(JOBS, MINUTE, item -> {
            throw new IOException("the pool was closed");
        });
        cluster.pass(SECOND);
        loop.stop();
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("returned a 0");
        assertUntouched("a");
    }

    @Test
    void aHandlerThatIgnoresItsInterruptUsesUpNoDelivery() {
        push("a");
        WorkLoop loop = work(JOBS, HOUR, this::note);
        cluster.pass(SECOND);
        loop.leave();
        cluster.pass(MINUTE);
        assertUntouched("a");
    }

    @Test
    void anItemThatArrivesAfterTheStopUsesUpNoDelivery() {
        push("a");
        cluster.lose(UnreliableCluster.Lost.ANSWERS_TO_COMMANDS);
        WorkLoop loop = work(JOBS, 0, this::note);
        cluster.pass(SECOND / 10);
        loop.stop();
        cluster.lose(UnreliableCluster.Lost.NOTHING);
        cluster.pass(MINUTE);
        assertThat(handled).isEmpty();
        assertUntouched("a");
    }

    @Test
    void aRevokedRightInterruptsTheHandlerAndEndsTheWorker() {
        push("a");
        controlAccess();
        WorkLoop loop = work(JOBS, 12 * SECOND, item -> {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            note(item);
        });
        cluster.pass(SECOND);
        order(new AccessCommand.Revoke("worker", Rights.of(Right.TAKE), Optional.of("jobs")));
        cluster.pass(MINUTE);
        assertThat(handled).isEmpty();
        assertThat(endOf(loop))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.ACCESS_DENIED));
        assertUntouched("a");
    }

    @Test
    void aWorkerThatLostItsRightCountsNeitherFailureNorSuccess() {
        push("good", "bad");
        controlAccess();
        WorkLoop loop = work(JOBS.withParallel(2), 2 * SECOND, item -> {
            if (item.text().equals("bad")) {
                throw new IOException("down");
            }
        });
        cluster.pass(SECOND);
        order(new AccessCommand.Revoke("worker", Rights.of(Right.TAKE), Optional.of("jobs")));
        cluster.pass(5 * SECOND);
        assertThat(loop.ended()).isCompletedExceptionally();
        assertUntouched("good", "bad");
    }

    /** Starts a worker for items that take ten minutes, with a certificate that is valid for one more minute. */
    private WorkLoop workBeforeExpiry(Path certificate) throws IOException {
        Tls tls = Tls.ofClient(TestIdentities.EXPIRED.at(certificate));
        return work(
                cluster.client(OPTIONS.withIdentity(tls), tls.identity().end().minusSeconds(60)),
                JOBS,
                10 * MINUTE,
                this::note);
    }

    @Test
    void aWorkerGivesItsItemsBackBeforeItsCertificateExpires(@TempDir Path directory) throws IOException {
        push("a", "b");
        WorkLoop loop = workBeforeExpiry(directory.resolve("worker.pem"));
        cluster.pass(55 * SECOND);

        assertThat(heard).containsExactly("returned a 0");
        assertThat(endOf(loop)).hasMessageContaining("valid only until 2021-01-01");
        assertUntouched("a", "b");
    }

    @Test
    void aWorkerWhoseCertificateIsRenewedInTimeGoesOn(@TempDir Path directory) throws IOException {
        push("a");
        WorkLoop loop = workBeforeExpiry(directory.resolve("worker.pem"));
        cluster.pass(25 * SECOND);
        TestIdentities.BILLING.at(directory.resolve("worker.pem"));
        cluster.pass(10 * MINUTE);

        assertThat(heard).containsExactly("done a");
        assertThat(loop.ended()).isNotDone();
    }
}
