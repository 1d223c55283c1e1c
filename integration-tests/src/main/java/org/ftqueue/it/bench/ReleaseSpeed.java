package org.ftqueue.it.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.it.process.Distribution;

/**
 * Compares this build with the distribution in {@code ftq.baseline} under the loads of {@link Workload}, each with its own client
 * library. Both clusters run at once and are measured in turn, so that a machine whose speed changes slows both alike. The order of the
 * starts and the order within a pair alternate, so even numbers of both are fair.
 */
public final class ReleaseSpeed {
    private static final double SETTLING_SECONDS = 0.25;

    private final double seconds;

    /** One side of the comparison, and its results by load. */
    private record Build(String name, Distribution distribution, ClientLibrary library, Map<Workload, Runs> results) {
        Target.Purgeable connect(FtqSystem cluster, Workload load) throws ReflectiveOperationException {
            return library.connect(cluster.addresses(), load.connections());
        }

        Runs of(Workload load) {
            return results.computeIfAbsent(load, none -> new Runs());
        }
    }

    private ReleaseSpeed(double seconds) {
        this.seconds = seconds;
    }

    /**
     * Prints a table, and exits with code 1 if an operation failed.
     *
     * @param args starts of both clusters, pairs for each load and start, seconds a measurement, seconds of warm-up for each cluster
     */
    public static void main(String[] args) throws Exception {
        int starts = args.length > 0 ? Integer.parseInt(args[0]) : 4;
        int pairs = args.length > 1 ? Integer.parseInt(args[1]) : 4;
        ReleaseSpeed speed = new ReleaseSpeed(args.length > 2 ? Double.parseDouble(args[2]) : 0.7);
        double warmUpSeconds = args.length > 3 ? Double.parseDouble(args[3]) : 6;
        Optional<Distribution> other = Distribution.baseline();
        if (other.isEmpty()) {
            System.err.println("there is no baseline; name a distribution with FTQ_BENCH_OPTS=-Dftq.baseline=DIR");
            System.exit(2);
        }
        Build ours = build("this build", Distribution.ofSystemProperty());
        Build baseline = build("baseline", other.orElseThrow());
        for (int start = 0; start < starts; start++) {
            speed.compare(start % 2 == 0 ? ours : baseline, start % 2 == 0 ? baseline : ours, pairs, warmUpSeconds);
        }
        System.out.print("\n" + table(ours, baseline));
        System.exit(Workload.ALL.stream().anyMatch(load -> failures(ours, baseline, load) > 0) ? 1 : 0);
    }

    private static Build build(String name, Distribution distribution) throws Exception {
        return new Build(name, distribution, new ClientLibrary(distribution), new LinkedHashMap<>());
    }

    private void compare(Build first, Build second, int pairs, double warmUpSeconds) throws Exception {
        System.out.println(first.name() + " starts first");
        try (FtqSystem firstCluster = new FtqSystem(first.distribution());
                FtqSystem secondCluster = new FtqSystem(second.distribution())) {
            for (Workload load : Workload.ALL) {
                try (Target.Purgeable atFirst = first.connect(firstCluster, load);
                        Target.Purgeable atSecond = second.connect(secondCluster, load)) {
                    run(atFirst, load, warmUpSeconds / Workload.ALL.size(), 0);
                    run(atSecond, load, warmUpSeconds / Workload.ALL.size(), 0);
                }
            }
            for (Workload load : Workload.ALL) {
                try (Target.Purgeable atFirst = first.connect(firstCluster, load);
                        Target.Purgeable atSecond = second.connect(secondCluster, load)) {
                    for (int pair = 0; pair < pairs; pair++) {
                        if (pair % 2 == 0) {
                            measure(first, atFirst, load);
                            measure(second, atSecond, load);
                        } else {
                            measure(second, atSecond, load);
                            measure(first, atFirst, load);
                        }
                    }
                }
            }
        }
    }

    private void measure(Build build, Target.Purgeable target, Workload load) throws Exception {
        build.of(load).add(load.name() + " | " + build.name(), run(target, load, SETTLING_SECONDS, seconds));
    }

    /** Leaves the queues empty, because the items of 0.2.0 must fit into its heap. */
    private static ClosedLoop.Figures run(
            Target.Purgeable target, Workload load, double settlingSeconds, double seconds) throws Exception {
        ClosedLoop.Figures figures = ClosedLoop.run(
                load.operation().apply(target).orElseThrow(), load.outstanding(), settlingSeconds, seconds);
        target.purge();
        return figures;
    }

    private static Table table(Build ours, Build baseline) {
        Table table = new Table(
                "load | this build, a second | baseline, a second | median ratio | ratio of the sums | lowest | highest | failures");
        for (Workload load : Workload.ALL) {
            List<Double> rates = ours.of(load).rates();
            List<Double> otherRates = baseline.of(load).rates();
            Spread ratios = Spread.of(IntStream.range(0, rates.size())
                    .mapToObj(pair -> rates.get(pair) / otherRates.get(pair))
                    .toList());
            table.row(
                    "%s | %,.0f | %,.0f | **%.2f** | %.2f | %.2f | %.2f | %d",
                    load.name(),
                    mean(rates),
                    mean(otherRates),
                    ratios.median(),
                    mean(rates) / mean(otherRates),
                    ratios.min(),
                    ratios.max(),
                    failures(ours, baseline, load));
        }
        return table;
    }

    private static double mean(List<Double> rates) {
        return rates.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    private static long failures(Build ours, Build baseline, Workload load) {
        return ours.of(load).failures() + baseline.of(load).failures();
    }
}
