package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How jobs end at a deployment, and the limits of their excuses. */
class WorkerDeploymentTest extends WorkerFixture {
    private static final Label CHILD = Label.of("child");

    private void failAtBad(String how, WorkItem item) {
        note(item);
        if (item.text().startsWith("bad")) {
            switch (how) {
                case "fault" -> throw new WorkerFaultException("no converter");
                case "class" -> throw new NoClassDefFoundError("Converter");
                case "intermittent" -> throw new WorkerFaultException("no reader").intermittent();
                case "relay" -> throw new WorkerFaultException("no relay").neverCounted();
                default -> item.push("missing", "result");
            }
        }
    }

    private long runsOfBad() {
        return handled.stream().filter(text -> text.startsWith("bad")).count();
    }

    @Test
    void aHandlerThatReturnsWithTheInterruptOfAShutdownGoesBackUncountedWithoutItsResults() {
        allowDeliveries(1);
        push("a");
        WorkLoop loop = work(JOBS, 4 * SECOND, item -> item.push("results", "half"));
        cluster.pass(SECOND);
        cluster.execute(() -> loop.stop(SECOND));
        cluster.pass(MINUTE);
        assertThat(loop.ended()).isCompleted();
        assertThat(heard).containsExactly("returned a 0");
        assertThat(popAll(RESULTS)).isEmpty();
        assertThat(items()).singleElement().matches(item -> item.state() == ItemState.READY && item.deliveries() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theListenerHearsNothingAfterTheEndOfAWorkerThatStoppedDuringAnOutage(boolean fails) {
        push("a");
        WorkLoop loop = work(JOBS, 2 * SECOND, item -> {
            if (fails) {
                throw new IllegalStateException("on purpose");
            }
        });
        cluster.pass(SECOND);
        cluster.setLeaderless(true);
        cluster.pass(5 * SECOND);
        cluster.execute(() -> loop.stop(0));
        cluster.pass(10 * SECOND);
        assertThat(loop.ended()).isDone();

        cluster.setLeaderless(false);
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("disconnected", "unsettled a");
    }

    @Test
    void aHandlerThatEndsWithinTheGracePeriodIsDone() {
        push("a", "b");
        WorkLoop loop = work(JOBS, 4 * SECOND, this::note);
        cluster.pass(SECOND);
        cluster.execute(() -> loop.stop(10 * SECOND));
        cluster.pass(5 * SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(heard).containsExactly("done a");
    }

    @Test
    void aHandlerThatReturnsWithTheInterruptOfItsTimeoutHasFailed() {
        allowDeliveries(1);
        push("a");
        work(JOBS.withLimit(Duration.ofSeconds(1)), 2 * SECOND, this::note);
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("overdue a", "dead a in jobs.dead");
        assertThat(items().get(0).failure().orElseThrow().reason()).contains("timeout", "interrupt pending");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault", "class", "queue"})
    void aBadJobAmongGoodOnesIsExcusedOnce(String how) {
        allowDeliveries(2);
        push("bad", "good");
        WorkLoop loop = work(JOBS, 0, item -> failAtBad(how, item));
        cluster.pass(10 * MINUTE);
        assertThat(loop.ended()).isNotDone();
        assertThat(runsOfBad()).isEqualTo(3);
        assertThat(heard).endsWith("dead bad in jobs.dead");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault", "class"})
    void aJobThatWasTakenBeforeTheFaultProvesNothing(String how) {
        allowDeliveries(1);
        push("good", "bad");
        work(JOBS.withParallel(2), 0, item -> failAtBad(how, item));
        cluster.pass(5 * SECOND);
        assertThat(runsOfBad()).isGreaterThan(1);
        assertThat(items()).singleElement().matches(item -> item.state() != ItemState.DEAD);
    }

    @Test
    void aLongJobThatMeetsAnOutageIsExcusedByOtherWorkersToo() {
        cluster.tellTimeOfDay();
        allowDeliveries(1);
        push("bad");
        work(JOBS.withCount(1), 10 * SECOND, item -> failAtBad("fault", item));
        cluster.pass(SECOND);
        cluster.tellTimeOfDay(SECOND);
        push("good");
        work(JOBS, 0, item -> failAtBad("fault", item));
        cluster.pass(SECOND);
        cluster.tellTimeOfDay(2 * SECOND);
        cluster.pass(13 * SECOND);
        assertThat(handled).startsWith("good", "bad", "bad");
        assertThat(items()).singleElement().matches(item -> item.state() != ItemState.DEAD);
    }

    @Test
    void anExcuseIsNotGivenAgainByTheNextWorker() {
        cluster.tellTimeOfDay();
        allowDeliveries(1);
        push("bad", "good");
        work(JOBS.withCount(2), 0, item -> failAtBad("fault", item));
        cluster.pass(SECOND / 2);
        push("good too");
        work(JOBS, 0, item -> failAtBad("fault", item));
        cluster.pass(MINUTE);
        assertThat(handled).containsExactly("bad", "good", "good too", "bad");
        assertThat(heard).endsWith("dead bad in jobs.dead");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault", "class", "queue", "intermittent"})
    void aBadJobAloneOnAWorkerThatHasWorkedIsExcusedTenTimes(String how) {
        allowDeliveries(2);
        push("good");
        work(JOBS, 0, item -> failAtBad(how, item));
        cluster.pass(MINUTE);
        push("bad");
        cluster.pass(10 * MINUTE);
        assertThat(runsOfBad()).isEqualTo(Excuses.MOST_FOR_AN_ITEM + 2);
        assertThat(heard).endsWith("dead bad in jobs.dead");
    }

    @Test
    void aMissingRelayUsesUpNoDeliveryHoweverOtherJobsFare() {
        allowDeliveries(1);
        push("good", "bad", "good");
        work(JOBS, 0, item -> failAtBad("relay", item));
        cluster.pass(60 * MINUTE);
        assertThat(runsOfBad()).isGreaterThan(Excuses.MOST_FOR_AN_ITEM + 1);
        assertThat(items()).singleElement().matches(item -> item.deliveries() == 0);
    }

    @Test
    void theSuccessOfOtherJobsDoesNotCountAnIntermittentFault() {
        allowDeliveries(1);
        push("bad", "good");
        work(JOBS.withCount(4), 0, item -> failAtBad("intermittent", item));
        cluster.pass(MINUTE);
        assertThat(runsOfBad()).isEqualTo(3);
        assertThat(items()).singleElement().matches(item -> item.deliveries() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fault", "class", "queue"})
    void aBrokenDeploymentMakesNoDeadLettersHoweverOftenItIsStarted(String how) {
        allowDeliveries(1);
        push("bad 1", "bad 2", "bad 3", "bad 4");
        for (int start = 0; start < 30; start++) {
            WorkLoop loop = work(JOBS, 0, item -> failAtBad(how, item));
            cluster.pass(5 * SECOND);
            cluster.execute(loop::stop);
            cluster.pass(5 * SECOND);
        }
        assertThat(runsOfBad()).isGreaterThan(4 * Excuses.MOST_FOR_AN_ITEM);
        assertThat(popAll(QUEUE)).hasSize(4);
    }

    @Test
    void anOrdinaryFailureOfTheItemDoesNotTakeItsExcuseAway() {
        allowDeliveries(2);
        push("bad", "good");
        work(JOBS.withCount(3), 0, item -> {
            if (item.text().equals("bad") && item.deliveries() == 1) {
                throw new IllegalStateException("the mail server is down");
            }
            failAtBad("class", item);
        });
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("failed bad 1000", "done good", "returned bad 1000");
    }

    // ---- child batches

    private static void openChildWithTwoMembers(WorkItem item) {
        item.openBatch(new BatchDefinition(CHILD, Label.of("results"), Item.of("follow-up")));
        item.push(new QueueCommand.Push(QUEUE, List.of(Item.of("1"), Item.of("2")), PushOptions.NONE.inBatch(CHILD)));
    }

    @Test
    void aHandlerOpensAndClosesAChildBatchInItsAcknowledgement() {
        push("split");
        work(JOBS, MINUTE, item -> {
            if (item.text().equals("split")) {
                openChildWithTwoMembers(item);
                item.closeBatch(CHILD);
                if (item.deliveries() == 1) {
                    throw new IllegalStateException("leaves no batch behind");
                }
            }
        });
        cluster.pass(3 * MINUTE + 30 * SECOND);
        assertThat(heard).containsExactly("failed split 1000", "done split", "done 1");
        assertThat(popAll(RESULTS)).isEmpty();
        cluster.pass(MINUTE);
        assertThat(popAll(RESULTS)).containsExactly("follow-up");
    }

    @Test
    void closingABatchBeforeTheHandlersPushesIsRefusedWithTheRemedy() {
        allowDeliveries(1);
        push("split");
        work(JOBS, 0, item -> {
            openChildWithTwoMembers(item);
            assertThat(client.batches().close(CHILD)).isNull();
        });
        cluster.pass(MINUTE);
        assertThat(items().get(0).failure().orElseThrow().reason()).contains("call closeBatch of the item");
    }
}
