package org.ftqueue.it.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.TakenItem;
import org.ftqueue.it.load.work.BulkJobs;

/** Counts the bytes read from chunks, the pages and the log entries for jobs that do not leave the disk in the order of their pushes. */
final class ReadCosts {
    private static final int BODY_BYTES = 1_000;
    private static final int BATCH = 100;
    private static final int PAGE = 500;
    private static final int GROUPS = 20;
    private static final int DELETE_EVERY = 5;
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final OutageRun run;

    private enum Shape {
        GROUPS,
        TIMES_TO_LIVE,
        GROUPS_AND_TIMES_TO_LIVE,
        SCATTERED_DELETES;

        PushOptions options(int job) {
            PushOptions grouped = PushOptions.NONE.inGroup(Label.of("key-" + job % ReadCosts.GROUPS));
            return switch (this) {
                case GROUPS -> grouped;
                case TIMES_TO_LIVE -> PushOptions.NONE.expiringAfter(DAY_MILLIS);
                case GROUPS_AND_TIMES_TO_LIVE -> grouped.expiringAfter(DAY_MILLIS);
                case SCATTERED_DELETES -> PushOptions.NONE;
            };
        }
    }

    private record Cost(int items, int pages, double listingBytes, double drainingBytes) {}

    ReadCosts(OutageRun run) {
        this.run = run;
    }

    void ofDelayedJobs() throws InterruptedException {
        int count = run.scaled(300_000);
        int spreadMillis = run.scaled(20_000);
        BulkJobs jobs = new BulkJobs(run.client(), "delayed", BODY_BYTES);
        SplittableRandom random = new SplittableRandom(1);
        double bytes = run.meter().chunkReadBytes();
        Instant first = Instant.now().plusMillis(spreadMillis + 2_000L);
        run.pushEach(jobs, count, job -> PushOptions.NONE.delayedBy(millisUntil(first) + random.nextInt(spreadMillis)));
        TimeUnit.MILLISECONDS.sleep(millisUntil(first));
        long entries = run.meter().entries();
        int takes = jobs.work(count, BATCH, OutageRun.TIMEOUT, jobs::finish);
        entries = run.meter().entries() - entries;
        run.requireFinished(jobs, count);
        run.row(
                "%,d randomly delayed jobs: bytes read for a byte delivered | %.2f | at most 10",
                count, (run.meter().chunkReadBytes() - bytes) / count / BODY_BYTES);
        run.row(
                "log entries for a take of %d on average, and its ack | %.2f | at most 3",
                count / takes, (double) entries / takes);
    }

    void ofListingAndDraining() {
        int count = run.scaled(20_000);
        for (Shape shape : Shape.values()) {
            Cost few = cost(shape, count);
            Cost many = cost(shape, 10 * count);
            String name = shape.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            run.row(
                    "%s: pages for %,d items | %,d | %,d",
                    name, many.items(), many.pages(), (many.items() + PAGE - 1) / PAGE);
            compare(name + ": listing", few.listingBytes(), many.listingBytes());
            compare(name + ": draining", few.drainingBytes(), many.drainingBytes());
        }
    }

    private void compare(String what, double fewBytes, double manyBytes) {
        run.row(
                "%s reads %.1f MB, and %.1f MB for ten times the items | %.1f times | at most 12",
                what, fewBytes / 1e6, manyBytes / 1e6, manyBytes / fewBytes);
    }

    private Cost cost(Shape shape, int count) {
        BulkJobs jobs = new BulkJobs(run.client(), shape + "-" + count, BODY_BYTES);
        run.pushEach(jobs, count, shape::options);
        int items = count - (shape == Shape.SCATTERED_DELETES ? deleteSome(jobs, count) : 0);
        // While a worker is busy with each group, another one makes the queue set all their items aside.
        List<TakenItem> held = new ArrayList<>();
        for (int worker = 0; worker <= GROUPS; worker++) {
            held.addAll(jobs.take(1, Duration.ofSeconds(2)));
        }
        // That reads each item once, and must not count as the listing.
        double before = -1;
        while (before < run.meter().chunkReadBytes()) {
            before = run.meter().chunkReadBytes();
            held.addAll(jobs.take(1, Duration.ofSeconds(2)));
        }
        int pages = list(jobs, items);
        double listed = run.meter().chunkReadBytes();
        run.client().transaction(held.stream().map(jobs::finish).toList()).join();
        jobs.work(items - held.size(), BATCH, OutageRun.TIMEOUT, jobs::finish);
        run.requireFinished(jobs, items);
        Cost cost = new Cost(items, pages, listed - before, run.meter().chunkReadBytes() - listed);
        System.out.println(shape + " " + cost);
        return cost;
    }

    private int deleteSome(BulkJobs jobs, int count) {
        ItemId first = page(jobs, Optional.empty()).items().get(0).id();
        run.inBatches(
                count / DELETE_EVERY,
                QueueCommand.DeleteItems.MAX_IDS,
                (from, to) -> new QueueCommand.DeleteItems(
                        jobs.queue(),
                        LongStream.range(from, to)
                                .mapToObj(i -> first.plus(i * DELETE_EVERY))
                                .toList()));
        return count / DELETE_EVERY;
    }

    private int list(BulkJobs jobs, int expected) {
        int pages = 0;
        int items = 0;
        Optional<ItemPage.Cursor> next = Optional.empty();
        do {
            ItemPage page = page(jobs, next);
            pages++;
            items += page.items().size();
            next = page.next();
        } while (next.isPresent());
        if (items != expected) {
            throw new IllegalStateException(items + " of " + expected + " items were listed");
        }
        return pages;
    }

    private ItemPage page(BulkJobs jobs, Optional<ItemPage.Cursor> from) {
        return run.client().items(jobs.queue(), ItemFilter.ALL, from, PAGE).join();
    }

    private static long millisUntil(Instant time) {
        return Math.max(1, Duration.between(Instant.now(), time).toMillis());
    }
}
