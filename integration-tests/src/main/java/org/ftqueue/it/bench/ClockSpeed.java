package org.ftqueue.it.bench;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.VirtualRun;

/**
 * How fast clock machines run in virtual time, with nobody listening: simulated seconds, times machines, in a second of one
 * core. The core's time is that of the thread, so that a busy computer changes little.
 */
public final class ClockSpeed {
    /** Three machines: the one that falls behind, one that just keeps up, and the one that leads. */
    private static final RunSettings SETTINGS = RunSettings.of(List.of(1, 3, 6), 10_000);

    private static final double NANOS = 1e9;

    private ClockSpeed() {}

    /** @param args repetitions, seconds of each, seconds of warm-up */
    public static void main(String[] args) {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 3;
        double warmup = args.length > 2 ? Double.parseDouble(args[2]) : 3;
        machineSecondsPerSecond(warmup);
        List<Double> found = new ArrayList<>();
        for (int i = 0; i < repetitions; i++) {
            found.add(machineSecondsPerSecond(seconds));
            System.out.printf(Locale.ROOT, "%,.0f machine-seconds per second of one core%n", found.get(i));
        }
        Spread all = Spread.of(found);
        System.out.printf(Locale.ROOT, "median %,.0f, from %,.0f to %,.0f%n", all.median(), all.min(), all.max());
    }

    private static double machineSecondsPerSecond(double seconds) {
        long startNanos = coreNanos();
        long runs = 0;
        while (coreNanos() - startNanos < seconds * NANOS) {
            VirtualRun.run(SETTINGS, runs, event -> {});
            runs++;
        }
        double simulated = runs * SETTINGS.machines() * (SETTINGS.durationNanos() / NANOS);
        return simulated / ((coreNanos() - startNanos) / NANOS);
    }

    private static long coreNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
