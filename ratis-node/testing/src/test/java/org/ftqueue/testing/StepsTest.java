package org.ftqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.Worker;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Steps and cancellation in the test kit. */
class StepsTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final InMemoryFtq ftq = new InMemoryFtq();
    private final ExecutorService pool = Executors.newSingleThreadExecutor();
    private final List<String> steps = new ArrayList<>(List.of("a", "b", "c"));
    private final List<String> ran = new ArrayList<>();
    private final WorkHandler stepping = item -> {
        item.push("next", "outside");
        for (String name : steps) {
            item.step(name, () -> {
                ran.add(name);
                pool.submit(() -> item.push("next", name)).get();
                return null;
            });
        }
    };

    @BeforeEach
    void pushAJob() {
        ftq.push("jobs", "job");
        ftq.create("next");
    }

    @AfterEach
    void close() {
        pool.shutdownNow();
        ftq.close();
    }

    private String failureOf(WorkHandler handler) {
        ftq.client().work("jobs", handler);
        ftq.runDueJobs();
        return ftq.items("jobs").get(0).failure().orElseThrow().reason();
    }

    @Test
    void aJobIsInterruptedAfterEachStep() {
        ftq.client().work("jobs", stepping);
        assertThat(ftq.runDueJobsInterrupted()).isEqualTo(4);
        assertThat(ran).isEqualTo(steps);
        assertThat(ftq.texts("next")).containsExactly("a", "b", "c", "outside");
    }

    @Test
    void aNewVersionMayReorderAndAddSteps() {
        ftq.client().work("jobs", stepping);
        ftq.runDueJobsUntil("b");
        assertThat(ftq.items("jobs").get(0).checkpoints()).isEqualTo(Map.of("a", "null", "b", "null"));
        assertThat(ftq.texts("next")).containsExactly("a", "b");
        steps.add("new");
        Collections.reverse(steps);
        ftq.runDueJobsTwice();
        assertThat(ran).containsExactly("a", "b", "new", "c");
        assertThatThrownBy(() -> ftq.runDueJobsUntil("typo")).hasMessageContaining("no job has stored");
    }

    @Test
    void aStepCannotSetTheResult() {
        assertThat(failureOf(item -> item.step("a", () -> {
                    item.result("lost at the next deployment");
                    return "1";
                })))
                .contains("set the result after the step");
        assertThat(ftq.items("jobs").get(0).checkpoints()).isEmpty();
    }

    @Test
    void aStepCannotUseItsOwnNameForACursor() {
        assertThat(failureOf(item -> item.step("a", () -> {
                    item.checkpoint("a", "0");
                    return "1";
                })))
                .contains("twice");
    }

    @Test
    void aThreadThatHasRunAStepCanHelpALaterOne() {
        ftq.client().work("jobs", item -> {
            pool.submit(() -> item.step("a", () -> null)).get();
            item.step("b", () -> pool.submit(() -> item.push("next", "b"), "1").get());
        });
        ftq.runDueJobsUntil("b");
        assertThat(ftq.texts("next")).containsExactly("b");
    }

    @Test
    void aCaughtFailureDoesNotSilentlyDropThePushOfAnotherThread() {
        assertThat(failureOf(item -> assertThatThrownBy(() -> item.step("optional", () -> {
                    throw new Exception(pool.submit(() -> item.push("next", "b"), "on purpose")
                            .get());
                }))))
                .contains("must run again");
    }

    @Test
    void aStopBeginsNoStepAndLetsARunningOneFinish() {
        CompletableFuture<Worker> worker = new CompletableFuture<>();
        worker.complete(ftq.client().work("jobs", item -> {
            Thread handler = Thread.currentThread();
            CountDownLatch begun = new CountDownLatch(1);
            var unused = pool.submit(() -> item.step("slow", () -> {
                begun.countDown();
                while (handler.getState() != Thread.State.TIMED_WAITING && !Thread.interrupted()) {
                    Thread.onSpinWait();
                }
                return null;
            }));
            begun.await();
            item.step("quick", () -> {
                worker.join().stop();
                return null;
            });
            item.step("late", () -> null);
        }));
        ftq.runDueJobs();
        assertThat(ftq.items("jobs").get(0).checkpoints()).containsOnlyKeys("quick", "slow");
    }

    @Test
    void aBatchThatAStepFillsMustBeOpenedInAStep() {
        Label batch = Label.of("pages");
        ftq.client().work("jobs", item -> {
            item.openBatch(new BatchDefinition(batch, Label.of("next"), new byte[1]));
            item.step("a", () -> {
                item.push(new QueueCommand.Push(JOBS, List.of(new byte[1]), PushOptions.NONE.inBatch(batch)));
                return null;
            });
        });
        ftq.runDueJobs();
        assertThat(ftq.deadLetters("jobs").get(0).failure().orElseThrow().reason())
                .endsWith("open it in a step");
    }

    @Test
    void aFullQueueDoesNotBlockTheTest() {
        ftq.client().settings(QueueRef.of(Label.of("next"))).maxItems(1).apply().join();
        assertThat(failureOf(stepping)).contains("'next'");
    }

    @Test
    void checkpointsThatAreTooLargeTogetherMakeADeadLetter() {
        ftq.client().work("jobs", item -> steps.forEach(name -> item.checkpoint(name, "1".repeat(25_000))));
        ftq.runDueJobs();
        QueuedItem dead = ftq.deadLetters("jobs").get(0);
        assertThat(dead.failure().orElseThrow().reason()).contains("too large");
        assertThat(dead.checkpoints()).containsOnlyKeys("a", "b");
    }

    @Test
    void aCancellationEndsTheRunAndTheWaitForItsResult() {
        ftq.keepDone("jobs", Duration.ofHours(1));
        CompletableFuture<QueuedItem> awaited =
                ftq.client().status(JOBS, ftq.items("jobs").get(0).id(), Duration.ofHours(1));
        ftq.client().work("jobs", item -> {
            ftq.client().cancel(JOBS, List.of(item.id())).join();
            stepping.handle(item);
        });
        ftq.runDueJobs();
        assertThat(awaited).succeedsWithin(Waits.TIMEOUT).matches(QueuedItem::cancelled);
        assertThat(ran).containsExactly("a");
        assertThat(ftq.cancelled("jobs")).hasSize(1);
        assertThat(List.of(ftq.items("next"), ftq.done("jobs"), ftq.deadLetters("jobs")))
                .allMatch(List::isEmpty);
    }
}
