package org.ftqueue.it.bench.wire;

import java.io.IOException;
import org.ftqueue.it.bench.ClosedLoop;

/** One subject on fresh connections to the leader. */
record Measurement(MeasuredCluster cluster, Subject subject) {
    /** How many operations the bytes are an average of. */
    static final int BYTES_OPERATIONS = 500;

    private static final int QUIET_MILLIS = 200;
    private static final double WARM_UP_SECONDS = 2;

    /** More than 64 clients do on a small machine; a queue that runs empty fails the measurement. */
    private static final int OPERATIONS_PER_SECOND = 30_000;

    private static final int ATTEMPTS = 5;

    /** What is measured; a failure means that it is to be measured again. */
    private interface Attempt<T> {
        T measure(MeasuredCluster.Leader leader, Load load) throws IOException, InterruptedException;
    }

    /** Rate, latencies and processor time with so many clients, each with one operation on the way. */
    Run run(int clients, double seconds) throws InterruptedException {
        double operations = Math.min(clients, 8) / 8.0 * OPERATIONS_PER_SECOND * (WARM_UP_SECONDS + seconds);
        return undisturbed((leader, load) -> {
            load.start(leader.address(subject.protocol()), clients, (long) operations);
            return loop(leader, load, clients, seconds);
        });
    }

    private Run loop(MeasuredCluster.Leader leader, Load load, int clients, double seconds)
            throws IOException, InterruptedException {
        long failures =
                ClosedLoop.run(load::once, clients, WARM_UP_SECONDS, 0.1).failures();
        ProcessHandle self = ProcessHandle.current();
        long clientNanos = ProcessorTime.nanosOf(self);
        long leaderNanos = leader.processorNanos();
        ClosedLoop.Figures figures = ClosedLoop.run(load::once, clients, 0, seconds);
        double operations = figures.operationsPerSecond() * seconds;
        double clientMicros = (ProcessorTime.nanosOf(self) - clientNanos) / 1e3 / operations;
        double leaderMicros = (leader.processorNanos() - leaderNanos) / 1e3 / operations;
        if (failures + figures.failures() > 0) {
            throw new IOException(failures + figures.failures() + " operations were not applied");
        }
        return new Run(
                subject.operation(),
                subject.client(),
                clients,
                figures.operationsPerSecond(),
                figures.p50Micros() / 1e3,
                figures.p99Micros() / 1e3,
                clientMicros,
                leaderMicros);
    }

    /** Bytes of one client, as a relay between it and the node counts them. */
    Bytes bytes() throws InterruptedException {
        return undisturbed((leader, load) -> {
            try (CountingRelay relay = new CountingRelay(leader.address(subject.protocol()))) {
                load.start(relay.address(), 1, BYTES_OPERATIONS + 1);
                Traffic setUp = relay.awaitQuiet(QUIET_MILLIS);
                load.once(0).join();
                Traffic first = relay.awaitQuiet(QUIET_MILLIS);
                for (int i = 0; i < BYTES_OPERATIONS; i++) {
                    load.once(0).join();
                }
                Traffic later = relay.awaitQuiet(QUIET_MILLIS);
                return new Bytes(subject.operation(), subject.client(), setUp, later.minus(first), BYTES_OPERATIONS);
            }
        });
    }

    /** Measures until one node led from start to end and every operation was applied. */
    private <T> T undisturbed(Attempt<T> attempt) throws InterruptedException {
        for (int i = 0; i < ATTEMPTS; i++) {
            MeasuredCluster.Leader leader = cluster.leader();
            try (Load load = subject.load().apply(cluster)) {
                T result = attempt.measure(leader, load);
                if (leader.equals(cluster.leader())) {
                    return result;
                }
                System.err.println(subject + ": the leader changed; measured again");
            } catch (IOException | RuntimeException e) {
                System.err.println(subject + ": " + e + "; measured again");
            }
        }
        throw new IllegalStateException(subject + " was disturbed " + ATTEMPTS + " times; the machine is too busy");
    }
}
