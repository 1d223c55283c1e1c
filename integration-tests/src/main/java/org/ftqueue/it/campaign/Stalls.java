package org.ftqueue.it.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ftqueue.it.bench.NodeMeter;
import org.ftqueue.it.check.work.Stall;
import org.ftqueue.it.process.TestCluster;

/**
 * Finds the periods of a run in which a tenant may have been stalled. No answer shows that, but a node logs the failed read that comes
 * before. So a damaged chunk that another node replaces at once excuses nothing. Thread-safe.
 */
final class Stalls {
    private static final String FAILED_READ = "no valid copy of chunk";

    private record Pass(long nanos, String line) {}

    private final LongSupplier clock;
    private final LongSupplier failedReads;
    private final BooleanSupplier awaitsRepair;
    private final List<Stall> found = new ArrayList<>();
    private final List<Pass> passes = new ArrayList<>();
    private long reviewedNanos;
    private long seenReads;
    private boolean open;

    /**
     * Begins at time 0 of the clock.
     *
     * @param failedReads  counts the failed reads that all nodes have logged
     * @param awaitsRepair whether a chunk is missing or a queue is stalled now
     */
    Stalls(LongSupplier clock, LongSupplier failedReads, BooleanSupplier awaitsRepair) {
        this.clock = clock;
        this.failedReads = failedReads;
        this.awaitsRepair = awaitsRepair;
    }

    static Stalls of(TestCluster cluster, LongSupplier clock) {
        return new Stalls(
                clock,
                () -> cluster.nodes().stream()
                        .flatMap(node -> cluster.log(node).lines())
                        .filter(line -> line.contains(FAILED_READ))
                        .count(),
                () -> awaitsRepair(cluster));
    }

    /** Returns whether a chunk is missing, a queue is stalled or a node is unhealthy now. Blocks. */
    boolean awaitsRepair() {
        return awaitsRepair.getAsBoolean();
    }

    private static boolean awaitsRepair(TestCluster cluster) {
        NodeMeter meter = new NodeMeter(cluster);
        try {
            return cluster.nodes().stream()
                    .anyMatch(node -> !cluster.isHealthy(node)
                            || meter.metric(node, "ftqueue_chunks_missing")
                                            + meter.metric(node, "ftqueue_stalled_queues")
                                    > 0);
        } catch (IllegalStateException noMetrics) {
            return true;
        }
    }

    /** Ends a period, and returns whether it counts as a stall. So does the one after a failed read, whose effect may be on its way. Blocks. */
    synchronized boolean review() {
        long beganNanos = clock.getAsLong();
        long reads = failedReads.getAsLong();
        boolean failed = reads != seenReads;
        boolean stalled = failed || open;
        open = failed || (open && awaitsRepair.getAsBoolean());
        seenReads = reads;

        if (stalled) {
            found.add(new Stall(reviewedNanos, clock.getAsLong()));
        }
        reviewedNanos = beganNanos;
        return stalled;
    }

    synchronized List<Stall> found() {
        return List.copyOf(found);
    }

    /** Notes a delivery out of turn that has just been answered. */
    synchronized void passed(String line) {
        passes.add(new Pass(clock.getAsLong(), line));
    }

    /** Returns the first delivery out of turn in a reviewed period without a stall. */
    synchronized Optional<String> violation() {
        return passes.stream()
                .filter(pass -> pass.nanos() <= reviewedNanos)
                .filter(pass -> found.stream().noneMatch(stall -> stall.overlaps(pass.nanos(), pass.nanos())))
                .map(Pass::line)
                .findFirst();
    }
}
