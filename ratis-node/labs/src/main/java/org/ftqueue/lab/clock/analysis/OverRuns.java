package org.ftqueue.lab.clock.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.ftqueue.lab.clock.RunSettings;

/** The same settings over several seeds. Speeds are of the second half of each run. */
public record OverRuns(List<Machine> machines, Estimate leadingSpeed) {

    /** One machine over all runs. */
    public record Machine(Estimate queueGrowth, Estimate clockSpeed, Estimate driftSpeed, Estimate meanDrift) {}

    public OverRuns {
        machines = List.copyOf(machines);
    }

    /** Runs so many virtual runs with the seeds from this one on. */
    public static OverRuns virtual(RunSettings settings, long firstSeed, int runs) {
        List<RunFigures> figures = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            figures.add(RunAnalysis.ofVirtual(settings, firstSeed + run));
        }
        List<Machine> machines = IntStream.range(0, settings.machines())
                .mapToObj(machine -> new Machine(
                        estimate(figures, run -> run.queueGrowth(machine)),
                        estimate(figures, run -> run.clockSpeed(machine)),
                        estimate(figures, run -> run.driftSpeed(machine)),
                        estimate(figures, run -> run.meanDrift(machine))))
                .toList();
        return new OverRuns(machines, estimate(figures, RunFigures::leadingSpeed));
    }

    private static Estimate estimate(List<RunFigures> runs, ToDoubleFunction<RunFigures> figure) {
        return Estimate.of(runs.stream().mapToDouble(figure).toArray());
    }
}
