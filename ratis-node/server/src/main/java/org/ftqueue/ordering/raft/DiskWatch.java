package org.ftqueue.ordering.raft;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.guard.CandidateTimeouts;
import org.ftqueue.ordering.raft.guard.ElectionPace;
import org.ftqueue.report.Leadership;

/** Connects a running division with the parts that react to a full, slow or hanging disk. Thread-safe. */
final class DiskWatch implements AutoCloseable {
    private final StorageMaintenance disk;
    private final ProgressWatch progress;
    private final Clock clock;
    private final EventLog events;
    private final ElectionPace pace;
    private final ScheduledExecutorService repairing =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-files"));

    DiskWatch(StorageMaintenance disk, ProgressWatch progress, Clock clock, EventLog events) {
        this.disk = disk;
        this.progress = progress;
        this.clock = clock;
        this.events = events;
        this.pace = new ElectionPace(() -> progress.disk().fsyncMillis());
    }

    ElectionPace pace() {
        return pace;
    }

    /**
     * Starts to watch, after {@link StorageMaintenance#begin}.
     *
     * @param installing whether a snapshot is being loaded
     * @param handOver   starts an orderly transfer of the leadership to that node
     * @param onLeader   see {@link ProgressWatch#start}
     */
    void start(
            RaftServer.Division division,
            BooleanSupplier installing,
            PeerMessages messages,
            StalledLeader stalled,
            Consumer<NodeId> handOver,
            Consumer<Leadership> onLeader) {
        CandidateTimeouts.install(division, pace);
        FailedWrites writes = new FailedWrites(division, disk.snapshots().members(), events);
        new PeriodicTask("repair its small files", writes::repair, events::warning)
                .start(repairing, 0, ProgressWatch.LOOK_MILLIS);
        Runnable sample = () -> progress.sample(division, installing.getAsBoolean());
        new PeriodicTask("read its log's indices", sample, events::warning)
                .start(repairing, 0, ProgressWatch.LOOK_MILLIS);
        progress.start(
                division,
                disk::diskTicks,
                disk::fsyncNanos,
                stalled,
                new SlowLeaderWatch(division, messages, handOver, clock, events),
                onLeader);
    }

    @Override
    public void close() {
        repairing.shutdown();
    }
}
