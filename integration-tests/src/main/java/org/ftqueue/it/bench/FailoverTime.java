package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/**
 * Measures the longest time in which none of 64 clients gets an answer, when the leader is killed or paused. With a distribution in
 * {@code ftq.baseline}, both clusters run at once and take turns, each with its own client library.
 */
public final class FailoverTime {
    private static final int CLIENTS = 64;
    private static final long FAULT_AFTER_MILLIS = 1_000;

    /** The load then goes on until each client has its last answer. */
    private static final double LOAD_SECONDS = 2;

    private record Kind(String name, Function<TestCluster, Fault> fault) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("killed", cluster -> new Fault.KillNode(cluster, cluster.awaitLeader())),
            new Kind("paused", cluster -> new Fault.PauseNode(cluster, cluster.awaitLeader())));

    private record Build(String name, TestCluster cluster, ClientLibrary library) {}

    /** The longest time between two answers. Thread-safe. */
    private static final class Silence {
        private long lastNanos = System.nanoTime();
        private long longestNanos;

        synchronized void answered() {
            long now = System.nanoTime();
            longestNanos = Math.max(longestNanos, now - lastNanos);
            lastNanos = now;
        }

        synchronized double longestMillis() {
            return longestNanos / 1e6;
        }
    }

    private FailoverTime() {}

    /**
     * Prints a table.
     *
     * @param args repetitions of each fault, seconds of warm-up for each cluster
     * @throws IllegalStateException if a push fails
     */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 15;
        double warmUpSeconds = args.length > 1 ? Double.parseDouble(args[1]) : 6;
        Map<String, Distribution> distributions = new LinkedHashMap<>();
        distributions.put("this build", Distribution.ofSystemProperty());
        Distribution.baseline().ifPresent(baseline -> distributions.put("baseline", baseline));
        List<Build> builds = new ArrayList<>();
        try {
            for (Map.Entry<String, Distribution> each : distributions.entrySet()) {
                ClientLibrary library = new ClientLibrary(each.getValue());
                TestCluster cluster = TestCluster.start(each.getValue(), ClusterSpec.ofThree());
                builds.add(new Build(each.getKey(), cluster, library));
                cluster.awaitLeader();
                try (Target target = library.connect(cluster.addresses(), CLIENTS)) {
                    ClosedLoop.run(target::push, CLIENTS, warmUpSeconds, 0);
                }
            }
            System.out.print("\n" + compare(builds, repetitions));
        } finally {
            builds.forEach(build -> build.cluster().close());
        }
        System.exit(0);
    }

    private static Table compare(List<Build> builds, int repetitions) throws Exception {
        Table table = new Table("the leader is | build | ms without an answer, median (min to max)");
        for (Kind kind : KINDS) {
            Map<String, List<Double>> silences = new LinkedHashMap<>();
            for (int turn = 0; turn < repetitions * builds.size(); turn++) {
                Build build = builds.get(turn % builds.size());
                double millis = silenceMillis(build, kind.fault().apply(build.cluster()));
                System.out.println(kind.name() + " | " + build.name() + " | " + Math.round(millis) + " ms");
                silences.computeIfAbsent(build.name(), none -> new ArrayList<>())
                        .add(millis);
            }
            silences.forEach((build, millis) -> table.row("%s | %s | %s", kind.name(), build, Spread.of(millis)));
        }
        return table;
    }

    /** Leaves the cluster whole, and its queues empty. */
    private static double silenceMillis(Build build, Fault fault) throws Exception {
        TestCluster cluster = build.cluster();
        try (Target.Purgeable target = build.library().connect(cluster.addresses(), CLIENTS)) {
            Silence silence = new Silence();
            CompletableFuture<Void> injected = CompletableFuture.runAsync(
                    fault::inject, CompletableFuture.delayedExecutor(FAULT_AFTER_MILLIS, TimeUnit.MILLISECONDS));
            long failures = ClosedLoop.run(
                            slot -> target.push(slot).thenRun(silence::answered), CLIENTS, 0, LOAD_SECONDS)
                    .failures();
            injected.join();
            if (failures > 0) {
                throw new IllegalStateException(failures + " pushes failed after '" + fault + "'");
            }
            fault.heal();
            target.purge();
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            return silence.longestMillis();
        }
    }
}
