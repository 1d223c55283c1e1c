package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.worker.UnreliableCluster.Lost;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for checkpoints that depend on time, or on several runs. */
@Timeout(Waits.TEST_SECONDS)
class WorkerStepsTest extends WorkerFixture {
    private static final WorkOptions ONE_MINUTE = JOBS.withLimit(Duration.ofMinutes(1));

    @BeforeEach
    void pushAJob() {
        cluster.announceItems();
        push("a");
    }

    private void sleep(long millis) throws InterruptedException, ExecutionException {
        CompletableFuture<Void> over = new CompletableFuture<>();
        cluster.schedule(millis, () -> over.complete(null));
        over.get();
    }

    private WorkHandler pages(int count, long millisEach) {
        return item -> {
            for (int page = Integer.parseInt(item.checkpoints().getOrDefault("page", "0")); page < count; page++) {
                sleep(millisEach);
                handled.add("" + page);
                item.push("results", "" + page);
                item.checkpoint("page", "" + (page + 1));
            }
        };
    }

    private static List<String> upTo(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private QueuedItem job() {
        return items().get(0);
    }

    @Test
    void aCheckpointRestartsTheTimeout() {
        workOnThreads(ONE_MINUTE, pages(5, 50 * SECOND));
        cluster.pass(5 * MINUTE);
        assertThat(heard).containsExactly("done a");
    }

    @Test
    void progressIsSentOnceASecondAndDoesNotRestartTheTimeout() {
        workOnThreads(ONE_MINUTE.withCount(1).withLease(Duration.ofHours(1)), item -> {
            while (true) {
                note(item);
                item.progress(handled.size(), -1, null);
                sleep(130);
            }
        });
        cluster.pass(2 * MINUTE);
        assertThat(heard).containsExactly("overdue a", "failed a 1000");
        assertThat(cluster.submitted())
                .as("with the session, the take and the release")
                .isBetween(55L, 65L);
        assertThat(job().progress().orElseThrow().done()).isEqualTo(handled.size());
    }

    @Test
    void hundredsOfDeploymentsAreNoFailuresAndRepeatNothing() {
        allowDeliveries(1);
        for (int deployment = 0; deployment < 300; deployment++) {
            WorkLoop worker = workOnThreads(JOBS, pages(300, 200));
            cluster.schedule(100, worker::stop);
            cluster.answered(worker.ended());
        }
        assertThat(heard).hasSize(300).containsOnly("stopped a");
        assertThat(popAll(RESULTS)).isEqualTo(handled).isEqualTo(upTo(300));
        assertThat(job().state()).isEqualTo(ItemState.READY);
        assertThat(job().failure()).isEmpty();
        assertThat(job().saved().all()).containsEntry("ftq.stops", "300");
    }

    @Test
    void aHandlerThatIgnoresTheStopLosesItsJobAfterFiveSeconds() {
        WorkLoop worker = workOnThreads(JOBS, item -> {
            try {
                pages(9, SECOND).handle(item);
            } catch (JobInterruptedError ignored) {
                sleep(HOUR);
            }
        });
        cluster.schedule(100, worker::stop);
        cluster.pass(5 * SECOND);
        assertThat(job().state()).isEqualTo(ItemState.LEASED);
        cluster.pass(2 * SECOND);
        assertThat(heard).containsExactly("stopped a");
        assertThat(worker.ended()).isCompleted();
    }

    @Test
    void aStepThatSwallowsItsInterruptIsNotStored() {
        WorkLoop worker = workOnThreads(
                JOBS,
                item -> item.step("half", () -> {
                    try {
                        sleep(HOUR);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return "1";
                }));
        cluster.schedule(100, worker::leave);
        cluster.answered(worker.ended());
        assertThat(heard).containsExactly("returned a 0");
        assertThat(job().checkpoints()).isEmpty();
    }

    @Test
    void aStaleRunOverwritesNothing() {
        workOnThreads(JOBS.withCount(1), item -> {
            // The item goes to the other worker, as after a pause of this one.
            order(new QueueCommand.Release(item.lease(), 0));
            pages(9, 5 * SECOND).handle(item);
        });
        cluster.pass(SECOND);
        workOnThreads(JOBS.withCount(1), item -> {
            pages(3, 1).handle(item);
            throw new IllegalStateException("right after a checkpoint");
        });
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("failed a 1000", "lost a");
        assertThat(job().checkpoints()).isEqualTo(Map.of("page", "3"));
        assertThat(popAll(RESULTS)).isEqualTo(upTo(3));
    }

    @Test
    void anExtensionFindsTheCancellation() {
        WorkLoop worker = workOnThreads(JOBS.withCount(1), item -> sleep(HOUR));
        cluster.pass(SECOND);
        order(new JobCommand.Cancel(QUEUE, List.of(job().id())));
        cluster.pass(11 * SECOND);
        assertThat(heard).containsExactly("cancelled a");
        assertThat(worker.ended()).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"done a", "returned a 0", "stopped a", "cancelled a"})
    void aRefusedCheckpointWaitsBeyondTimeoutAndLease(String end) {
        cluster.answered(client.settings(RESULTS).maxItems(1).apply());
        order(new QueueCommand.Push(RESULTS, List.of(Item.of("filler"))));
        WorkLoop worker =
                workOnThreads(JOBS.withLimit(Duration.ofSeconds(3)).withLease(Duration.ofSeconds(3)), pages(1, 1));
        cluster.pass(15 * SECOND);
        assertThat(job().state()).isEqualTo(ItemState.LEASED);
        assertThat(job().checkpoints()).isEmpty();
        switch (end) {
            case "done a" -> popAll(RESULTS);
            case "returned a 0" -> worker.stop();
            case "stopped a" -> worker.leave();
            default -> order(new JobCommand.Cancel(QUEUE, List.of(job().id())));
        }
        cluster.pass(15 * SECOND);
        assertThat(heard).containsExactly("blocked a at page", end);
        assertThat(handled).hasSize(1);
    }

    @Test
    void aRefusedCheckpointLeavesItsThreadToTheJobsThatFreeSpace() {
        allowDeliveries(1);
        cluster.answered(client.settings(RESULTS).maxItems(1).apply());
        workOnThreads(
                WorkOptions.of("jobs", "results"),
                item -> pages(item.text().equals("a") ? 2 : 0, 1).handle(item));
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("blocked a at page", "returned a 5000", "done 0", "done a", "done 1");
    }

    @Test
    void pushesAreNotRepeatedWhenTheirSessionIsGone() {
        workOnThreads(JOBS, pages(2, SECOND));
        cluster.pass(500);
        cluster.lose(Lost.ANSWERS_TO_COMMANDS);
        cluster.pass(3 * SECOND);
        cluster.closeLastSession();
        cluster.lose(Lost.NOTHING);
        cluster.pass(MINUTE);
        assertThat(popAll(RESULTS)).isEqualTo(upTo(2));
        assertThat(heard).containsSubsequence("returned a 0", "done a");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void eachPushGoesOnceWhateverIsLostOrLate(long seed) {
        cluster = new UnreliableCluster(seed);
        client = cluster.client(OPTIONS);
        prepare();
        pushAJob();
        workOnThreads(JOBS, pages(300, 10));
        for (int outage = 0; outage < 20; outage++) {
            cluster.pass(5 * SECOND);
            cluster.fail();
        }
        cluster.heal();
        cluster.pass(5 * MINUTE);
        assertThat(items()).isEmpty();
        assertThat(popAll(RESULTS)).isEqualTo(upTo(300));
    }
}
