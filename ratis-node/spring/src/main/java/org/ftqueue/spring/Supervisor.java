package org.ftqueue.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.worker.Grants;
import org.jspecify.annotations.Nullable;

/** From a start of the application until its stop: declares queues and schedules, starts workers, and retries what fails. Thread-safe. */
final class Supervisor {
    private static final Log LOG = LogFactory.getLog(Supervisor.class);
    private static final long RETRY_SECONDS = 5;

    /** A round of the schedules every 30 seconds. */
    static final int PASSES_PER_ROUND = 6;

    private final Declarations declarations;
    private final DeclaredSchedules schedules;
    private final JobObservations observations;
    private final ConcurrentLinkedQueue<Task> pending = new ConcurrentLinkedQueue<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Map<String, String> conflicts = new ConcurrentHashMap<>();
    private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final boolean hasWorkers;
    private long passes;
    private @Nullable Thread thread;
    private volatile Runnable startRelays = () -> {};

    private record Task(String subject, Runnable action) {}

    /** Checks all declarations, without asking the cluster. */
    Supervisor(Declarations declarations, JobObservations observations, FtqProperties.Workers settings) {
        this.observations = observations;
        this.declarations = declarations;
        declarations
                .queues()
                .forEach(queue -> pending.add(new Task("queue '" + queue + "'", () -> declarations.declare(queue))));
        List<WorkerMethod> methods = settings.enabled() ? declarations.workers() : List.of();
        this.schedules = new DeclaredSchedules(declarations, methods);
        for (ScheduleDefinition bean : schedules.beans()) {
            pending.add(new Task("schedule '" + bean.name() + "'", () -> schedules.declare(bean)));
        }
        this.hasWorkers = !methods.isEmpty();
        WorkerMethod.conflicts(methods).forEach((queue, error) -> {
            String subject = "workers of queue '" + queue + "'";
            LOG.error(subject + ": " + error);
            conflicts.put(subject, error);
        });
        for (WorkerMethod method : methods) {
            WorkHandler handler = observations.process(
                    method.queue().toString(),
                    RunningJob.around(method.handler(declarations.beans(), declarations.bodies())));
            pending.add(workerTask(
                    method, new RunningHandlers(handler, method.options().parallel())));
        }
    }

    private Task workerTask(WorkerMethod method, RunningHandlers handler) {
        return new Task(method.toString(), () -> {
            handler.requireFewStuck();
            // No job runs before the limits of its queue are set.
            declarations.declareForUse(method.queue());
            // A push in once needs a running relay.
            startRelays.run();
            startWorker(method, handler);
        });
    }

    private synchronized void startWorker(WorkerMethod method, RunningHandlers handler) {
        if (stopped.getCount() == 0) {
            return;
        }
        workers.removeIf(worker -> worker.ended().isDone());
        WorkerLog log = new WorkerLog(
                method.toString(),
                observations.scopes(),
                observations.returns().of(method.queue()),
                why -> failed(workerTask(method, handler), why));
        workers.add(declarations.client().work(method.options(), handler, log));
    }

    /** Tries each pending task once, and runs a round of the schedules if one is due. Blocks; for one thread at a time. */
    void runPending() {
        for (int left = pending.size(); left > 0 && stopped.getCount() > 0; left--) {
            Task task = pending.remove();
            try {
                task.action().run();
                succeeded(task);
            } catch (RuntimeException | Error e) {
                failed(task, e);
            }
        }
        if (++passes % PASSES_PER_ROUND == 0 && stopped.getCount() > 0) {
            schedules.runRound();
        }
    }

    private synchronized void succeeded(Task task) {
        // A worker can fail before its task has returned.
        if (pending.stream().noneMatch(again -> again.subject().equals(task.subject()))) {
            problems.remove(task.subject());
        }
    }

    private synchronized void failed(Task task, Throwable why) {
        String reason =
                String.valueOf((why instanceof RuntimeException refusal ? Grants.ofWorker(refusal) : why).getMessage());
        if (!reason.equals(problems.put(task.subject(), reason)) && stopped.getCount() > 0) {
            LOG.warn(task.subject() + " is not ready, and is tried again every " + RETRY_SECONDS + " s: " + reason);
        }
        pending.add(task);
    }

    /** Runs the tasks on a thread that keeps an application with workers alive. It starts the relays when their queues are declared. */
    synchronized void start(Runnable relays) {
        startRelays = relays;
        thread = new Thread(
                () -> {
                    try {
                        do {
                            runPending();
                            startRelays.run();
                        } while (!stopped.await(RETRY_SECONDS, TimeUnit.SECONDS));
                    } catch (InterruptedException stopping) {
                        Thread.currentThread().interrupt();
                    }
                },
                "ftq-supervisor");
        thread.setDaemon(!hasWorkers);
        thread.start();
    }

    /** Returns the reason for each queue, schedule and worker whose last attempt failed. */
    Map<String, String> problems() {
        return new TreeMap<>(problems);
    }

    /** Returns the error of each queue whose workers read different types. These workers run all the same. */
    Map<String, String> conflicts() {
        return conflicts;
    }

    /** Takes no more jobs, and interrupts those that outlast the grace period. Completes when all workers have ended. */
    synchronized CompletableFuture<?> stop(Duration grace) {
        stopped.countDown();
        if (thread != null) {
            thread.interrupt();
        }
        workers.forEach(Worker::stop);
        CompletableFuture<?> ended = CompletableFuture.allOf(
                        workers.stream().map(Worker::ended).toArray(CompletableFuture<?>[]::new))
                .handle((none, logged) -> true);
        var unused = ended.copy()
                .orTimeout(grace.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((none, late) -> {
                    if (late != null) {
                        workers.forEach(Worker::stopNow);
                    }
                });
        return ended;
    }
}
