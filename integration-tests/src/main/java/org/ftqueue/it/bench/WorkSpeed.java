package org.ftqueue.it.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.Distribution;

/**
 * 64 workers that take an item, acknowledge it, and take the next: FTQueue beside other queues and beside its own pushes and pops.
 */
public final class WorkSpeed {
    private static final int WORKERS = 64;
    private static final int FILL_OUTSTANDING = 4096;
    private static final double SETTLING_SECONDS = 2;

    private final double seconds;
    private final double warmUpSeconds;
    private final Map<String, Runs> results = new LinkedHashMap<>();

    private WorkSpeed(double seconds, double warmUpSeconds) {
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    /** @param args repetitions, seconds a measurement, seconds of warm-up */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        WorkSpeed speed = new WorkSpeed(
                args.length > 1 ? Double.parseDouble(args[1]) : 3, args.length > 2 ? Double.parseDouble(args[2]) : 12);
        Distribution distribution = Distribution.ofSystemProperty();
        List<Peer> peers = Peer.installed(Peer.RABBITMQ, Peer.NATS, Peer.BEANSTALKD);
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            try (FtqSystem ours = new FtqSystem(distribution)) {
                speed.measureOurs(ours);
            }
            for (Peer peer : peers) {
                try (MeasuredSystem running = peer.start(distribution)) {
                    speed.measureWork(running, peer.toString());
                }
            }
        }
        System.out.print("\n" + speed.table());
        System.exit(0);
    }

    private void measureOurs(FtqSystem ours) throws Exception {
        measureWork(ours, FtqSystem.NAME);
        try (FtqTarget target = ours.connect(WORKERS)) {
            measure(
                    FtqSystem.NAME + ", push and pop",
                    slot -> target.push(slot).thenCompose(pushed -> target.pop(slot)));
        }
    }

    private void measureWork(MeasuredSystem system, String name) throws Exception {
        try (Target target = system.connect(WORKERS)) {
            Target.Workers workers = (Target.Workers) target;
            // Items for all the time that follows.
            ClosedLoop.run(workers::push, FILL_OUTSTANDING, warmUpSeconds + SETTLING_SECONDS + seconds, 0);
            ClosedLoop.run(workers::work, WORKERS, warmUpSeconds, 0);
            measure(name, workers::work);
        }
    }

    private void measure(String name, IntFunction<CompletableFuture<?>> operation) throws InterruptedException {
        results.computeIfAbsent(name, none -> new Runs())
                .add(name, ClosedLoop.run(operation, WORKERS, SETTLING_SECONDS, seconds));
    }

    private Table table() {
        Table table = new Table(
                "take and acknowledge, 64 workers | a second, median (min to max) | p50 ms | p99 ms | FTQueue is");
        results.forEach((name, runs) ->
                table.row("%s | %s | %s", name, runs.cells(), runs.beside(results.get(FtqSystem.NAME))));
        return table;
    }
}
