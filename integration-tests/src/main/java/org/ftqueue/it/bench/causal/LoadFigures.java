package org.ftqueue.it.bench.causal;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.ClosedLoop;
import org.ftqueue.it.bench.Runs;
import org.ftqueue.it.bench.Spread;
import org.ftqueue.it.bench.Table;

/** One load with one delay of the links, as often as it was measured. */
record LoadFigures(Kind kind, int clients, Delays delays, Runs runs) {

    /** What each client does all the time. */
    enum Kind {
        PUTS("puts"),
        HALF("puts and gets, half of each"),
        GETS("gets");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    LoadFigures(Kind kind, int clients, Delays delays) {
        this(kind, clients, delays, new Runs());
    }

    /** Says it on a line, too. */
    void add(ClosedLoop.Figures run) {
        runs.add(kind.words + " | clients: " + clients + " | delay " + delays, run);
    }

    /** @param all the first of each load is what the others are compared with */
    static String table(List<LoadFigures> all) {
        Table table = new Table("operations | clients | delay of each link | per second, median (min to max) | p50 ms"
                + " | p99 ms | of the rate without delay, median (min to max)");
        for (LoadFigures load : all) {
            LoadFigures first = all.stream()
                    .filter(other -> other.kind == load.kind && other.clients == load.clients)
                    .findFirst()
                    .orElseThrow();
            String ratio = load == first ? "" : load.beside(first.runs);
            table.row("%s | %d | %s | %s | %s", load.kind.words, load.clients, load.delays, load.runs.cells(), ratio);
        }
        return table.toString();
    }

    /** Ratio of the medians; smallest and largest of two that were measured one after the other. */
    private String beside(Runs other) {
        List<Integer> repetitions =
                IntStream.range(0, runs.rates().size()).boxed().toList();
        Spread pairs =
                Spread.of(repetitions, i -> runs.rates().get(i) / other.rates().get(i));
        return String.format(
                Locale.ROOT, "**%.2f** (%.2f to %.2f)", runs.rate() / other.rate(), pairs.min(), pairs.max());
    }
}
