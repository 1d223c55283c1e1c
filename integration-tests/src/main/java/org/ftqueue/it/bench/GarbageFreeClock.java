package org.ftqueue.it.bench;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/** Measures the time in which this JVM was not paused by its serial collector, and so could send requests and read answers. */
final class GarbageFreeClock {
    private final long begunNanos = System.nanoTime();
    private final double pausedBefore = allPausedSeconds();

    double seconds() {
        return OutageRun.secondsSince(begunNanos) - pausedSeconds();
    }

    double pausedSeconds() {
        return allPausedSeconds() - pausedBefore;
    }

    private static double allPausedSeconds() {
        return (double) ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum()
                / 1e3;
    }
}
