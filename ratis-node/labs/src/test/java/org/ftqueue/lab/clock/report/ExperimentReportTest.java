package org.ftqueue.lab.clock.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.page.MarkdownPage;
import org.junit.jupiter.api.Test;

/** Statistics over runs against what can be computed by hand. */
class ExperimentReportTest {

    private static RecordedRun run(List<Integer> rates, long... clocks) {
        return RecordedRuns.jumpingTo(RunSettings.of(rates, 10), clocks);
    }

    private static Group group(RecordedRun... runs) {
        return Group.of(new Series("classic", List.of(runs)));
    }

    /** Clocks 10, 20 and 30 behind 40: the slowest is 30, 20 and 10 behind, mean 20, deviation 10, 4.303 * 10 / sqrt 3. */
    @Test
    void meansAndIntervalsByHand() {
        List<Integer> rates = List.of(1, 6);
        Group group = group(run(rates, 10, 40), run(rates, 20, 40), run(rates, 30, 40));
        assertThat(Measure.BEHIND.over(group.runs(), 0).mean()).isEqualTo(20);
        assertThat(Measure.BEHIND.over(group.runs(), 0).high()).isEqualTo(20 + 24.843, within(0.01));
        assertThat(Measure.BEHIND.over(group.runs(), 1).mean()).isZero();
        assertThat(MarkdownPage.of(ExperimentReport.of(List.of(group))))
                .contains(
                        "| behind the leading clock at the end, A (1/s) | 20.0 | [-4.84, 44.8] | 20.0 | 30.0 | 30.0 |");
    }

    /** Rates that change from run to run: machines are compared by their place, not by their name. */
    @Test
    void theSlowestMachineIsTheSlowestOfEachRun() {
        Group group = group(run(List.of(1, 3, 6), 10, 40, 40), run(List.of(6, 2, 1), 40, 40, 30));
        assertThat(Measure.BEHIND.over(group.runs(), 0).mean()).isEqualTo(20);
        assertThat(MarkdownPage.of(ExperimentReport.of(List.of(group))))
                .contains("rates 1 to 6, random for each run")
                .contains("| behind the leading clock at the end, slowest | 20.0 |")
                .contains("| behind the leading clock at the end, middle | 0 |");
    }

    /** 1.5 messages a second for 10 s against 10 ticks, and a drift of 2 a second: see the expectation by hand. */
    @Test
    void theoryStandsBesideEveryRun() {
        Group group = group(run(List.of(1, 3, 6), 10, 40, 40));
        assertThat(Measure.QUEUED.derivedOver(group.runs(), 0)).isEqualTo("5.00");
        assertThat(Measure.BEHIND.derivedOver(group.runs(), 0)).isEqualTo("20.0");
        assertThat(MarkdownPage.of(ExperimentReport.of(List.of(group))))
                .contains("| run-1, A (1/s) | 10.0 % | 10.0 | 10 | 1 | 9 | 0 | 5.00 | 30 | 20.0 |");
    }

    @Test
    void runsOfDifferentNumbersOfMachinesAreNoGroup() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> group(run(List.of(1, 2), 1, 1), run(List.of(1, 2, 3), 1, 1, 1)))
                .withMessageContaining("'classic'");
    }

    @Test
    void aBrokenConditionIsNamed() {
        Event unsent = new Event(0, 1, 0, Event.Kind.RECEIVE, 0, 1, 1, 0, List.of(1), 1, 0);
        Group group = group(RecordedRuns.of(RunSettings.of(List.of(1, 2), 4), 1, List.of(unsent), List.of()));
        assertThat(MarkdownPage.of(ExperimentReport.of(List.of(group)))).contains("is broken in classic/run-1");
    }
}
