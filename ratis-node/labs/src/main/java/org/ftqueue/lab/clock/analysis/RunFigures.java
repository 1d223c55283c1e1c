package org.ftqueue.lab.clock.analysis;

import java.util.List;
import org.ftqueue.lab.clock.RunSettings;

/** What the records of a run say: of each machine over the whole run, and of all at equal steps of time and at its end. */
public record RunFigures(long durationNanos, List<MachineFigures> machines, List<Moment> moments) {
    public RunFigures {
        machines = List.copyOf(machines);
        moments = List.copyOf(moments);
        if (moments.size() < 2) {
            throw new IllegalArgumentException("a run needs at least two samples: sample it more often");
        }
    }

    public Moment end() {
        return moments.get(moments.size() - 1);
    }

    /** In the middle a run has long forgotten how it began: speeds are measured from here to the end. */
    public Moment middle() {
        return moments.get((moments.size() - 1) / 2);
    }

    /** Of the second half, in messages per second. */
    public double queueGrowth(int machine) {
        return perSecond(end().queued().get(machine) - middle().queued().get(machine));
    }

    /** Of the second half, in values of the logical clock per second. */
    public double clockSpeed(int machine) {
        return perSecond(end().clocks().get(machine) - middle().clocks().get(machine));
    }

    /** As {@link #clockSpeed}, of whichever clock leads. */
    public double leadingSpeed() {
        return perSecond(end().leadingClock() - middle().leadingClock());
    }

    /** By how much more a machine's clock is behind the leading one with every second of the second half. */
    public double driftSpeed(int machine) {
        return perSecond(end().drift(machine) - middle().drift(machine));
    }

    /** How far a machine's clock was behind the leading one, on average over the second half. */
    public double meanDrift(int machine) {
        List<Moment> secondHalf = moments.subList((moments.size() - 1) / 2, moments.size());
        return secondHalf.stream()
                .mapToLong(moment -> moment.drift(machine))
                .average()
                .orElseThrow();
    }

    private double perSecond(long difference) {
        return difference * (double) RunSettings.SECOND / (end().timeNanos() - middle().timeNanos());
    }
}
