package org.ftqueue.it.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.load.work.BulkJobs;

/** Jobs fail, wait, fail again, become dead letters, are retried and finish. A healthy queue is measured beside each step. */
final class FailingJobs {
    private static final int BODY_BYTES = 16;
    private static final int WORKERS = 4;
    private static final int BATCH = 250;
    private static final int HEALTHY_CLIENTS = 4;
    private static final int WARM_UP_JOBS = 100_000;
    private static final int PACED_JOBS = 2_000;
    private static final int PACED_BATCH = 20;
    private static final int PACED_PAIRS = 5;
    private static final int WARM_UP_ROUNDS = 4;
    private static final int PROGRESS_EVERY = 500_000;

    private final OutageRun run;
    private final int count;
    private final Executor threads = Executors.newCachedThreadPool();
    private final LongAdder refusals = new LongAdder();
    private final Map<String, Step> steps = new LinkedHashMap<>();

    /** In the order in which they died, as {@code ftq queue retry --all} finds them. */
    private final List<ItemId> dead = Collections.synchronizedList(new ArrayList<>());

    private record Step(double seconds, long healthyJobs) {
        Step plus(Step other) {
            return new Step(seconds + other.seconds, healthyJobs + other.healthyJobs);
        }

        double rate() {
            return (double) healthyJobs / seconds;
        }
    }

    /** Chooses random backoffs that end after the first pass, judged by its rate so far, so that all jobs wait at the same time. */
    private final class FirstPass {
        private final long begunNanos = System.nanoTime();
        private final AtomicInteger failed = new AtomicInteger();
        private final AtomicLong firstDueNanos = new AtomicLong(Long.MAX_VALUE);
        private final double warmUpSeconds;

        FirstPass(double secondsPerJob) {
            warmUpSeconds = secondsPerJob * WARM_UP_JOBS;
        }

        long nextBackoffMillis() {
            int done = failed.incrementAndGet();
            double secondsPerJob = (warmUpSeconds + OutageRun.secondsSince(begunNanos)) / (WARM_UP_JOBS + done);
            long millis = (long) (1e3 * (secondsPerJob * (count - done) + 10));
            firstDueNanos.accumulateAndGet(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), Math::min);
            return millis + ThreadLocalRandom.current().nextInt(run.scaled(60_000));
        }
    }

    FailingJobs(OutageRun run) {
        this.run = run;
        this.count = run.scaled(5_000_000);
    }

    void measure() throws IOException, InterruptedException {
        double secondsPerJob = warmUp();
        BulkJobs jobs = new BulkJobs(run.client(), "failing", BODY_BYTES);
        run.client()
                .setOptions(jobs.queue(), new QueueOptions(2, Optional.empty()))
                .join();
        // A full collection on the leader could cause an election.
        NodeId node = run.cluster().followers().get(0);
        long empty = heapBytes(node);
        run.push(jobs, count, PushOptions.NONE);

        FirstPass pass = new FirstPass(secondsPerJob);
        Function<TakenItem, QueueCommand> fail = job -> {
            if (job.item().deliveries() > 1) {
                dead.add(job.item().id());
                return BulkJobs.fail(job, 0);
            }
            return BulkJobs.fail(job, pass.nextBackoffMillis());
        };
        step("fail", () -> work(jobs, count / 2, fail));
        long half = heapBytes(node);
        step("fail", () -> work(jobs, count - count / 2, fail));
        long delayed = run.client().details(jobs.queue()).join().delayed();
        long full = heapBytes(node);
        run.row(
                "heap for each of %,d failed jobs (%,d still delayed), with all caches | %.0f bytes | ",
                count, delayed, (double) (full - empty) / count);
        run.row("heap for each job of the second half | %.0f bytes | at most 48", 2.0 * (double) (full - half) / count);
        TimeUnit.MILLISECONDS.sleep(millisUntil(pass.firstDueNanos.get()));

        step("become dead letters", () -> work(jobs, count, fail));
        step(
                "are retried",
                () -> run.inBatches(
                        dead.size(),
                        QueueCommand.DeleteItems.MAX_IDS,
                        (from, to) -> new QueueCommand.RetryItems(jobs.queue(), dead.subList(from, to))));
        step("finish", () -> work(jobs, count, jobs::finish));
        run.requireFinished(jobs, count);
        report(succeeding().rate());
        atEqualRates();
    }

    /** Above, the workers use all the CPU time that they get. Here, jobs succeed or fail at one rate, in turn. */
    private void atEqualRates() {
        BulkJobs jobs = new BulkJobs(run.client(), "paced", BODY_BYTES);
        Function<TakenItem, QueueCommand> fail = job -> BulkJobs.fail(job, PushOptions.MAX_MILLIS);
        run.push(jobs, WARM_UP_JOBS + 2 * PACED_PAIRS * PACED_JOBS, PushOptions.NONE);
        // These fill the memory for items, so that further failures go to disk.
        work(jobs, WARM_UP_JOBS, fail);
        Step succeeding = new Step(0, 0);
        Step failing = succeeding;
        for (int pair = 0; pair < PACED_PAIRS; pair++) {
            succeeding = succeeding.plus(besideHealthyQueue(() -> workPaced(jobs, jobs::finish)));
            failing = failing.plus(besideHealthyQueue(() -> workPaced(jobs, fail)));
        }
        run.row(
                "healthy queue beside %,.0f failures a second, against %,.0f successes | %.2f | 0.8",
                PACED_PAIRS * PACED_JOBS / failing.seconds(),
                PACED_PAIRS * PACED_JOBS / succeeding.seconds(),
                failing.rate() / succeeding.rate());
    }

    /** Settles one job a millisecond. */
    private static void workPaced(BulkJobs jobs, Function<TakenItem, QueueCommand> settlement) {
        long begun = System.nanoTime();
        for (int done = PACED_BATCH; done <= PACED_JOBS; done += PACED_BATCH) {
            jobs.work(PACED_BATCH, PACED_BATCH, OutageRun.TIMEOUT, settlement);
            LockSupport.parkNanos(begun + TimeUnit.MILLISECONDS.toNanos(done) - System.nanoTime());
        }
    }

    private void report(double usual) {
        Step all = steps.values().stream().reduce(Step::plus).orElseThrow();
        run.row("%,d jobs finished, once each | %.0f s | all", count, all.seconds());
        run.row("healthy queue beside jobs that succeed | %,.0f jobs a second | ", usual);
        steps.forEach((name, step) -> run.row(
                "healthy queue while jobs %s (%.0f s) | %.2f of that | ", name, step.seconds(), step.rate() / usual));
        run.row("healthy queue over all steps | %.2f of that | 0.8", all.rate() / usual);
        run.row("refusals of the healthy queue | %,d | 0", refusals.sum());
    }

    /** Returns how many seconds it should take to fail a job. */
    private double warmUp() {
        int some = Math.min(count, WARM_UP_JOBS);
        BulkJobs jobs = new BulkJobs(run.client(), "warm-up", BODY_BYTES);
        run.push(jobs, WARM_UP_ROUNDS * some, PushOptions.NONE);
        Runnable fail = () -> work(jobs, some, job -> BulkJobs.fail(job, PushOptions.MAX_MILLIS));
        for (int round = 1; round < WARM_UP_ROUNDS; round++) {
            var unusedCold = besideHealthyQueue(fail);
        }
        double seconds = besideHealthyQueue(fail).seconds();
        run.client().destroy(jobs.queue(), false).join();
        return seconds / some;
    }

    private Step succeeding() {
        int some = Math.min(count, 1_000_000);
        BulkJobs jobs = new BulkJobs(run.client(), "succeeding", BODY_BYTES);
        run.push(jobs, some, PushOptions.NONE);
        return besideHealthyQueue(() -> work(jobs, some, jobs::finish));
    }

    private void step(String name, Runnable action) {
        Step step = besideHealthyQueue(action);
        steps.merge(name, step, Step::plus);
        System.out.printf(
                Locale.ROOT, "jobs %s: %.1f s, beside %.0f healthy jobs a second%n", name, step.seconds(), step.rate());
    }

    private void work(BulkJobs jobs, int deliveries, Function<TakenItem, QueueCommand> settlement) {
        long begun = System.nanoTime();
        AtomicInteger settled = new AtomicInteger();
        Function<TakenItem, QueueCommand> counting = job -> {
            int number = settled.incrementAndGet();
            if (number % PROGRESS_EVERY == 0) {
                System.out.printf(
                        Locale.ROOT, "  %,d of %,d after %.0f s%n", number, deliveries, OutageRun.secondsSince(begun));
            }
            return settlement.apply(job);
        };
        Batches.run(
                WORKERS,
                WORKERS,
                worker -> CompletableFuture.runAsync(
                        () -> jobs.work((deliveries + worker) / WORKERS, BATCH, OutageRun.TIMEOUT, counting), threads));
    }

    private Step besideHealthyQueue(Runnable action) {
        AtomicBoolean running = new AtomicBoolean(true);
        LongAdder done = new LongAdder();
        List<CompletableFuture<Void>> clients = Stream.generate(
                        () -> CompletableFuture.runAsync(() -> useHealthyQueue(running, done), threads))
                .limit(HEALTHY_CLIENTS)
                .toList();
        long begun = System.nanoTime();
        try {
            action.run();
            return new Step(OutageRun.secondsSince(begun), done.sum());
        } finally {
            running.set(false);
            clients.forEach(CompletableFuture::join);
        }
    }

    private void useHealthyQueue(AtomicBoolean running, LongAdder done) {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(run.cluster().addresses()))) {
            BulkJobs jobs = new BulkJobs(client, "healthy", Integer.BYTES);
            while (running.get()) {
                try {
                    client.push(jobs.queue(), List.of(new byte[Integer.BYTES])).join();
                    jobs.work(1, 1, OutageRun.TIMEOUT, jobs::finish);
                    done.increment();
                } catch (CompletionException refused) {
                    refusals.increment();
                }
            }
        }
    }

    private long heapBytes(NodeId node) throws IOException {
        run.cluster().awaitCaughtUp(node);
        return NodeMeter.liveHeapBytes(run.cluster().pid(node));
    }

    private static long millisUntil(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime()));
    }
}
