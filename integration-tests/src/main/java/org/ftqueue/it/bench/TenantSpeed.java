package org.ftqueue.it.bench;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;

/** Measures fair queues. Throws if a tenant waits for more than its turn, a job is lost or repeated, or a limit is exceeded. */
public final class TenantSpeed {
    static final int JOB_BYTES = 100;
    private static final int JOBS_OF_A_TURN = 3_200;
    private static final int BURIED_TENANTS = 10;
    private static final int LATE_TENANTS = 21;
    private static final int FIFO_GROUPS = 1_000;

    private final GroupWorkers workers;
    private final OutageRun run;
    private final int pairs;

    private TenantSpeed(GroupWorkers workers, double scale, int pairs, Table table) {
        this.workers = workers;
        this.run = new OutageRun(workers.cluster(), workers.client(), new NodeMeter(workers.cluster()), scale, table);
        this.pairs = pairs;
    }

    /** Prints a table. The arguments are a percentage of the full size, the number of pairs, and the flags of parts. */
    public static void main(String[] args) {
        Predicate<String> runs = Parts.chosen(
                args,
                "--backlog",
                "--many",
                "--rate",
                "--plain",
                "--late",
                "--quiet",
                "--reads",
                "--list",
                "--cold-list");
        List<Double> numbers = Parts.numbers(args);
        double scale = numbers.isEmpty() ? 1 : numbers.get(0) / 100;
        int pairs = numbers.size() > 1 ? Math.max(1, numbers.get(1).intValue()) : 32;
        Table table = new Table("what | measured");
        try (GroupWorkers workers = new GroupWorkers(Distribution.ofSystemProperty(), ClusterSpec.ofThree())) {
            TenantSpeed speed = new TenantSpeed(workers, scale, pairs, table);
            // First, while this cluster is as cold as that of the baseline.
            if (runs.test("--plain")) {
                speed.besideBaseline(Distribution.baseline());
            }
            if (runs.test("--rate")) {
                speed.besidePlainQueue();
            }
            if (runs.test("--backlog")) {
                speed.behindBacklog();
            }
            if (runs.test("--reads")) {
                new TenantReads(speed.run).measureResult();
            }
            if (runs.test("--list")) {
                new TenantReads(speed.run).measureListing("default memory");
            }
            if (runs.test("--cold-list")) {
                speed.listFromDisk();
            }
            if (runs.test("--quiet")) {
                new QuietTenant(speed.run).measure();
            }
            if (runs.test("--late")) {
                new LateFairness(speed.run).measure();
            }
            if (runs.test("--many")) {
                new ManyTenants(speed.run).measure();
            }
            workers.cluster().assertNoneDied();
        } finally {
            System.out.print("\n" + table);
        }
        System.exit(0);
    }

    static Label tenant(int number) {
        return Label.of("tenant-" + number);
    }

    static QueueRef fairQueue(FtqClient client, String label) {
        QueueRef queue = QueueRef.of(client.create(Label.of(label)).join());
        client.groups(queue).makeFair().join();
        return queue;
    }

    /** Takes and acknowledges up to so many jobs. Blocks, and throws if none comes. */
    static List<TakenItem> finish(FtqClient client, QueueRef queue, int count) {
        List<TakenItem> jobs = client.takeItems(List.of(queue), count, OutageRun.TIMEOUT, OutageRun.TIMEOUT, "bench")
                .join();
        if (jobs.isEmpty()) {
            throw new IllegalStateException("no job is delivered");
        }
        client.transaction(jobs.stream()
                        .<QueueCommand>map(job -> new QueueCommand.Acknowledge(job.lease()))
                        .toList())
                .join();
        return jobs;
    }

    /** Pushes the jobs with these numbers, each to its tenant. A body begins with its number. Blocks. */
    static void pushInterleaved(OutageRun run, QueueRef queue, int from, int to, IntUnaryOperator tenantOf) {
        run.inBatches(
                to - from,
                QueueCommand.Transaction.MAX_OPERATIONS,
                (first, end) -> new QueueCommand.Transaction(IntStream.range(from + first, from + end)
                        .mapToObj(job -> push(queue, job, PushOptions.NONE.inGroup(tenant(tenantOf.applyAsInt(job)))))
                        .toList()));
    }

    private static QueueCommand push(QueueRef queue, int job, PushOptions options) {
        return new QueueCommand.Push(
                queue, List.of(ByteBuffer.allocate(JOB_BYTES).putInt(job).array()), options);
    }

    private void pushEqual(QueueRef queue, int count, PushOptions options) {
        run.inBatches(
                count,
                5_000,
                (from, to) ->
                        new QueueCommand.Push(queue, Collections.nCopies(to - from, new byte[JOB_BYTES]), options));
    }

    /** With the default memory, the smaller queue of {@link TenantReads} fits into the heap. */
    private void listFromDisk() {
        try (GroupWorkers cold = new GroupWorkers(
                Distribution.ofSystemProperty(), ClusterSpec.ofThree().withItemMemory(1_024))) {
            new TenantReads(new TenantSpeed(cold, run.scale(), pairs, run.table()).run)
                    .measureListing("1 MiB for items");
        }
    }

    // ---- behind a backlog

    /** Some tenants push during the flood, so their jobs lie deep in it on disk. Others push when a worker has begun. */
    private void behindBacklog() {
        QueueRef queue = fairQueue(run.client(), "flooded");
        int step = Math.max(100, run.scaled(5_000_000) / BURIED_TENANTS);
        Set<Label> buried = new HashSet<>();
        for (int tenant = 1; tenant <= BURIED_TENANTS; tenant++) {
            pushEqual(queue, step, PushOptions.NONE.inGroup(tenant(0)));
            pushEqual(queue, 1, PushOptions.NONE.inGroup(tenant(tenant)));
            buried.add(tenant(tenant));
        }
        long begun = System.nanoTime();
        int ofBuried = mostDeliveriesBefore(queue, buried);
        run.row(
                "%d tenants with a job each among %,d of another | deliveries of any other tenant before the last: %d; all done in %.0f ms",
                BURIED_TENANTS, step * BURIED_TENANTS, ofBuried, 1_000 * OutageRun.secondsSince(begun));

        int ofLate = 0;
        List<Double> millis = new ArrayList<>();
        for (int late = 1; late <= LATE_TENANTS; late++) {
            Label tenant = tenant(BURIED_TENANTS + late);
            pushEqual(queue, 1, PushOptions.NONE.inGroup(tenant));
            long pushed = System.nanoTime();
            ofLate = Math.max(ofLate, mostDeliveriesBefore(queue, Set.of(tenant)));
            millis.add(1_000 * OutageRun.secondsSince(pushed));
        }
        run.row(
                "a new tenant's job behind them, %d times | deliveries of any other tenant before it: at most %d; done after %s ms",
                LATE_TENANTS, ofLate, Spread.of(millis));
        run.client().destroy(queue, false).join();
    }

    /** Finishes one job at a time until these tenants were served. Returns the most jobs of one other tenant; throws at a second. */
    private int mostDeliveriesBefore(QueueRef queue, Set<Label> tenants) {
        Set<Label> waiting = new HashSet<>(tenants);
        Map<Label, Integer> others = new HashMap<>();
        while (!waiting.isEmpty()) {
            TakenItem job = finish(run.client(), queue, 1).get(0);
            Label tenant = job.item().group().orElseThrow();
            if (!waiting.remove(tenant) && others.merge(tenant, 1, Integer::sum) > 1) {
                throw new IllegalStateException(tenant + " was served twice before " + waiting);
            }
        }
        return others.values().stream().max(Integer::compare).orElse(0);
    }

    // ---- rates

    private static DoubleSupplier turn(GroupWorkers workers, QueueRef queue) {
        return () -> workers.work(queue, JOBS_OF_A_TURN);
    }

    private void besidePlainQueue() {
        int tenants = run.scaled(10_000);
        int jobs = Math.max(run.scaled(1_000_000), Pairs.turns(pairs) * JOBS_OF_A_TURN);
        QueueRef fair = fairQueue(run.client(), "fair");
        QueueRef plain = workers.newQueue();
        pushInterleaved(run, fair, 0, jobs, job -> job % tenants);
        pushEqual(plain, jobs, PushOptions.NONE);
        run.row(
                "64 workers, %,d jobs of %,d tenants, beside a plain queue | %s",
                jobs, tenants, Pairs.compare(pairs, turn(workers, fair), turn(workers, plain)));
        run.client().destroy(fair, false).join();
        run.client().destroy(plain, false).join();
    }

    private void besideBaseline(Optional<Distribution> baseline) {
        if (baseline.isEmpty()) {
            run.row("beside the baseline | not measured without -Dftq.baseline=DIR");
            return;
        }
        try (GroupWorkers earlier = new GroupWorkers(baseline.get(), ClusterSpec.ofThree())) {
            for (boolean grouped : List.of(false, true)) {
                run.row(
                        "64 workers, a queue that is not fair, %s groups, beside the baseline | %s",
                        grouped ? "with" : "without",
                        Pairs.compare(
                                pairs,
                                filled(workers, workers.newQueue(), grouped),
                                filled(earlier, earlier.newQueue(), grouped)));
            }
            run.row(
                    "64 workers, a fair queue, beside the baseline | %s",
                    Pairs.compare(
                            pairs,
                            filled(workers, fairQueue(workers.client(), "turns"), true),
                            filled(earlier, fairQueue(earlier.client(), "turns"), true)));
        }
    }

    private DoubleSupplier filled(GroupWorkers side, QueueRef queue, boolean grouped) {
        side.push(
                Pairs.turns(pairs) * JOBS_OF_A_TURN,
                job -> push(
                        queue, job, grouped ? PushOptions.NONE.inGroup(tenant(job % FIFO_GROUPS)) : PushOptions.NONE));
        return turn(side, queue);
    }
}
