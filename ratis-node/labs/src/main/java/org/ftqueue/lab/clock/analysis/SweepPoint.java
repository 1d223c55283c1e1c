package org.ftqueue.lab.clock.analysis;

import java.util.OptionalDouble;
import org.ftqueue.lab.clock.RunSettings;

/**
 * What is kept of one cell of a sweep: a slow machine among others of one faster rate. All speeds are of the second half of
 * the runs, per second.
 *
 * @param runs         that were made
 * @param seconds      of each
 * @param growth       of the slow machine's queue, measured
 * @param driftSpeed   of the slow machine's clock, measured
 * @param meanDrift    how far the slow machine's clock was behind on average, measured
 * @param leadingSpeed measured
 * @param fallsBehind  whether the queue grows by more than chance explains
 */
public record SweepPoint(
        int machines,
        int die,
        int fastRate,
        int slowRate,
        int runs,
        long seconds,
        double growth,
        double growthLow,
        double growthHigh,
        double driftSpeed,
        double meanDrift,
        double meanDriftLow,
        double meanDriftHigh,
        double leadingSpeed,
        boolean fallsBehind) {
    /** Makes a rate of 1 next to nothing beside the others'. */
    private static final int LARGE = 1_000;

    public static SweepPoint of(Sweep sweep, Sweep.Cell cell) {
        return new SweepPoint(
                cell.machines(),
                cell.die(),
                cell.fastRate(),
                cell.slowRate(),
                sweep.runs(),
                sweep.seconds(),
                cell.slow().queueGrowth().mean(),
                cell.slow().queueGrowth().low(),
                cell.slow().queueGrowth().high(),
                cell.slow().driftSpeed().mean(),
                cell.slow().meanDrift().mean(),
                cell.slow().meanDrift().low(),
                cell.slow().meanDrift().high(),
                cell.measured().leadingSpeed().mean(),
                cell.fallsBehind());
    }

    /** Of the slow machine, by theory. */
    public Expectation.Machine expected() {
        return Expectation.of(settings()).machines().get(0);
    }

    /** As {@link AgeOfInformation} has it. */
    public OptionalDouble expectedMeanDrift() {
        return AgeOfInformation.behind(settings(), Expectation.of(settings()), 0);
    }

    private RunSettings settings() {
        return Sweep.settings(machines, die, fastRate, slowRate, 1);
    }

    /**
     * The rate that a slow machine needs to keep up: as many ticks as it gets messages while it sends none, for it is only
     * just too slow to have a free tick. The equations are linear, so it is found from rates a thousand times as high beside
     * a machine of 1. For three machines it comes to {@code 4 r / (D + 2)}.
     */
    public static double neededRate(int machines, int die, int fastRate) {
        RunSettings settings = Sweep.settings(machines, die, LARGE * fastRate, 1, 1);
        return Expectation.of(settings).machines().get(0).arrivals() / LARGE;
    }
}
