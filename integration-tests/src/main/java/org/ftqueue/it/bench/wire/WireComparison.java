package org.ftqueue.it.bench.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.ftqueue.it.process.Distribution;

/**
 * The protocols of a node beside each other. Says on standard error what is measured, and prints the tables of the
 * document, which it can also put there. Each repetition has a cluster of its own.
 */
public final class WireComparison {
    private static final String INTO_PAGE = "--into-page";

    private WireComparison() {}

    /** @param args repetitions, seconds a measurement, {@value #INTO_PAGE} */
    public static void main(String[] args) throws Exception {
        List<String> numbers =
                Arrays.stream(args).filter(each -> !each.equals(INTO_PAGE)).toList();
        int repetitions = numbers.size() > 0 ? Integer.parseInt(numbers.get(0)) : 5;
        double seconds = numbers.size() > 1 ? Double.parseDouble(numbers.get(1)) : 5;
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
        if (numbers.size() < args.length) {
            write(repository.resolve("ratis-node/docs/reference/wire-comparison.md"), tables.toString());
        }
        System.exit(0);
    }

    private static void write(Path page, String tables) throws IOException {
        Files.writeString(page, MeasuredSection.replace(Files.readString(page), tables));
    }
}
