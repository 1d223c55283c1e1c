package org.ftqueue.lab.clock.report;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.ftqueue.lab.clock.Choices;
import org.ftqueue.lab.clock.Die;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.Estimate;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.page.Figure;

/** Runs of an experiment that belong together: of as many machines, with one die. */
record Group(String name, List<Measured> runs) {
    Group {
        runs = List.copyOf(runs);
        if (runs.isEmpty()) {
            throw new IllegalArgumentException("a group of no runs: " + name);
        }
        if (runs.stream().map(run -> run.settings().machines()).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "the runs of '" + name + "' are of different numbers of machines: report each run by itself");
        }
    }

    static Group of(Series series) {
        List<Measured> runs = new ArrayList<>();
        for (RecordedRun run : series.runs()) {
            runs.add(Measured.of("run-" + (runs.size() + 1), run));
        }
        return new Group(series.name(), runs);
    }

    Measured first() {
        return runs.get(0);
    }

    int machines() {
        return first().settings().machines();
    }

    boolean hasOneSetOfRates() {
        return runs.stream().map(run -> run.settings().rates()).distinct().count() == 1;
    }

    /** The machine at a place, or what it is among the machines of its run if rates differ from run to run. */
    String placeName(int place) {
        if (hasOneSetOfRates()) {
            return Words.machine(first().settings(), first().machineAt(place));
        }
        if (place == 0) {
            return "slowest";
        }
        if (place == machines() - 1) {
            return "fastest";
        }
        return machines() == 3 ? "middle" : "slowest but " + place;
    }

    /** {@code 5 runs of 60 s, die of 10 sides, 7 of them internal events, rates 1, 3 and 6}. */
    String describe() {
        int sides = first().settings().die().sides();
        return "%s of %s, die of %d sides, %d of them internal events, rates %s%s"
                .formatted(
                        runs.size() == 1 ? "1 run" : runs.size() + " runs",
                        Words.seconds(first().settings()),
                        sides,
                        sides - Die.TO_ALL,
                        rates(),
                        hasOneSetOfRates() ? "" : ", random for each run");
    }

    /** {@code 1, 3 and 6}, or {@code 1 to 6} if they differ from run to run. */
    private String rates() {
        if (hasOneSetOfRates()) {
            return Figure.list(first().settings().rates());
        }
        IntSummaryStatistics rates = runs.stream()
                .flatMap(run -> run.settings().rates().stream())
                .mapToInt(Integer::intValue)
                .summaryStatistics();
        return rates.getMin() + " to " + rates.getMax();
    }

    Choices choices() {
        return first().settings().choices();
    }

    /** What its runs have in common and another group may have otherwise, to be said after "with". */
    List<String> conditions() {
        RunSettings settings = first().settings();
        return List.of(
                settings.machines() + " machines",
                "ticks of " + rates() + " a second",
                "a die of " + settings.die().sides() + " sides",
                Words.seconds(settings) + " a run");
    }

    Estimate spreadAtEnd() {
        return Estimate.of(
                runs.stream().mapToDouble(run -> run.figures().end().spread()).toArray());
    }

    Estimate leadingSpeed() {
        return Estimate.of(
                runs.stream().mapToDouble(run -> run.figures().leadingSpeed()).toArray());
    }

    double derivedLeadingSpeed() {
        return runs.stream()
                .mapToDouble(run -> run.expected().leadingSpeed())
                .average()
                .orElseThrow();
    }
}
