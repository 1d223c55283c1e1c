package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.worker.UnreliableCluster;
import org.ftqueue.internal.worker.UnreliableCluster.Lost;
import org.ftqueue.internal.worker.WorkLoop;
import org.ftqueue.internal.worker.WorkerFixture;
import org.junit.jupiter.api.Test;

/** What workers do with items. */
class WorkerTest extends WorkerFixture {
    private static final int SEEDS = Integer.getInteger("ftq.client.seeds", 300) / 10;

    @Test
    void aHandlerThatReturnsAcknowledges() {
        push("a", "b");
        work(JOBS, 0, this::note);
        cluster.pass(SECOND);
        push("c");
        cluster.pass(SECOND);
        assertThat(handled).containsExactly("a", "b", "c");
        assertThat(heard).containsExactly("done a", "done b", "done c");
    }

    @Test
    void oneThatThrowsGetsTheItemAgainAfterDelaysThatGrow() {
        push("a");
        work(JOBS.withDelays(Duration.ofSeconds(1), Duration.ofSeconds(5)), 0, item -> {
            throw new IllegalStateException("delivery " + item.lease().delivery());
        });
        cluster.pass(20 * SECOND);
        List<Long> delays = heard.stream()
                .map(line -> Long.parseLong(line.replace("failed a ", "")))
                .toList();
        assertThat(delays.get(0)).isBetween(1_000L, 1_500L);
        assertThat(delays.get(1)).isBetween(2_000L, 3_000L);
        assertThat(delays.subList(2, 5))
                .allMatch(delay -> delay >= 3_333 && delay <= 5_000)
                .doesNotHaveDuplicates();
    }

    @Test
    void itemsThatFailTogetherComeBackAtDifferentTimes() {
        push(IntStream.range(0, 40).mapToObj(item -> "same").toArray(String[]::new));
        work(WorkOptions.of("jobs").withCount(40).withParallel(40), 0, item -> {
            throw new IllegalStateException();
        });
        cluster.pass(SECOND);
        assertThat(heard).hasSize(40);
        assertThat(heard.stream().distinct()).hasSizeGreaterThan(30);
    }

    @Test
    void theLongestDelayOfTheClusterBoundsTheBackoff() {
        WorkOptions patient = JOBS.withDelays(Duration.ofDays(1), Duration.ofSeconds(Long.MAX_VALUE));
        assertThat(patient.delayAfter(Integer.MAX_VALUE, Randomness.seeded(1)))
                .isBetween(Duration.ofDays(244), Duration.ofDays(366));
    }

    @Test
    void aFairWorkerServesItsQueuesInTurnAlsoIfOneIsEmpty() {
        order(new QueueCommand.Create(Label.of("empty")));
        push("a", "b", "c", "d");
        order(new Push(RESULTS, List.of(Item.of("1"), Item.of("2"))));
        work(WorkOptions.of("jobs", "empty", "results").withFair(), SECOND, this::note);
        cluster.pass(MINUTE);
        assertThat(handled).containsExactly("a", "1", "b", "2", "c", "d");
    }

    @Test
    void aFairWorkerDoesNotFillAllHandlersFromOneQueue() {
        push("a", "b", "c");
        order(new Push(RESULTS, List.of(Item.of("1"))));
        work(WorkOptions.of("jobs", "results").withFair().withParallel(2), MINUTE, this::note);
        cluster.pass(MINUTE + SECOND);
        assertThat(handled).containsExactly("a", "1");
    }

    @Test
    void asManyHandlersRunAtOnceAsTheOptionsSay() {
        push("a", "b", "c", "d", "e");
        work(JOBS.withParallel(2), MINUTE, this::note);
        cluster.pass(MINUTE + SECOND);
        assertThat(handled).containsExactly("a", "b");
        cluster.pass(MINUTE + SECOND);
        assertThat(handled).containsExactly("a", "b", "c", "d");
    }

    @Test
    void theFirstQueueWithAnItemIsServed() {
        push("a", "b");
        work(WorkOptions.of("results", "jobs"), MINUTE, this::note);
        cluster.pass(SECOND);
        order(new Push(RESULTS, List.of(Item.of("urgent"))));
        cluster.pass(4 * MINUTE);
        assertThat(handled).containsExactly("a", "urgent", "b");
    }

    @Test
    void aLeaseIsExtendedWhileTheHandlerRuns() {
        push("a");
        work(JOBS, HOUR / 2, this::note);
        cluster.pass(SECOND);
        work(cluster.client(OPTIONS), JOBS, 0, item -> handled.add("stolen"));
        cluster.pass(HOUR);
        assertThat(handled).containsExactly("a");
        assertThat(heard).containsExactly("done a");
    }

    @Test
    void aHandlerBeyondItsLimitLosesTheItemToAnotherWorkerAndIsTold() {
        push("a");
        work(JOBS.withLimit(Duration.ofMinutes(10)), 10 * MINUTE + 55 * SECOND, item -> item.push("results", "late"));
        cluster.pass(SECOND);
        work(cluster.client(OPTIONS), JOBS, 0, item -> item.push("results", "in time"));
        cluster.pass(10 * MINUTE);
        assertThat(heard).containsExactly("overdue a");
        cluster.pass(50 * SECOND);
        assertThat(heard).containsExactly("overdue a", "done a");
        cluster.pass(HOUR);
        assertThat(heard).containsExactly("overdue a", "done a", "lost a");
        assertThat(popAll(RESULTS)).containsExactly("in time");
    }

    @Test
    void aLateAcknowledgementCountsIfNobodyElseGotTheItem() {
        push("a");
        work(JOBS.withLimit(Duration.ofMinutes(10)), 10 * MINUTE + 55 * SECOND, item -> Thread.interrupted());
        cluster.pass(2 * HOUR);
        assertThat(heard).containsExactly("overdue a", "done a");
    }

    /** It was cut off from the cluster, which went on. */
    @Test
    void aWorkerThatLostALeaseIsToldWhileItsHandlerRuns() {
        push("a");
        work(JOBS, HOUR, this::note);
        cluster.pass(SECOND);
        order(new QueueCommand.Purge(QUEUE));
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("lost a");
        cluster.pass(HOUR);
        assertThat(heard).containsExactly("lost a");
    }

    @Test
    void resultsArePushedWithTheAcknowledgementOrNotAtAll() {
        push("good", "bad");
        work(JOBS, 0, item -> {
            item.push("results", "of " + item.text());
            if (item.text().equals("bad")) {
                throw new IllegalStateException("after the push");
            }
        });
        cluster.pass(MINUTE);
        assertThat(popAll(RESULTS)).containsExactly("of good");
    }

    /** In virtual time nothing else is asked for in the meantime; the answer is that of the first attempt. */
    @Test
    void anAcknowledgementWithoutAnAnswerIsAskedForAgain() {
        push("a");
        work(JOBS, SECOND, item -> item.push("results", "x"));
        cluster.pass(SECOND);
        cluster.lose(Lost.ANSWERS_TO_COMMANDS);
        cluster.pass(10 * SECOND);
        cluster.lose(Lost.NOTHING);
        cluster.pass(10 * SECOND);
        assertThat(heard).containsExactly("disconnected", "connected", "done a");
        assertThat(popAll(RESULTS)).containsExactly("x");
    }

    @Test
    void anItemWhoseDeliveryGotNoAnswerIsNotForgotten() {
        work(JOBS, 0, this::note);
        cluster.pass(SECOND);
        cluster.lose(Lost.ANSWERS_TO_COMMANDS);
        push("a");
        cluster.pass(5 * SECOND);
        cluster.lose(Lost.NOTHING);
        cluster.pass(5 * SECOND);
        assertThat(heard).containsExactly("disconnected", "connected", "done a");
    }

    @Test
    void whoStopsLetsItsHandlersFinishAndTakesNothingMore() {
        push("a", "b");
        WorkLoop loop = work(JOBS, MINUTE, this::note);
        cluster.pass(SECOND);
        loop.stop();
        cluster.pass(MINUTE / 2);
        assertThat(loop.ended()).isNotDone();
        cluster.pass(MINUTE);
        assertThat(loop.ended()).isCompleted();
        assertThat(heard).containsExactly("done a");
        assertThat(popAll(QUEUE)).containsExactly("b");
    }

    @Test
    void whoWaitsForAnItemStopsAtOnceAndLeavesWhatComesLater() {
        WorkLoop loop = work(JOBS, 0, this::note);
        cluster.pass(SECOND);
        loop.stop();
        push("a");
        cluster.pass(SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(popAll(QUEUE)).containsExactly("a");
    }

    @Test
    void whoLeavesGivesItsItemsBackAtOnce() {
        push("a", "b");
        WorkLoop loop = work(JOBS.withParallel(2), HOUR, this::note);
        cluster.pass(SECOND);
        loop.leave();
        cluster.pass(WorkLoop.GRACE_MILLIS + SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(heard).containsExactlyInAnyOrder("returned a 0", "returned b 0");
        assertThat(popAll(QUEUE)).containsExactly("a", "b");
    }

    @Test
    void whoLeavesAClusterThatDoesNotAnswerEndsAllTheSame() {
        push("a");
        WorkLoop loop = work(JOBS, SECOND, this::note);
        cluster.pass(SECOND / 2);
        cluster.lose(Lost.COMMANDS);
        cluster.pass(10 * SECOND);
        loop.stop();
        cluster.pass(MINUTE);
        assertThat(loop.ended()).isNotDone();
        loop.leave();
        cluster.pass(10 * SECOND);
        assertThat(loop.ended()).isCompleted();
    }

    @Test
    void itEndsWhenNothingIsReadyAndNothingRuns() {
        push("a", "b", "c");
        WorkLoop loop = work(JOBS.withParallel(2).withUntilEmpty(), SECOND, item -> {
            note(item);
            if (item.text().equals("c")) {
                item.push("jobs", "d");
            }
        });
        cluster.pass(10 * SECOND);
        assertThat(handled).containsExactly("a", "b", "c", "d");
        assertThat(loop.ended()).isCompleted();
    }

    @Test
    void itEndsAfterSoManyItems() {
        push("a", "b", "c", "d", "e");
        WorkLoop loop = work(JOBS.withParallel(2).withCount(3), SECOND, this::note);
        cluster.pass(10 * SECOND);
        assertThat(handled).containsExactly("a", "b", "c");
        assertThat(loop.ended()).isCompleted();
        assertThat(popAll(QUEUE)).containsExactly("d", "e");
    }

    @Test
    void itEndsWithTheReasonWhereThereIsNoSuchQueue() {
        CompletableFuture<Void> ended =
                work(WorkOptions.of("nowhere"), 0, this::note).ended();
        cluster.pass(SECOND);
        assertThat(ended)
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.NO_SUCH_QUEUE));
    }

    @Test
    void workIsAcknowledgedAlsoIfNothingMoreCanBeTaken() {
        push("a", "b");
        WorkLoop loop = work(WorkOptions.of("jobs", "results"), SECOND, this::note);
        cluster.pass(SECOND / 2);
        order(new QueueCommand.Destroy(RESULTS, false));
        cluster.pass(2 * SECOND);
        assertThat(heard).containsExactly("done a");
        assertThat(loop.ended()).isCompletedExceptionally();
        assertThat(popAll(QUEUE)).containsExactly("b");
    }

    @Test
    void itEndsWithItsClient() {
        WorkLoop loop = work(JOBS, 0, this::note);
        cluster.pass(SECOND);
        client.close();
        cluster.pass(10 * SECOND);
        assertThat(loop.ended()).isCompletedExceptionally();
    }

    /** Handlers fail, workers die, requests and answers get lost: each item has one result in the end. */
    @Test
    void whateverGoesWrongEachItemHasExactlyOneResult() {
        List<String> items =
                IntStream.range(0, 30).mapToObj(item -> "item " + item).toList();
        for (long seed : Tier.seeds(SEEDS)) {
            Random chance = new Random(-seed);
            cluster = new UnreliableCluster(seed);
            prepare();
            allowDeliveries(0);
            push(items.toArray(String[]::new));
            for (int worker = 0; worker < 4; worker++) {
                FtqClient other = cluster.client(OPTIONS);
                work(
                        other,
                        JOBS.withParallel(1 + chance.nextInt(3))
                                .withLease(Duration.ofSeconds(2))
                                .withDelays(Duration.ZERO, Duration.ofSeconds(1)),
                        chance.nextInt(1_000),
                        item -> {
                            item.push("results", item.text());
                            if (chance.nextInt(5) == 0) {
                                throw new IllegalStateException("by chance");
                            }
                        });
                if (worker < 2) {
                    cluster.pass(chance.nextInt(3_000));
                    other.close();
                }
            }
            for (int outage = 0; outage < 3; outage++) {
                cluster.pass(chance.nextInt(5_000));
                cluster.fail();
            }
            cluster.heal();
            cluster.pass(MINUTE);
            assertThat(popAll(RESULTS)).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(items);
        }
    }
}
