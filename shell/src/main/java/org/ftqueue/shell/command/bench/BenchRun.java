package org.ftqueue.shell.command.bench;

import org.HdrHistogram.Histogram;

/**
 * What one run measured.
 *
 * @param seconds   as long as it really was: shorter than planned if a queue ran dry
 * @param mainError the most frequent reason of errors, empty without errors
 */
record BenchRun(
        Workload workload, BenchPlan plan, double seconds, Histogram latencyMicros, long errors, String mainError) {

    static BenchRun of(Workload workload, BenchPlan plan, Measurement measurement) {
        return new BenchRun(
                workload,
                plan,
                measurement.seconds(),
                measurement.histogram(),
                measurement.errors(),
                measurement.mainError());
    }

    long operations() {
        return latencyMicros.getTotalCount();
    }

    double operationsPerSecond() {
        return seconds == 0 ? 0 : operations() / seconds;
    }

    long micros(double percentile) {
        return latencyMicros.getValueAtPercentile(percentile);
    }

    /** The queue was empty before the time was up. */
    boolean ranDry() {
        return workload == Workload.POP && seconds < plan.seconds();
    }
}
