package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/** Measures how long one tenant waits from a push until that job is acknowledged, while 500,000 jobs of another expire or are purged. */
record QuietTenant(OutageRun run) {

    private static final Label LOUD = TenantSpeed.tenant(0);
    private static final Label QUIET = TenantSpeed.tenant(1);
    private static final int JOBS_BEFORE = 300;

    /** Adds its rows. Blocks. */
    void measure() {
        int jobs = run.scaled(500_000);
        QueueRef queue = TenantSpeed.fairQueue(run.client(), "shared");
        // With the last priority, the loud tenant gets no worker while the quiet one has a job.
        run.client()
                .groups(queue)
                .set(LOUD, GroupOverrides.NONE.withPriority(GroupOverrides.LAST_PRIORITY))
                .join();
        long begun = System.nanoTime();
        // A time to live gives each job an index entry. Without one, a purge would remove whole chunks.
        flood(queue, jobs, () -> PushOptions.MAX_MILLIS);
        long fillNanos = System.nanoTime() - begun;
        waits(queue, done -> done < JOBS_BEFORE);
        Spread before = waits(queue, done -> done < JOBS_BEFORE);
        run.row(
                "a quiet tenant's wait beside %,d jobs of another | median %.1f ms, longest %.0f ms",
                jobs, before.median(), before.max());

        CompletableFuture<Long> purge = run.client().groups(queue).purge(LOUD);
        compare("are purged", queue, before, () -> !purge.isDone());
        purge.join();

        // With the first priority, each take meets the expired jobs.
        run.client()
                .groups(queue)
                .set(LOUD, GroupOverrides.NONE.withPriority(GroupOverrides.FIRST_PRIORITY))
                .join();
        long endNanos = System.nanoTime() + fillNanos;
        flood(
                queue,
                jobs,
                () -> Math.max(1, Duration.ofNanos(endNanos - System.nanoTime()).toMillis()));
        LockSupport.parkNanos(endNanos - System.nanoTime());
        compare("expire", queue, before, () -> run.client().size(queue).join() > 0);
        run.client().destroy(queue, false).join();
        run.client()
                .destroy(QueueRef.of(Label.of("shared.dead")), false)
                .exceptionally(neverCreated -> null)
                .join();
    }

    private void flood(QueueRef queue, int jobs, LongSupplier ttlMillis) {
        run.inBatches(
                jobs,
                5_000,
                (from, to) -> new QueueCommand.Push(
                        queue,
                        Collections.nCopies(to - from, new byte[TenantSpeed.JOB_BYTES]),
                        PushOptions.NONE.inGroup(LOUD).expiringAfter(ttlMillis.getAsLong())));
    }

    private void compare(String what, QueueRef queue, Spread before, BooleanSupplier goesOn) {
        long begun = System.nanoTime();
        Spread during = waits(queue, done -> goesOn.getAsBoolean());
        run.row(
                "while they %s, for %.0f s | median %.1f ms: **%.1f** times; longest %.0f ms: %.1f times",
                what,
                OutageRun.secondsSince(begun),
                during.median(),
                during.median() / before.median(),
                during.max(),
                during.max() / before.max());
    }

    /** Returns milliseconds. {@code goesOn} gets the number of jobs so far. */
    private Spread waits(QueueRef queue, IntPredicate goesOn) {
        List<Double> millis = new ArrayList<>();
        do {
            long begun = System.nanoTime();
            FtqTarget.requireApplied(run.client()
                    .submit(new QueueCommand.Push(queue, List.of(new byte[1]), PushOptions.NONE.inGroup(QUIET)))
                    .join());
            Label served;
            do {
                served = TenantSpeed.finish(run.client(), queue, 1)
                        .get(0)
                        .item()
                        .group()
                        .orElseThrow();
            } while (!served.equals(QUIET));
            millis.add(1_000 * OutageRun.secondsSince(begun));
        } while (goesOn.test(millis.size()));
        return Spread.of(millis);
    }
}
