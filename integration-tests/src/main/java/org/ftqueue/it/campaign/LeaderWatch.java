package org.ftqueue.it.campaign;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.process.TestCluster;

/** Writes down who leads, some times a second, past every link. */
final class LeaderWatch implements AutoCloseable {
    private static final int BETWEEN_LOOKS_MILLIS = 200;

    private final TestCluster cluster;
    private final LongSupplier clock;
    private final List<LeaderInterval> reigns = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "leader-watch"));

    LeaderWatch(TestCluster cluster, LongSupplier clock) {
        this.cluster = cluster;
        this.clock = clock;
        timer.scheduleWithFixedDelay(this::look, 0, BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Of two that say so, the one of the later term leads. */
    private void look() {
        LeaderInterval now = cluster.nodes().stream()
                .flatMap(node -> cluster.status(node).stream())
                .filter(status -> status.role().equals("leader"))
                .max(Comparator.comparingLong(NodeStatus::term))
                .map(leader -> new LeaderInterval(clock.getAsLong(), leader.id().number(), leader.term()))
                .orElseGet(() -> new LeaderInterval(clock.getAsLong(), 0, 0));
        LeaderInterval last = reigns.isEmpty() ? null : reigns.get(reigns.size() - 1);
        if (last == null || last.node() != now.node() || last.term() != now.term()) {
            reigns.add(now);
        }
    }

    List<LeaderInterval> reigns() {
        return List.copyOf(reigns);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
