package org.ftqueue.it.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.load.work.BulkJobs;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Measures a cluster whose workers fail, or whose clients ask for too much. Each part gets three new nodes with heaps of 1 GiB. Exits
 * with code 1 if a part could not finish: a job was lost, repeated or refused, or a node failed. A missed aim only shows in the table.
 */
public final class OutageSpeed {
    /** These parts count reads, so even their smallest backlog must be on disk. */
    private static final Set<String> ON_DISK = Set.of("--delayed", "--listing");

    private static final int ON_DISK_KIBIBYTES = 2_048;

    private static final int HEAP_MEBIBYTES = 1_024;

    private OutageSpeed() {}

    private interface Part {
        void run(OutageRun run) throws IOException, InterruptedException;
    }

    /** Runs the parts that flags name, or all, at a percentage of the full size. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("--failing", run -> new FailingJobs(run).measure());
        parts.put("--delayed", run -> new ReadCosts(run).ofDelayedJobs());
        parts.put("--listing", run -> new ReadCosts(run).ofListingAndDraining());
        parts.put("--blocked", OutageSpeed::behindBlockedKey);
        parts.put("--overload", run -> new OverloadRounds(run).ofCommands());
        parts.put("--readers", run -> new OverloadRounds(run).ofReaders());
        parts.keySet()
                .removeIf(Parts.chosen(args, parts.keySet().toArray(String[]::new))
                        .negate());
        double scale = Parts.numbers(args).stream().findFirst().orElse(100.0) / 100;
        Table table = new Table("what | measured | aim");
        boolean failed = false;
        for (Map.Entry<String, Part> part : parts.entrySet()) {
            ClusterSpec spec = ON_DISK.contains(part.getKey())
                    ? ClusterSpec.ofThree().withItemMemory(ON_DISK_KIBIBYTES)
                    : ClusterSpec.ofThree();
            long begun = System.nanoTime();
            try (TestCluster cluster =
                            TestCluster.start(Distribution.ofSystemProperty(), spec.withSmallHeaps(HEAP_MEBIBYTES));
                    FtqClient client = FtqClient.connect(
                            ClientOptions.of(cluster.addresses()).withDeadline(OutageRun.TIMEOUT))) {
                try {
                    client.call(QueueOps.SET_LIMITS, new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER))
                            .join();
                    part.getValue().run(new OutageRun(cluster, client, new NodeMeter(cluster), scale, table));
                    cluster.assertNoneDied();
                } catch (RuntimeException e) {
                    failed = true;
                    table.row("%s | failed: %s %s | ", part.getKey(), e, cluster.incidents());
                }
            }
            System.out.printf(Locale.ROOT, "%s took %.0f s%n", part.getKey(), OutageRun.secondsSince(begun));
        }
        System.out.print("\n" + table);
        System.exit(failed ? 1 : 0);
    }

    private static void behindBlockedKey(OutageRun run) {
        int count = run.scaled(5_000_000);
        BulkJobs jobs = new BulkJobs(run.client(), "groups", Integer.BYTES);
        PushOptions blocked = PushOptions.NONE.inGroup(Label.of("blocked"));
        run.push(jobs, 1, blocked);
        run.client()
                .take(List.of(jobs.queue()), 1, Duration.ofHours(1), Duration.ZERO)
                .join();
        run.push(jobs, count, blocked);
        long begun = System.nanoTime();
        run.push(jobs, 1, PushOptions.NONE.inGroup(Label.of("other")));
        jobs.work(1, 1, OutageRun.TIMEOUT, jobs::finish);
        run.row(
                "the first item of another key behind %,d blocked ones | %.2f s | under 2 s",
                count, OutageRun.secondsSince(begun));
    }
}
