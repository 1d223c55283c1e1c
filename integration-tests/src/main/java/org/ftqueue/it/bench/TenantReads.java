package org.ftqueue.it.bench;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;

/** Compares the CPU time of two reads in fair queues of 50,000 and of 500,000 jobs: a small tenant's listing, and a result by id. */
record TenantReads(OutageRun run) {

    private static final int TENANTS = 1_000;
    private static final int LISTED_JOBS = 100;
    private static final int PAIRS = 6;

    private record Filled(QueueRef queue, int id, int jobs) {}

    /** Adds the row for a listing; {@code memory} describes the cluster. Blocks. */
    void measureListing(String memory) {
        int between = run.scaled(50_000 / LISTED_JOBS);
        Filled small = fill("small", between);
        Filled large = fill("large", 10 * between);
        compare("listing a tenant of " + LISTED_JOBS + " jobs, " + memory, small, large, 500, this::list);
        List.of(small, large)
                .forEach(each -> run.client().destroy(each.queue(), false).join());
    }

    /** Adds the row for a result. Blocks. */
    void measureResult() {
        int between = run.scaled(50_000 / LISTED_JOBS);
        Filled small = fill("small", between);
        Filled large = fill("large", 10 * between);

        for (Filled each : List.of(small, large)) {
            for (int left = each.jobs(); left > 0; ) {
                left -= TenantSpeed.finish(run.client(), each.queue(), 1_000).size();
            }
        }
        compare("a finished job by its id", small, large, 1_500, this::status);
        List.of(small, large)
                .forEach(each -> run.client().destroy(each.queue(), true).join());
    }

    /** The tenants are of unequal size, so their jobs end far from the order of their ids. */
    private Filled fill(String label, int between) {
        QueueRef queue = TenantSpeed.fairQueue(run.client(), label);
        run.client()
                .configure(QueueCommand.Configure.keepDone(queue, PushOptions.MAX_MILLIS))
                .join();
        TenantSpeed.pushInterleaved(
                run,
                queue,
                0,
                between * LISTED_JOBS,
                job -> job % between == 0 ? 0 : (int) Math.pow(TENANTS, new SplittableRandom(job).nextDouble()));
        return new Filled(queue, run.client().details(queue).join().summary().id(), between * LISTED_JOBS);
    }

    private CompletableFuture<?> list(Filled filled) {
        var query = new QueueCommand.Query.Items(
                filled.queue(),
                ItemFilter.ALL.inGroup(TenantSpeed.tenant(0)),
                Optional.empty(),
                LISTED_JOBS,
                TenantSpeed.JOB_BYTES);
        return run.client().query(ItemOps.ITEMS, query).thenAccept(page -> {
            if (page.items().size() != LISTED_JOBS) {
                throw new IllegalStateException("a listing has " + page.items().size() + " jobs");
            }
        });
    }

    private CompletableFuture<?> status(Filled filled) {
        ItemId id = new ItemId(filled.id(), ThreadLocalRandom.current().nextInt(filled.jobs()), 0);
        return run.client().query(JobOps.STATUS, new QueueCommand.Query.Status(filled.queue(), id));
    }

    /** The first two pairs warm up. */
    private void compare(
            String what, Filled small, Filled large, int reads, Function<Filled, CompletableFuture<?>> read) {
        double[] micros = new double[2];
        double[] diskBytes = new double[2];
        for (int turn = -4; turn < 2 * PAIRS; turn++) {
            int side = Math.floorMod(turn + 1, 4) / 2;
            double readBefore = run.meter().chunkReadBytes();
            double before = run.meter().cpuMicros();
            Batches.run(reads, 8, step -> read.apply(side == 0 ? small : large));
            micros[side] += turn < 0 ? 0 : (run.meter().cpuMicros() - before) / reads / PAIRS;
            diskBytes[side] += turn < 0 ? 0 : (run.meter().chunkReadBytes() - readBefore) / reads / PAIRS;
        }
        run.row(
                "%s, CPU time of all nodes | %,.0f µs among %,d jobs, %,.0f µs among %,d: **%.2f**; %,.0f and %,.0f bytes from disk",
                what,
                micros[0],
                small.jobs(),
                micros[1],
                large.jobs(),
                micros[1] / micros[0],
                diskBytes[0],
                diskBytes[1]);
    }
}
