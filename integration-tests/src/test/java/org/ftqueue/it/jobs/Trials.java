package org.ftqueue.it.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.jobs.Interpreter.Order;

/** Runs cases side by side, so that they share what is slow: one backup, one restore, and the wait for an empty outbox. */
final class Trials {
    private static final int AT_ONCE = 6;

    private static final String EMPTY_JOB = "job\nend\n";

    private final JobSite site;
    private final List<Trial> all = new CopyOnWriteArrayList<>();

    private Trials(JobSite site) {
        this.site = site;
    }

    /** Returns the concluded trials. */
    static List<Trial> run(JobSite site, List<JobCase> cases) {
        Trials trials = new Trials(site);
        sideBySide(cases, trials::begin);
        List<Trial> restored =
                trials.all.stream().filter(Trial::isReadyInBackup).toList();
        site.backUp();
        sideBySide(restored, trial -> phase(trial, Trial::afterBackup));
        trials.conclude(trials.all);
        site.restore();
        sideBySide(restored, trial -> phase(trial, Trial::afterRestore));
        trials.conclude(restored);
        return trials.all;
    }

    private void begin(JobCase plan) {
        Trial trial = new Trial(site, plan);
        all.add(trial);
        phase(trial, Trial::beforeBackup);
    }

    private static void phase(Trial trial, Consumer<Trial> phase) {
        try {
            phase.accept(trial);
        } catch (RuntimeException e) {
            throw new AssertionError("a case cannot go on: " + trial, e);
        }
    }

    private void conclude(List<Trial> ended) {
        if (site.interpreter().hasOnce()) {
            awaitEmptyOutbox();
        }
        sideBySide(ended, Trial::conclude);
    }

    /** Runs a worker that calls no once, until its relay has moved what killed workers have left. */
    private void awaitEmptyOutbox() {
        String queue = site.newQueue();
        site.client()
                .push(QueueRef.of(Label.of(queue)), List.of(Item.of(EMPTY_JOB)))
                .join();
        CompletableFuture<Order> emptied = new CompletableFuture<>();
        try (WorkerLink link = site.newLink()) {
            CompletableFuture<String> ended =
                    site.interpreter().start(link.address(), queue, true, (point, lease) -> emptied.join());
            try {
                await().dontCatchUncaughtExceptions()
                        .untilAsserted(
                                () -> assertThat(site.database().outbox()).isEmpty());
            } finally {
                emptied.complete(Order.GO_ON);
            }
            ended.orTimeout(Waits.SECONDS, TimeUnit.SECONDS).join();
        }
    }

    private static <T> void sideBySide(List<T> subjects, Consumer<T> action) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, DaemonThreads.named("trial"));
        try {
            subjects.stream()
                    .map(subject -> CompletableFuture.runAsync(() -> action.accept(subject), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
    }
}
