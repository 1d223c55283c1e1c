package org.ftqueue.it.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Measures what a batch and done items cost, each in turn with a plain queue. Throws if a count or a result is wrong. */
public final class OutcomeSpeed {
    private static final Label BATCH = Label.of("all");
    private static final int WORKERS = 64;
    private static final int BULK = 500;
    private static final int BULK_WORKERS = 4;
    private static final int JOBS_OF_A_TURN = 6_400;
    private static final int BULK_JOBS_OF_A_TURN = 24_000;
    private static final int LOOKUPS = 300;
    private static final int SMALL_BYTES = 32;

    private final OutageRun run;
    private final int pairs;

    /** A queue, and how many of its jobs are left. */
    private static final class Jobs {
        private final FtqClient client;
        private final int id;
        private final boolean results;
        private int left;

        Jobs(FtqClient client, String label, boolean results) {
            this.client = client;
            this.id = client.create(Label.of(label)).join();
            this.results = results;
        }

        Jobs filled(int count, PushOptions options) {
            List<byte[]> items = Collections.nCopies(BULK, new byte[SMALL_BYTES]);
            int pushes = (count + BULK - 1) / BULK;
            Batches.run(pushes, WORKERS, step -> client.push(QueueRef.of(id), items, options));
            left += pushes * BULK;
            return this;
        }

        /** Finishes so many jobs, and returns their rate. */
        double work(int jobs, int workers, int each) {
            long begun = System.nanoTime();
            Batches.run(
                    (jobs + each - 1) / each,
                    workers,
                    step -> client.takeItems(List.of(QueueRef.of(id)), each, OutageRun.TIMEOUT, Duration.ZERO, "bench")
                            .thenCompose(taken -> client.transaction(
                                    taken.stream().map(this::acknowledgement).toList())));
            left -= jobs;
            return jobs / OutageRun.secondsSince(begun);
        }

        private QueueCommand acknowledgement(TakenItem job) {
            return results
                    ? new AcknowledgeWith(job.lease(), Item.of(job.item().id().toString()))
                    : new QueueCommand.Acknowledge(job.lease());
        }
    }

    OutcomeSpeed(OutageRun run, int pairs) {
        this.run = run;
        this.pairs = pairs;
    }

    /** Prints a table. The arguments are the number of pairs, and a percentage of the full size. */
    public static void main(String[] args) throws IOException, InterruptedException {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 20;
        double scale = args.length > 1 ? Double.parseDouble(args[1]) / 100 : 1;
        Table table = new Table("what | measured");
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.ofThree());
                FtqClient client = connect(cluster)) {
            OutcomeSpeed speed =
                    new OutcomeSpeed(new OutageRun(cluster, client, new NodeMeter(cluster), scale, table), pairs);
            if (Distribution.baseline().isPresent()) {
                speed.besideBaseline(Distribution.baseline().get());
            }
            Jobs plain = new Jobs(client, "plain", false)
                    .filled(Math.max(speed.run.scaled(5_000_000), 2 * speed.jobsOfPairs()), PushOptions.NONE);
            speed.batch(plain);
            speed.doneItems(plain);
            cluster.assertNoneDied();
        }
        System.out.print("\n" + table);
        System.exit(0);
    }

    static FtqClient connect(TestCluster cluster) {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(OutageRun.TIMEOUT));
    }

    private int jobsOfPairs() {
        return Pairs.turns(pairs) * (JOBS_OF_A_TURN + BULK_JOBS_OF_A_TURN);
    }

    void besideBaseline(Distribution baseline) throws IOException, InterruptedException {
        try (TestCluster other = TestCluster.start(baseline, ClusterSpec.ofThree());
                FtqClient client = connect(other)) {
            compare(
                    "a plain queue beside the baseline",
                    new Jobs(run.client(), "same", false).filled(jobsOfPairs(), PushOptions.NONE),
                    new Jobs(client, "same", false).filled(jobsOfPairs(), PushOptions.NONE));
        }
    }

    private void compare(String what, Jobs measured, Jobs plain) {
        compare(what + ", " + WORKERS + " workers", measured, plain, jobs -> jobs.work(JOBS_OF_A_TURN, WORKERS, 1));
        compare(
                what + ", takes of " + BULK,
                measured,
                plain,
                jobs -> jobs.work(BULK_JOBS_OF_A_TURN, BULK_WORKERS, BULK));
    }

    private void compare(String what, Jobs measured, Jobs plain, ToDoubleFunction<Jobs> turn) {
        run.row(
                "%s | %s",
                what, Pairs.compare(pairs, () -> turn.applyAsDouble(measured), () -> turn.applyAsDouble(plain)));
    }

    private double stateBytes() throws InterruptedException {
        return run.meter().metric(run.cluster().awaitLeader(), "ftqueue_state_bytes");
    }

    private void batch(Jobs plain) throws InterruptedException {
        FtqClient client = run.client();
        client.create(Label.of("then")).join();
        client.call(JobOps.OPEN_BATCH, new OpenBatch(new BatchDefinition(BATCH, Label.of("then"), Item.of("x"))))
                .join();
        double before = stateBytes();
        Jobs members = new Jobs(client, "members", false)
                .filled(Math.max(run.scaled(5_000_000), jobsOfPairs()), PushOptions.NONE.inBatch(BATCH));
        int count = members.left;
        run.row("heap for each of %,d members | %.2f bytes", count, (stateBytes() - before) / count);
        client.call(JobOps.CLOSE_BATCH, new CloseBatch(BATCH)).join();
        compare("members", members, plain);
        members.work(members.left, BULK_WORKERS, BULK);
        BatchInfo info =
                client.query(JobOps.SHOW_BATCH, new Query.ShowBatch(BATCH)).join();
        if (info.done() != count || client.size(QueueRef.of(info.queue())).join() != 1) {
            throw new IllegalStateException("not one follow-up for " + count + " members: " + info);
        }
    }

    private void doneItems(Jobs plain) throws InterruptedException {
        double before = stateBytes();
        Jobs kept = new Jobs(run.client(), "kept", true)
                .filled(Math.max(run.scaled(10_000_000), jobsOfPairs()), PushOptions.NONE);
        int count = kept.left;
        run.client()
                .configure(QueueCommand.Configure.keepDone(QueueRef.of(kept.id), PushOptions.MAX_MILLIS))
                .join();
        compare("done items with results", kept, plain);
        kept.work(kept.left, BULK_WORKERS, BULK);
        run.row("heap for each of %,d done items | %.2f bytes", count, (stateBytes() - before) / count);
        List<Double> millis = new Random(1)
                .ints(LOOKUPS, 0, count)
                .mapToObj(number -> lookUp(new ItemId(kept.id, number, 0)))
                .sorted()
                .toList();
        run.row(
                "status of a random one | median %.1f ms, 99th percentile %.1f ms",
                Spread.of(millis).median(), millis.get(LOOKUPS * 99 / 100 - 1));
    }

    private double lookUp(ItemId id) {
        long begun = System.nanoTime();
        QueuedItem item = run.client()
                .query(JobOps.STATUS, new Query.Status(QueueRef.of(id.queueId()), id))
                .join();
        if (!Arrays.equals(item.result().orElseThrow(), Item.of(id.toString()))) {
            throw new IllegalStateException("item " + id + " has the result of another");
        }
        return 1_000 * OutageRun.secondsSince(begun);
    }
}
