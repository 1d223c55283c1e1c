package org.ftqueue.it.bench.wire;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.ftqueue.it.bench.Spread;

/** What was measured, as Markdown. Rows and columns are in the order in which they came first. */
final class Tables {
    private Tables() {}

    /** Bytes on the socket: until a client can begin, and for each operation. */
    static String ofBytes(List<Bytes> all) {
        List<List<Bytes>> operations = groups(all, Bytes::operation);
        StringBuilder text = head(
                "bytes to and from the node",
                operations.get(0).stream().map(Bytes::client).toList());
        text.append("| connecting |");
        operations
                .get(0)
                .forEach(bytes -> cell(
                        text, "%d, %d", bytes.setUp().toNode(), bytes.setUp().fromNode()));
        for (List<Bytes> ofOperation : operations) {
            text.append("\n| ").append(ofOperation.get(0).operation()).append(" |");
            ofOperation.forEach(bytes -> cell(text, "%.0f, %.0f", bytes.toNode(), bytes.fromNode()));
        }
        return text.append('\n').toString();
    }

    /** Medians over the repetitions. Throughput is relative to the first kind of client, whose range shows how much runs differ. */
    static String ofSpeed(List<Run> runs) {
        StringBuilder text = new StringBuilder("""
                | operation | clients | protocol | relative throughput | p50 ms | p99 ms | client CPU µs | leader CPU µs |
                |---|--:|---|--:|--:|--:|--:|--:|
                """);
        for (List<Run> ofLoad : groups(runs, run -> List.of(run.operation(), run.clients()))) {
            List<List<Run>> ofKinds = groups(ofLoad, Run::client);
            Spread rates = Spread.of(ofKinds.get(0), Run::operationsPerSecond);
            double base = rates.median();
            for (List<Run> repetitions : ofKinds) {
                Run first = repetitions.get(0);
                text.append('|');
                cell(text, "%s | %d | %s", first.operation(), first.clients(), first.client());
                if (repetitions.equals(ofKinds.get(0))) {
                    cell(text, "1.00 (%.2f to %.2f)", rates.min() / base, rates.max() / base);
                } else {
                    cell(text, "%.2f", median(repetitions, Run::operationsPerSecond) / base);
                }
                cell(
                        text,
                        "%.1f | %.1f | %.0f | %.0f",
                        median(repetitions, Run::p50Millis),
                        median(repetitions, Run::p99Millis),
                        median(repetitions, Run::clientMicros),
                        median(repetitions, Run::leaderMicros));
                text.append('\n');
            }
        }
        return text.toString();
    }

    private static StringBuilder head(String first, List<String> kinds) {
        return new StringBuilder(
                "| " + first + " | " + String.join(" | ", kinds) + " |\n|---|" + "--:|".repeat(kinds.size()) + "\n");
    }

    private static void cell(StringBuilder text, String format, Object... figures) {
        text.append(String.format(Locale.ROOT, " " + format + " |", figures));
    }

    private static <T> List<List<T>> groups(List<T> all, Function<T, ?> key) {
        return List.copyOf(all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static double median(List<Run> runs, ToDoubleFunction<Run> figure) {
        return Spread.of(runs, figure).median();
    }
}
