package org.ftqueue.it.bench.sequencer;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.it.bench.Table;

/** Runs of groups without queues as tables of the document. */
final class MulticastTable {
    private MulticastTable() {}

    /** Each loss, both systems; the first of a system is the one without loss. */
    static String ofLosses(List<Series> all) {
        Function<Series, String> loss = series ->
                String.format(Locale.ROOT, "%.0f %%", 100 * series.plan().loss());
        return table("loss", loss, all, "its rate without loss", all);
    }

    /** Other groups, beside the one of the first table that has the same loss, which is none. */
    static String ofShapes(List<Series> shapes, List<Series> losses) {
        return table("group", Series::shape, shapes, "three members, 60,000 bytes", losses);
    }

    /** @param bases the first of each system is what its rows are compared with */
    private static String table(
            String heading, Function<Series, String> title, List<Series> rows, String baseHeading, List<Series> bases) {
        Table table = new Table(heading + " | system | delivered/s at each member, median (min to max) | FTQueue is"
                + " | of " + baseHeading + " | p50 ms | p99 ms");
        for (Series series : rows) {
            Series base = bases.stream()
                    .filter(other -> other.system() == series.system())
                    .findFirst()
                    .orElseThrow();
            table.row(
                    "%s | %s | %s | %s | %.3f | %.2f | %.2f",
                    title.apply(series),
                    series.system().title(),
                    series.rates(),
                    ratio(series, rows),
                    series.rate() / base.rate(),
                    series.p50Millis(),
                    series.p99Millis());
        }
        return table.toString();
    }

    /** Beside what the other system did with the same plan. */
    private static String ratio(Series series, List<Series> all) {
        Optional<Series> other = all.stream()
                .filter(candidate -> candidate.system() == MulticastSystem.JGROUPS
                        && candidate.plan().equals(series.plan()))
                .findFirst();
        return series.system() == MulticastSystem.JGROUPS || other.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "**%.1f** of it",
                        series.rate() / other.get().rate());
    }
}
