package org.ftqueue.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;

/** The checks that each {@link FuzzTarget} must pass. */
public final class FuzzChecks {
    private static final int FOUND = 77;
    private static final int MOST_RUNS = 2_000_000;

    private FuzzChecks() {}

    /** Runs the seeds, and the earlier findings in {@code src/test/resources/fuzz/TARGET}, without a fuzzer. */
    public static void replay(FuzzTarget target) throws Exception {
        List<byte[]> inputs = new ArrayList<>(target.seeds());
        assertThat(inputs).hasSizeGreaterThan(2);
        Path findings = Path.of("src/test/resources/fuzz", target.getClass().getSimpleName());
        if (Files.exists(findings)) {
            try (Stream<Path> files = Files.list(findings)) {
                for (Path file : files.sorted().toList()) {
                    inputs.add(HexFormat.of().parseHex(Files.readString(file).replace("\n", "")));
                }
            }
        }
        for (byte[] input : inputs) {
            target.run(input);
        }
    }

    /** Checks that the fuzzer finds the target's bug, and only after it has run the seeds. */
    public static void findsItsBug(FuzzTarget target, Path directory) throws Exception {
        Fuzzer.Report report = Fuzzer.run(
                target,
                directory,
                List.of(target.bug().compile(directory)),
                "-seed=1",
                "-runs=" + MOST_RUNS,
                "-max_total_time=600");
        assertThat(report.output()).containsSubsequence("INITED", PlantedBug.MESSAGE);
        assertThat(report.exitCode()).isEqualTo(FOUND);
    }

    /** Fuzzes for so long in a hunt of 30 minutes, and in proportion in others. Corpus, log and findings stay in {@code target/fuzz}. */
    public static void findsNothing(FuzzTarget target, int seconds) throws Exception {
        Path directory = Path.of("target/fuzz", target.getClass().getSimpleName());
        int share = seconds * Integer.getInteger("ftq.hunt.minutes", 30) / 30;
        Fuzzer.Report report = Fuzzer.run(target, directory, List.of(), "-max_total_time=" + share);
        assertThat(report.exitCode())
                .as("the exit code of Jazzer; see %s", directory.toAbsolutePath())
                .isZero();
    }
}
