package org.ftqueue.it.bench.causal;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.bench.Table;
import org.ftqueue.it.process.TestDataCentres;
import org.ftqueue.lab.causal.record.RecordedRun;

/** How often a write has to wait where it comes, and how long, for delays that differ more and more. */
final class Stalls {
    private static final int CLIENTS = 4;
    private static final int KEYS = 5;
    private static final double HALF = 0.5;
    private static final List<Double> READS = List.of(0.1, HALF, 0.9);
    private static final int VIRTUAL_WRITES = 5_000;

    /** What is seen at the beginning, when nothing has come over the long links yet, weighs in a short run. */
    private static final int SHORT_RUNS = 20;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);
    private static final List<Delays> DELAYS = List.of(
            Delays.NONE,
            Delays.byLink(SECOND),
            Delays.byLink(FIVE_SECONDS),
            Delays.byWrite(SECOND),
            Delays.byWrite(FIVE_SECONDS));

    /** To the seconds of a run on real processes, which are enough for hundreds of writes to arrive. */
    private static final Map<Delays, Integer> REAL =
            Map.of(Delays.NONE, 3, Delays.byLink(SECOND), 8, Delays.byLink(FIVE_SECONDS), 15);

    private Stalls() {}

    /** On real processes; what happened is in their record then. */
    static void drive(TestDataCentres dataCentres) throws InterruptedException {
        for (Delays delays : DELAYS) {
            if (REAL.containsKey(delays)) {
                Links.delay(dataCentres, delays);
                Usage usage = new Usage(CLIENTS, KEYS, HALF, delays);
                PacedClients.run(dataCentres, usage, prefix(delays), REAL.get(delays));
                Links.awaitNothingOnTheWay(dataCentres);
            }
        }
    }

    /** @param record of a run that was driven */
    static String table(RecordedRun record) {
        Table table = new Table(
                "delay of the links | reads | data centres | writes that arrived | stalled | p50 s | p99 s | longest s");
        for (double reads : READS) {
            for (Delays delays : DELAYS) {
                Usage usage = new Usage(CLIENTS, KEYS, reads, delays);
                row(table, usage, "virtual", virtual(usage, VIRTUAL_WRITES, 1));
                if (reads == HALF && REAL.containsKey(delays)) {
                    Arrivals real = Arrivals.of(record, key -> key.startsWith(prefix(delays)));
                    row(table, usage, "real", real);
                    row(table, usage, "virtual, as short", virtual(usage, writes(real), SHORT_RUNS));
                }
            }
        }
        return table.toString();
    }

    private static int writes(Arrivals real) {
        return (int) real.count() / (Usage.DATA_CENTRES - 1);
    }

    private static Arrivals virtual(Usage usage, int writes, int runs) {
        Arrivals arrivals = new Arrivals();
        for (int seed = 1; seed <= runs; seed++) {
            arrivals.add(VirtualRun.of(usage, writes, seed).arrivals());
        }
        return arrivals;
    }

    private static String prefix(Delays delays) {
        return "stalls " + delays + " ";
    }

    private static void row(Table table, Usage usage, String kind, Arrivals arrivals) {
        table.row(
                "%s | %.0f %% | %s | %,d | %.1f %% | %.2f | %.2f | %.2f",
                usage.delays(),
                100 * usage.reads(),
                kind,
                arrivals.count(),
                arrivals.stalledPercent(),
                arrivals.stalledSeconds(50),
                arrivals.stalledSeconds(99),
                arrivals.stalledSeconds(100));
    }
}
