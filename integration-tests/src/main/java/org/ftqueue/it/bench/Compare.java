package org.ftqueue.it.bench;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.Distribution;

/**
 * FTQueue beside other systems under the same loads: repetitions interleaved, each on a fresh cluster. Prints one line a
 * measurement and at the end a table of medians (minimum to maximum) with ratios.
 */
public final class Compare {
    private static final int WARM_UP_OUTSTANDING = 1024;
    private static final double PAUSE_SECONDS = 1;

    private final double seconds;
    private final double warmUpSeconds;

    /** By workload, then by system. */
    private final Map<String, Map<String, Runs>> results = new LinkedHashMap<>();

    private Compare(double seconds, double warmUpSeconds) {
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    /** @param args repetitions, seconds a measurement, seconds of load before the first */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        Compare compare = new Compare(
                args.length > 1 ? Double.parseDouble(args[1]) : 3, args.length > 2 ? Double.parseDouble(args[2]) : 12);
        Map<String, Callable<MeasuredSystem>> systems = systems(Distribution.ofSystemProperty());
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            for (String name : systems.keySet()) {
                try (MeasuredSystem running = systems.get(name).call()) {
                    compare.measure(name, running);
                }
            }
        }
        System.out.print("\n" + compare.table());
        System.exit(0);
    }

    private static Map<String, Callable<MeasuredSystem>> systems(Distribution distribution) {
        Map<String, Callable<MeasuredSystem>> systems = new LinkedHashMap<>();
        systems.put(FtqSystem.NAME, () -> new FtqSystem(distribution));
        for (Peer peer : Peer.installed(Peer.ZOOKEEPER, Peer.ETCD, Peer.RABBITMQ, Peer.NATS)) {
            systems.put(peer.toString(), () -> peer.start(distribution));
        }
        return systems;
    }

    private void measure(String name, MeasuredSystem system) throws Exception {
        try (Target target = system.connect(Workload.ALL.get(1).connections())) {
            ClosedLoop.run(target::push, WARM_UP_OUTSTANDING, warmUpSeconds, 0);
        }
        for (Workload workload : Workload.ALL) {
            try (Target target = system.connect(workload.connections())) {
                Optional<IntFunction<CompletableFuture<?>>> operation =
                        workload.operation().apply(target);
                if (operation.isPresent()) {
                    measure(name, workload, operation.get());
                }
            }
        }
        if (system instanceof FtqSystem ours) {
            try (Target target = ours.connectFrames(Workload.PIPELINED.connections())) {
                measure("FTQueue, frames alone", Workload.PIPELINED, target::push);
            }
        }
    }

    private void measure(String system, Workload workload, IntFunction<CompletableFuture<?>> operation)
            throws InterruptedException {
        ClosedLoop.Figures figures = ClosedLoop.run(operation, workload.outstanding(), PAUSE_SECONDS, seconds);
        results.computeIfAbsent(workload.name(), none -> new LinkedHashMap<>())
                .computeIfAbsent(system, none -> new Runs())
                .add(workload.name() + " | " + system, figures);
    }

    private Table table() {
        Table table = new Table("load | system | a second, median (min to max) | p50 ms | p99 ms | FTQueue is");
        results.forEach((workload, systems) -> systems.forEach((system, runs) -> table.row(
                "%s | %s | %s | %s", workload, system, runs.cells(), runs.beside(systems.get(FtqSystem.NAME)))));
        return table;
    }
}
