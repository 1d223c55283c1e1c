package org.ftqueue.it.bench;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/**
 * When the nodes of a cluster wrote snapshots, from their metrics: a look finds out that one was written since the last
 * look, and how long that took.
 */
final class SnapshotTimes implements AutoCloseable {
    private static final long BETWEEN_LOOKS_MILLIS = 100;
    private static final String COUNT = "ftqueue_snapshot_write_seconds_count";
    private static final String SUM = "ftqueue_snapshot_write_seconds_sum";

    private final NodeMeter meter;
    private final TestCluster cluster;
    private final Map<NodeId, Double> seen = new TreeMap<>();
    private final List<Writing> writings = new CopyOnWriteArrayList<>();
    private final Thread watcher = new Thread(this::watch, "snapshot-times");
    private volatile boolean closed;

    /** One snapshot; it ended at most a look earlier than this says. */
    record Writing(NodeId node, long fromNanos, long toNanos) {
        double seconds() {
            return (toNanos - fromNanos) / 1e9;
        }

        boolean overlaps(long from, long to) {
            return from <= toNanos && to >= fromNanos - TimeUnit.MILLISECONDS.toNanos(BETWEEN_LOOKS_MILLIS);
        }
    }

    SnapshotTimes(TestCluster cluster) {
        this.cluster = cluster;
        this.meter = new NodeMeter(cluster);
        cluster.nodes().forEach(node -> seen.put(node, metric(node, COUNT)));
        watcher.setDaemon(true);
        watcher.start();
    }

    List<Writing> writings() {
        return writings;
    }

    /** The value of a metric without labels, or the sum over all labels that begin so. */
    double metric(NodeId node, String name) {
        return meter.metric(node, name);
    }

    private void watch() {
        Map<NodeId, Double> sums = new TreeMap<>();
        cluster.nodes().forEach(node -> sums.put(node, metric(node, SUM)));
        while (!closed) {
            for (NodeId node : cluster.nodes()) {
                double count = metric(node, COUNT);
                if (count > seen.get(node)) {
                    long now = System.nanoTime();
                    double sum = metric(node, SUM);
                    writings.add(new Writing(node, now - (long) ((sum - sums.get(node)) * 1e9), now));
                    seen.put(node, count);
                    sums.put(node, sum);
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        watcher.interrupt();
    }
}
