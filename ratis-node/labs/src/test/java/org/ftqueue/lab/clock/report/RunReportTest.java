package org.ftqueue.lab.clock.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.Distribution;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.MarkdownPage;
import org.junit.jupiter.api.Test;

class RunReportTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/clock-report.md");
    private static final RunSettings TWO = RunSettings.of(List.of(1, 2), 4);

    private static String markdown(RecordedRun run) {
        return MarkdownPage.of(RunReport.of(Measured.of("run-1", run)));
    }

    private static Event internal(int machine, long number, long millis) {
        return new Event(machine, number, millis * 1_000_000, Event.Kind.INTERNAL, 10, number, 1, 0, List.of(), 0, 0);
    }

    private static Event receive(int machine, long number, long millis, long clock, long jump) {
        return new Event(
                machine, number, millis * 1_000_000, Event.Kind.RECEIVE, 0, clock, jump, 0, List.of(1), 9, clock - 1);
    }

    /** Read by eye when it changes: every figure of this run is in it. */
    @Test
    void aShortRunAsMarkdown() throws IOException {
        assertThat(markdown(RecordedRuns.virtual(List.of(1, 3, 6), 10, 4))).isEqualTo(Files.readString(GOLDEN));
    }

    @Test
    void whatIsMissingIsSaidFirst() {
        RecordedRun run = RecordedRuns.of(TWO, 1, List.of(internal(0, 1, 500)), List.of("the log of B ends early"));
        assertThat(markdown(run)).contains("## What happened\n\n> **The log of B ends early.**");
    }

    /** A should tick four times and does so once. */
    @Test
    void aStarvedMachineIsSeen() {
        RecordedRun run = RecordedRuns.of(TWO, 1, List.of(internal(0, 1, 500)), List.of());
        assertThat(markdown(run))
                .contains("> **A made 25.0 % of its ticks")
                .contains("> **B made 0.0 % of its ticks")
                .contains("| A | 1 | 0.25 | 25.0 % |");
    }

    @Test
    void aBrokenClockConditionIsShownWithItsEvents() {
        RecordedRun run = RecordedRuns.of(TWO, 1, List.of(receive(0, 1, 500, 5, 5)), List.of());
        assertThat(markdown(run))
                .contains("Lamport's clock condition does not hold. Violations: 1, events: 1.")
                .contains("the message was never sent");
    }

    /** Of jumps 1, 1, 2 and 5 all are at least 1, half at least 2 and a quarter at least 5. */
    @Test
    void theDistributionFallsFromAllToTheLongest() {
        RecordedRun run = RecordedRuns.of(
                TWO,
                1,
                List.of(internal(0, 1, 100), internal(0, 2, 200), receive(0, 3, 300, 4, 2), receive(0, 4, 400, 9, 5)),
                List.of());
        Distribution jumps = run.figures().machines().get(0).jumps();
        assertThat(RunCharts.atLeast(jumps))
                .containsExactly(
                        new Block.Point(1, 1),
                        new Block.Point(2, 0.5),
                        new Block.Point(3, 0.25),
                        new Block.Point(4, 0.25),
                        new Block.Point(5, 0.25));
    }
}
