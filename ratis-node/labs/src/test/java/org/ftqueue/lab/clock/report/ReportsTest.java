package org.ftqueue.lab.clock.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.clock.analysis.Sweep;
import org.ftqueue.lab.clock.analysis.SweepPoint;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.clock.log.SweepCsv;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportsTest {
    private static final List<Integer> RATES = List.of(1, 3, 6);

    @TempDir
    Path directory;

    private String markdown() throws IOException {
        Reports.write(directory);
        return Files.readString(directory.resolve(Reports.MARKDOWN));
    }

    private void refused(String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reports.write(directory))
                .withMessageContaining(why)
                .withMessageNotContaining("\n");
        assertThat(directory.resolve(Reports.HTML)).doesNotExist();
    }

    @Test
    void aRunIsReportedBesideItsLogs() throws IOException {
        RecordedRuns.write(directory, RATES, 10, 4);
        assertThat(markdown()).startsWith("# Lamport clocks: 3 machines at 1, 3 and 6 ticks a second");
        assertThat(Files.readString(directory.resolve(Reports.HTML))).startsWith("<!DOCTYPE html>");
    }

    @Test
    void theSameRecordsGiveTheSameBytes() throws IOException {
        RecordedRuns.write(directory, RATES, 10, 4);
        String first = markdown();
        byte[] page = Files.readAllBytes(directory.resolve(Reports.HTML));
        assertThat(markdown()).isEqualTo(first);
        assertThat(Files.readAllBytes(directory.resolve(Reports.HTML))).isEqualTo(page);
    }

    @Test
    void anExperimentIsItsGroups() throws IOException {
        for (int run = 1; run <= 2; run++) {
            RecordedRuns.write(Series.directory(directory, "classic", run), RATES, 10, run);
            RecordedRuns.write(Series.directory(directory, "less-variation", run), List.of(4, 5, 6), 10, run);
        }
        assertThat(markdown())
                .contains("4 runs of classic and less-variation")
                .contains("## classic\n\n2 runs of 10 s, die of 10 sides, 7 of them internal events, rates 1, 3 and 6.")
                .contains(
                        "## less-variation\n\n2 runs of 10 s, die of 10 sides, 7 of them internal events, rates 4, 5 and 6.");
    }

    /** A real run of 20 and 60 ticks a second, as the first released version left it. */
    @Test
    void aRunOfAnEarlierVersionIsReported() throws IOException {
        Path recorded = Path.of("src/test/resources/record/clocks-form-1");
        for (String file : List.of("run.yaml", "A.csv", "B.csv")) {
            Files.copy(recorded.resolve(file), directory.resolve(file));
        }
        assertThat(markdown())
                .startsWith("# Lamport clocks: 2 machines at 20 and 60 ticks a second")
                .contains("Lamport's clock condition holds: each of the 80 events");
        assertThat(Files.readString(directory.resolve(Reports.HTML))).contains("<svg");
    }

    @Test
    void aSweepIsItsResults() throws IOException {
        Sweep sweep = new Sweep(List.of(1, 3), List.of(6), List.of(10), List.of(3), 2, 1, 60);
        StringBuilder csv = new StringBuilder();
        SweepCsv.writeHeader(csv);
        for (Sweep.Cell cell : sweep.run(cell -> {}).cells()) {
            SweepCsv.write(SweepPoint.of(sweep, cell), csv);
        }
        Files.writeString(directory.resolve(Reports.SWEEP), csv);
        assertThat(markdown()).contains("4 runs of 60 s in virtual time, in 2 cells");
    }

    @Test
    void aDirectoryWithoutRecordsIsRefused() {
        refused("holds no records: a run has a run.yaml");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reports.write(directory.resolve("nowhere")))
                .withMessageContaining("is not a directory");
    }

    @Test
    void aSweepWithoutResultsIsRefused() throws IOException {
        Files.writeString(directory.resolve(Reports.SWEEP), SweepCsv.HEADER + "\n");
        refused("has no results");
        Files.writeString(directory.resolve(Reports.SWEEP), SweepCsv.HEADER + "\n1,2\n");
        refused("sweep.csv:2: a cell has 15 columns, not 2");
        Files.writeString(directory.resolve(Reports.SWEEP), "machines\n");
        refused("sweep.csv:1: is not 'machines,die");
    }

    /** The last half line of a machine that was killed, and a log that is not there at all. */
    @Test
    void aKilledMachineIsReportedWithWhatThereIs() throws IOException {
        RecordedRuns.write(directory, RATES, 10, 4);
        Path log = directory.resolve("B.csv");
        String text = Files.readString(log);
        Files.writeString(log, text.substring(0, text.length() / 2));
        Files.delete(directory.resolve("C.csv"));
        assertThat(markdown())
                .contains("> **The last line of B.csv is incomplete.**")
                .contains("> **There is no C.csv.**")
                .contains("## Jumps and gaps");
    }

    @Test
    void aLineInTheMiddleThatIsNoneIsRefusedByItsNumber() throws IOException {
        RecordedRuns.write(directory, RATES, 10, 4);
        Path log = directory.resolve("B.csv");
        Files.writeString(log, Files.readString(log).replaceFirst("B,2,", "B,two,"));
        refused("B.csv:3:");
    }
}
