package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.TakenItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Measures what the wait and run times cost: workers finish tasks that do nothing, in turn on a cluster that measures and on one that
 * does not. The turns are short, so that both sides of a pair meet the same machine.
 */
public final class JobTimesCost {
    private static final int TASKS = 5;
    private static final int PUSHED_AT_ONCE = 400;
    private static final List<Load> LOADS = List.of(new Load(64, 1, 3_200), new Load(4, 500, 12_000));

    private JobTimesCost() {}

    /** So many workers take so many jobs at once, until they have finished the jobs of a turn. */
    private record Load(int workers, int each, int jobs) {}

    private record Turn(double perSecond, double cpuMicrosPerJob) {}

    private record Pair(Load load, Turn with, Turn without) {}

    private static final class Side implements AutoCloseable {
        private final TestCluster cluster;
        private final FtqClient client;
        private final NodeMeter meter;
        private final QueueRef queue;

        Side(boolean measures) {
            ClusterSpec spec =
                    measures ? ClusterSpec.ofThree() : ClusterSpec.ofThree().with(ClusterSpec.Own.UNMEASURED_JOBS);
            cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
            client = FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(OutageRun.TIMEOUT));
            meter = new NodeMeter(cluster);
            queue = QueueRef.of(client.create(Label.of("tasks")).join());
        }

        Turn turn(Load load) {
            List<byte[]> tasks = IntStream.range(0, PUSHED_AT_ONCE)
                    .mapToObj(i -> Item.of(
                            "{\"task\": \"shop.tasks.step_" + i % TASKS + "\", \"args\": [" + i + "], \"kwargs\": {}}"))
                    .toList();
            Batches.run(
                    load.jobs() / PUSHED_AT_ONCE, load.workers(), step -> client.push(queue, tasks, PushOptions.NONE));
            double cpuMicros = meter.cpuMicros();
            long begun = System.nanoTime();
            Batches.run(
                    load.jobs() / load.each(),
                    load.workers(),
                    step -> client.takeItems(
                                    List.of(queue),
                                    load.each(),
                                    OutageRun.TIMEOUT,
                                    Duration.ZERO,
                                    "worker-" + step % load.workers())
                            .thenCompose(this::acknowledge));
            return new Turn(load.jobs() / OutageRun.secondsSince(begun), (meter.cpuMicros() - cpuMicros) / load.jobs());
        }

        private CompletableFuture<?> acknowledge(List<TakenItem> jobs) {
            return client.transaction(jobs.stream()
                    .<QueueCommand>map(job -> new QueueCommand.Acknowledge(job.lease()))
                    .toList());
        }

        void requireTasks(int expected) {
            int listed = client.query(QueueOps.DESCRIBE, new QueueCommand.Query.Describe(queue))
                    .join()
                    .traffic()
                    .jobs()
                    .tasks()
                    .size();
            if (listed != expected) {
                throw new IllegalStateException("the cluster lists " + listed + " tasks instead of " + expected);
            }
        }

        @Override
        public void close() {
            client.close();
            cluster.close();
        }
    }

    /** Prints a table. The arguments are how often the clusters are started, and the number of pairs for each start. */
    public static void main(String[] args) {
        int starts = args.length > 0 ? Integer.parseInt(args[0]) : 4;
        int pairs = args.length > 1 ? Integer.parseInt(args[1]) : 24;
        List<Pair> all = new ArrayList<>();
        for (int start = 0; start < starts; start++) {
            // The clusters take turns at starting first, so that this favours neither.
            boolean measuresFirst = start % 2 == 1;
            try (Side first = new Side(measuresFirst);
                    Side second = new Side(!measuresFirst)) {
                Side with = measuresFirst ? first : second;
                Side without = measuresFirst ? second : first;
                LOADS.forEach(load -> all.addAll(compare(load, with, without, pairs)));
                with.requireTasks(TASKS);
                without.requireTasks(0);
            }
        }
        Table table = new Table(
                "workers | jobs in a take | jobs a second | of the rate without | CPU time of the nodes for a job | without");
        LOADS.forEach(load -> addRow(
                table,
                load,
                all.stream().filter(pair -> pair.load().equals(load)).toList()));
        System.out.print("\n" + table);
        System.exit(0);
    }

    /** Runs a quarter more pairs to warm up. */
    private static List<Pair> compare(Load load, Side with, Side without, int pairs) {
        List<Pair> all = new ArrayList<>();
        for (int pair = 0; pair < Pairs.turns(pairs); pair++) {
            boolean leads = pair % 2 == 0;
            Turn first = (leads ? with : without).turn(load);
            Turn second = (leads ? without : with).turn(load);
            all.add(leads ? new Pair(load, first, second) : new Pair(load, second, first));
        }
        return all.subList(all.size() - pairs, all.size());
    }

    /** The ratio is the geometric mean of the pairs, with two standard errors. */
    private static void addRow(Table table, Load load, List<Pair> pairs) {
        ToDoubleFunction<Pair> logRatio =
                pair -> Math.log(pair.with().perSecond() / pair.without().perSecond());
        double mean = mean(pairs, logRatio);
        double variance = mean(pairs, pair -> Math.pow(logRatio.applyAsDouble(pair) - mean, 2));
        table.row(
                "%d | %d | %,.0f | **%.3f** ± %.3f | %.1f µs | %.1f µs",
                load.workers(),
                load.each(),
                Spread.overall(
                        pairs.stream().map(pair -> pair.with().perSecond()).toList()),
                Math.exp(mean),
                2 * Math.sqrt(variance / (pairs.size() - 1)),
                mean(pairs, pair -> pair.with().cpuMicrosPerJob()),
                mean(pairs, pair -> pair.without().cpuMicrosPerJob()));
    }

    private static double mean(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
        return pairs.stream().mapToDouble(figure).average().orElseThrow();
    }
}
