package org.ftqueue.it.bench.wire;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.ftqueue.it.process.Distribution;

/**
 * The protocols of a node beside each other. Says on standard error what is measured, and prints tables in
 * Markdown. Each repetition has a cluster of its own.
 */
public final class WireComparison {
    private WireComparison() {}

    /** @param args repetitions, seconds a measurement */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 5;
        Distribution distribution = Distribution.ofSystemProperty();
        Path repository = Path.of(System.getProperty("ftq.repository"));
        String code = CodeTable.text(repository, distribution);
        String circumstances = Circumstances.now(distribution);
        List<Part> parts = List.of(new Part("Queues", Subject.ofQueues()), new Part("Chat", Subject.ofChat()));
        for (int repetition = 0; repetition < repetitions; repetition++) {
            try (MeasuredCluster cluster = new MeasuredCluster(distribution)) {
                for (Part part : parts) {
                    part.warmUp(cluster);
                    if (repetition == 0) {
                        part.countBytes(cluster);
                    }
                    part.measure(cluster, repetition, seconds);
                }
            }
        }
        StringBuilder tables = new StringBuilder(String.format(
                Locale.ROOT,
                "%s, %d repetitions of %.1f s, %d operations for the bytes.%n%n",
                circumstances,
                repetitions,
                seconds,
                Measurement.BYTES_OPERATIONS));
        parts.forEach(part -> tables.append(part.text()).append('\n'));
        tables.append("### Code\n\n").append(code);
        System.out.print(tables);
        System.exit(0);
    }
}
