package org.ftqueue.it.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.jobs.Interpreter.Order;

/** Runs cases side by side, so that they share what is slow: one backup, one restore, and the wait for a later once. */
final class Trials {
    private static final int AT_ONCE = 6;
    private static final long POLL_MILLIS = 200;

    /** Only a later once can send its push. It is the last to commit, so the cleanup has seen the other jobs by then. */
    private static final JobCase LAST_DEBTOR = new JobCase(
            0, new ProgramModel("""
            job
              once e
                write e
                push p
              end
            end
            """), List.of(new JobCase.Fault(JobCase.Cause.KILL, "6.0")), JobCase.Sequel.CANCEL);

    private static final String LATER_JOB = """
            job
              each-unwritten e-$ 1000
                once e-$
                end
              end
            end
            """;
    private static final String BEFORE_LATER_ONCE = "3.";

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

    private Trial begin(JobCase plan) {
        Trial trial = new Trial(site, plan);
        all.add(trial);
        phase(trial, Trial::beforeBackup);
        return trial;
    }

    private static void phase(Trial trial, Consumer<Trial> phase) {
        try {
            phase.accept(trial);
        } catch (RuntimeException e) {
            throw new AssertionError("a case cannot go on: " + trial, e);
        }
    }

    private void conclude(List<Trial> ended) {
        List<Trial> trials = new ArrayList<>(ended);
        if (site.interpreter().hasOnce()) {
            trials.add(begin(LAST_DEBTOR));
            callOnceWhileOwed(new ConcurrentLinkedQueue<>(trials));
        }
        sideBySide(trials, Trial::conclude);
    }

    private void callOnceWhileOwed(Queue<Trial> waiting) {
        String queue = site.newQueue();
        site.client()
                .push(QueueRef.of(Label.of(queue)), List.of(Item.of(LATER_JOB)))
                .join();
        long startNanos = System.nanoTime();
        Interpreter.Director director = (point, lease) -> {
            if (!point.startsWith(BEFORE_LATER_ONCE)) {
                return Order.GO_ON;
            }
            while (!waiting.isEmpty() && !waiting.element().awaitsPushes()) {
                waiting.remove();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            return waiting.isEmpty() || System.nanoTime() - startNanos > Waits.TIMEOUT.toNanos()
                    ? Order.THROW
                    : Order.GO_ON;
        };
        try (WorkerLink link = site.newLink()) {
            site.interpreter()
                    .start(link.address(), queue, true, director)
                    .orTimeout(Waits.TEST_SECONDS, TimeUnit.SECONDS)
                    .join();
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
