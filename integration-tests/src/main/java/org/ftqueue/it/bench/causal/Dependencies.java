package org.ftqueue.it.bench.causal;

import java.time.Duration;
import java.util.List;
import org.ftqueue.it.bench.Table;
import org.ftqueue.lab.causal.check.DependencyCounts;

/** What a write lists beside what it depends on, in virtual time. */
final class Dependencies {
    private static final int CLIENTS = 5;
    private static final int WRITES = 2_000;
    private static final long SEED = 1;
    private static final Delays DELAYS = Delays.same(Duration.ofSeconds(5));

    private Dependencies() {}

    static String table() {
        Table table =
                new Table("keys | reads | nearest: mean | max | not shown everywhere: mean | max | all: mean | max");
        for (int keys : List.of(10, 100, 1_000)) {
            for (double reads : List.of(0.5, 0.9, 0.99)) {
                row(table, new Usage(CLIENTS, keys, reads, DELAYS));
            }
        }
        return table.toString();
    }

    private static void row(Table table, Usage usage) {
        VirtualRun run = VirtualRun.of(usage, WRITES, SEED);
        Causes causes = run.causes();
        DependencyCounts counts = counts(run);
        table.row(
                "%,d | %.0f %% | **%.2f** | %,d | %.2f | %,d | %,.0f | %,d",
                usage.keys(),
                100 * usage.reads(),
                counts.nearestPerWrite(),
                causes.nearest().max(),
                causes.notEverywhere().mean(),
                causes.notEverywhere().max(),
                counts.allPerWrite(),
                causes.all().max());
    }

    /** As the checker of histories counts them. */
    static DependencyCounts counts(VirtualRun run) {
        Samples nearest = run.causes().nearest();
        return DependencyCounts.of(run.history(), Math.round(nearest.mean() * nearest.count()));
    }
}
