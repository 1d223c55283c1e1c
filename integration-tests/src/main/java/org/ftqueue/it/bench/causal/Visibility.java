package org.ftqueue.it.bench.causal;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.it.bench.Table;
import org.ftqueue.it.process.TestDataCentres;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.lab.causal.record.RecordedRun;

/** From telling the writer that a write is made until another data centre shows it, beyond the delay of the link. */
final class Visibility {
    private static final List<Delays> DELAYS =
            List.of(Delays.NONE, Delays.same(Duration.ofMillis(100)), Delays.same(Duration.ofSeconds(1)));
    private static final int WRITES = 300;
    private static final int KEYS = 8;
    private static final long PAUSE_MILLIS = 5;
    private static final double NANOS_PER_MILLI = 1e6;

    private Visibility() {}

    /** On real processes that have nothing else to do; what happened is in their record then. */
    static void drive(TestDataCentres dataCentres) throws InterruptedException {
        CausalClient writer = dataCentres.client("writer", 1);
        for (Delays delays : DELAYS) {
            Links.delay(dataCentres, delays);
            for (int i = 0; i < WRITES; i++) {
                writer.put(prefix(delays) + i % KEYS, "value", waiting -> {}).join();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            Links.awaitNothingOnTheWay(dataCentres);
        }
    }

    /** @param record of a run that was driven */
    static String table(RecordedRun record) {
        Table table = new Table("delay of each link | writes shown elsewhere | p50 ms beyond it | p99 ms | longest ms");
        for (Delays delays : DELAYS) {
            Samples nanos = nanosBeyond(delays, record);
            table.row(
                    "%s | %,d | %.2f | %.2f | %.2f",
                    delays,
                    nanos.count(),
                    nanos.percentile(50) / NANOS_PER_MILLI,
                    nanos.percentile(99) / NANOS_PER_MILLI,
                    nanos.max() / NANOS_PER_MILLI);
        }
        return table.toString();
    }

    /** Of all data centres but the writer's. */
    static Samples nanosBeyond(Delays delays, RecordedRun record) {
        Map<Version, Long> toldNanos = new HashMap<>();
        record.byDataCentre()
                .values()
                .forEach(lines -> lines.forEach(line -> {
                    if (line instanceof Recorded.Put put) {
                        toldNanos.put(put.write().version(), put.nanos());
                    }
                }));
        Samples beyond = new Samples();
        record.byDataCentre()
                .forEach((id, lines) -> lines.forEach(line -> {
                    if (line instanceof Recorded.Apply apply
                            && apply.write().origin() != id
                            && apply.write().key().startsWith(prefix(delays))) {
                        beyond.add(apply.nanos()
                                - toldNanos.get(apply.write().version())
                                - delays.longest().toNanos());
                    }
                }));
        return beyond;
    }

    private static String prefix(Delays delays) {
        return "visibility " + delays + " ";
    }
}
