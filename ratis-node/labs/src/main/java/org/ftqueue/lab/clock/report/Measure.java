package org.ftqueue.lab.clock.report;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import org.ftqueue.lab.clock.analysis.AgeOfInformation;
import org.ftqueue.lab.clock.analysis.Estimate;
import org.ftqueue.lab.page.Figure;

/**
 * Something that every machine of every run has a figure of.
 *
 * @param value   of a machine of a run, from its records
 * @param derived of the same, from theory, where theory has one
 */
record Measure(
        String name,
        ToDoubleBiFunction<Measured, Integer> value,
        Optional<ToDoubleBiFunction<Measured, Integer>> derived) {

    static final Measure ACHIEVED = measured(
            "ticks made, share of nominal",
            (run, machine) ->
                    run.figures().machines().get(machine).achieved(run.figures().durationNanos()));
    static final Measure MEAN_JUMP = measured(
            "mean jump",
            (run, machine) -> run.figures().machines().get(machine).jumps().mean());
    static final Measure LONGEST_JUMP = measured(
            "longest jump",
            (run, machine) -> run.figures().machines().get(machine).jumps().max());
    static final Measure GAPS = measured(
            "gaps", (run, machine) -> run.figures().machines().get(machine).gaps());
    static final Measure ARRIVALS = both(
            "messages received per second",
            (run, machine) -> (run.figures().machines().get(machine).received()
                            + run.figures().end().queued().get(machine))
                    / run.seconds(),
            (run, machine) -> run.expected().machines().get(machine).arrivals());
    static final Measure QUEUED = both(
            "queued at the end",
            (run, machine) -> run.figures().end().queued().get(machine),
            (run, machine) -> run.expected().machines().get(machine).growth() * run.seconds());
    static final Measure GROWTH = both(
            "growth of the queue per second",
            (run, machine) -> run.figures().queueGrowth(machine),
            (run, machine) -> run.expected().machines().get(machine).growth());
    static final Measure CLOCK_SPEED = both(
            "speed of the clock per second",
            (run, machine) -> run.figures().clockSpeed(machine),
            (run, machine) -> run.expected().machines().get(machine).clockSpeed());
    static final Measure BEHIND = both(
            "behind the leading clock at the end",
            (run, machine) -> run.figures().end().drift(machine),
            (run, machine) -> run.expected().machines().get(machine).driftSpeed() * run.seconds());
    static final Measure MEAN_BEHIND = both(
            "behind the leading clock on average",
            (run, machine) -> run.figures().meanDrift(machine),
            Measure::derivedMeanDrift);
    static final Measure DRIFT = both(
            "drift per second",
            (run, machine) -> run.figures().driftSpeed(machine),
            (run, machine) -> run.expected().machines().get(machine).driftSpeed());

    static final List<Measure> ALL = List.of(
            ACHIEVED, MEAN_JUMP, LONGEST_JUMP, GAPS, ARRIVALS, QUEUED, GROWTH, CLOCK_SPEED, MEAN_BEHIND, BEHIND, DRIFT);

    /** Of the second half: one that drifts is as far behind as at three quarters of the run. */
    private static double derivedMeanDrift(Measured run, int machine) {
        double drifting = run.expected().machines().get(machine).driftSpeed() * run.seconds() * 0.75;
        return AgeOfInformation.behind(run.settings(), run.expected(), machine)
                .orElse(drifting > 0 ? drifting : Double.NaN);
    }

    private static Measure measured(String name, ToDoubleBiFunction<Measured, Integer> value) {
        return new Measure(name, value, Optional.empty());
    }

    private static Measure both(
            String name, ToDoubleBiFunction<Measured, Integer> value, ToDoubleBiFunction<Measured, Integer> derived) {
        return new Measure(name, value, Optional.of(derived));
    }

    /** Over the machines that stand at one place in their runs. */
    Estimate over(List<Measured> runs, int place) {
        return Estimate.of(values(runs, place));
    }

    /** The same, of each run. */
    double[] values(List<Measured> runs, int place) {
        return runs.stream()
                .mapToDouble(run -> value.applyAsDouble(run, run.machineAt(place)))
                .toArray();
    }

    /** The mean of what theory says of each of them, as text. */
    String derivedOver(List<Measured> runs, int place) {
        return derived.map(theory -> Figure.of(runs.stream()
                        .mapToDouble(run -> theory.applyAsDouble(run, run.machineAt(place)))
                        .average()
                        .orElseThrow()))
                .orElse(Figure.NONE);
    }
}
