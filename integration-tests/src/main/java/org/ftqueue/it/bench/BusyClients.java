package org.ftqueue.it.bench;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.ftqueue.it.process.Distribution;

/**
 * Thousands of clients, each with a connection and one push at a time: at a steady pace, and as fast as they can. Without pauses the
 * time of a push is the number of clients divided by the rate, so the same is measured of connections that end at no node at all.
 */
public final class BusyClients {
    private static final int[] PUSHES_A_SECOND = {1, 2, 3};
    private static final double WARM_UP_SECONDS = 10;

    private final int clients;
    private final double seconds;
    private final Map<String, Runs> results = new LinkedHashMap<>();

    private BusyClients(int clients, double seconds) {
        this.clients = clients;
        this.seconds = seconds;
    }

    /** @param args repetitions, seconds a measurement, clients */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        BusyClients busy = new BusyClients(
                args.length > 2 ? Integer.parseInt(args[2]) : 4_096, args.length > 1 ? Double.parseDouble(args[1]) : 5);
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            busy.measure();
        }
        Table table = new Table("pushes | a second, median (min to max) | p50 ms | p99 ms");
        busy.results.forEach((load, runs) -> table.row("%s | %s", load, runs.cells()));
        System.out.print("\n" + table);
        System.exit(0);
    }

    private void measure() throws Exception {
        try (FtqSystem system = new FtqSystem(Distribution.ofSystemProperty())) {
            try (Target target = system.connect(clients)) {
                withoutPauses("without pauses", target, WARM_UP_SECONDS);
                for (int each : PUSHES_A_SECOND) {
                    count(each + " a second of each client", paced(target, each));
                }
            }
            try (Target target = system.connectFrames(clients)) {
                withoutPauses("without pauses, bare frames", target, 2);
            }
        }
        try (Target target = new EchoTarget(clients)) {
            withoutPauses("without pauses, an echo in place of the nodes", target, 2);
        }
    }

    private void count(String load, ClosedLoop.Figures figures) {
        results.computeIfAbsent(load, none -> new Runs()).add(load, figures);
    }

    private void withoutPauses(String load, Target target, double warmUpSeconds) throws InterruptedException {
        AtomicIntegerArray turns = new AtomicIntegerArray(clients);
        count(
                load,
                ClosedLoop.run(
                        slot -> {
                            turns.incrementAndGet(slot);
                            return target.push(slot);
                        },
                        clients,
                        warmUpSeconds,
                        seconds));
        int[] sorted = IntStream.range(0, clients).map(turns::get).sorted().toArray();
        System.out.println("  turns of a client: " + sorted[0] + " to " + sorted[clients - 1]);
    }

    /** The time of a push counts from when it was due, also where the one before it was not answered by then. */
    private ClosedLoop.Figures paced(Target target, int eachASecond) {
        Histogram nanos = new ConcurrentHistogram(3);
        LongAdder failures = new LongAdder();
        CompletableFuture<?>[] last = new CompletableFuture<?>[clients];
        Arrays.fill(last, CompletableFuture.completedFuture(null));
        long apartNanos = TimeUnit.SECONDS.toNanos(1) / ((long) eachASecond * clients);
        long from = System.nanoTime();
        for (int push = 0; push < seconds * eachASecond * clients; push++) {
            int slot = push % clients;
            long due = from + push * apartNanos;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            last[slot] = last[slot].thenCompose(before -> target.push(slot)).handle((answer, failure) -> {
                if (failure == null) {
                    nanos.recordValue(System.nanoTime() - due);
                } else {
                    failures.increment();
                }
                return null;
            });
        }
        CompletableFuture.allOf(last).join();
        return ClosedLoop.Figures.of(nanos.getTotalCount() * 1e9 / (System.nanoTime() - from), nanos, failures.sum());
    }
}
