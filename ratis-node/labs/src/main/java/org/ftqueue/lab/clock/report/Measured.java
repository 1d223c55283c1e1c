package org.ftqueue.lab.clock.report;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.analysis.Expectation;
import org.ftqueue.lab.clock.analysis.RunFigures;
import org.ftqueue.lab.clock.log.RecordedRun;

/**
 * A run, what its records say and what theory says.
 *
 * @param name such as "run-1"
 */
record Measured(String name, RecordedRun recorded, RunFigures figures, Expectation expected) {
    private static final int MOMENTS = 240;

    /** Of a run that was ended early. */
    private static final int FEWEST_MOMENTS = 20;

    /** Looked at often enough for a chart, at the same times in runs of one plan. */
    static Measured of(String name, RecordedRun run) {
        long stepNanos = Math.min(run.settings().durationNanos() / MOMENTS, run.durationNanos() / FEWEST_MOMENTS);
        return new Measured(name, run, run.figures(Math.max(1, stepNanos)), Expectation.of(run.settings()));
    }

    RunSettings settings() {
        return recorded.settings();
    }

    List<Event> events() {
        return recorded.events();
    }

    double seconds() {
        return recorded.durationNanos() / (double) RunSettings.SECOND;
    }

    /** World and seed. No date: the same records give the same report. */
    String origin() {
        return (recorded.plan().isVirtual() ? "virtual time" : "real processes") + ", seed "
                + recorded.plan().seed();
    }

    boolean keepsClockCondition() {
        return ClockCondition.violations(events()).isEmpty();
    }

    /** The machine that is at this place when the slowest is at 0. Machines of one rate are in the order of their names. */
    int machineAt(int place) {
        List<Integer> rates = settings().rates();
        return IntStream.range(0, rates.size())
                .boxed()
                .sorted(Comparator.comparing(rates::get))
                .toList()
                .get(place);
    }
}
