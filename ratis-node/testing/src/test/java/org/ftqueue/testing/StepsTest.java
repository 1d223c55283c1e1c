package org.ftqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.WorkHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Steps and cancellation in the test kit. */
class StepsTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final InMemoryFtq ftq = new InMemoryFtq();
    private final List<String> steps = new ArrayList<>(List.of("a", "b", "c"));
    private final List<String> ran = new ArrayList<>();
    private final WorkHandler stepping = item -> {
        item.push("next", "outside");
        for (String name : steps) {
            item.step(name, () -> {
                ran.add(name);
                CompletableFuture.runAsync(() -> item.push("next", name), task -> new Thread(task).start())
                        .join();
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
        assertThat(awaited).succeedsWithin(Duration.ofMinutes(1)).matches(QueuedItem::cancelled);
        assertThat(ran).containsExactly("a");
        assertThat(ftq.cancelled("jobs")).hasSize(1);
        assertThat(List.of(ftq.items("next"), ftq.done("jobs"), ftq.deadLetters("jobs")))
                .allMatch(List::isEmpty);
    }
}
