package org.ftqueue.ordering.raft;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.observe.Progress;
import org.ftqueue.ordering.raft.guard.StallGate;
import org.ftqueue.report.Leadership;
import org.ftqueue.report.NodeDisk;

/**
 * Notices that this node makes no progress, reports it, and has a stalled leader replaced. Its own thread waits for nothing that a
 * hanging disk can block, not even for the node's log. Thread-safe.
 */
final class ProgressWatch implements AutoCloseable {
    static final long LOOK_MILLIS = 250;
    private static final long COMPARE_MILLIS = 1_000;

    private final NodeId self;
    private final Clock clock;
    private final EventLog events;
    private final ProgressMeter meter;
    private final SlowDiskMeter speed = new SlowDiskMeter();
    private final StallGate gate = new StallGate();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-progress"));
    private final ScheduledExecutorService comparing =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-slow-leader"));
    private final ExecutorService helpers = Executors.newCachedThreadPool(DaemonThreads.named("raft-stalled"));

    private volatile ProgressMeter.Sample sample = ProgressMeter.Sample.NONE;
    private volatile Progress progress = Progress.OK;
    private volatile long slowestMillis;
    private volatile boolean caughtUp;
    private volatile NodeDisk disk = NodeDisk.UNKNOWN;

    /** Own thread only, as the next two. */
    private long lookedNanos;

    private Future<?> handingOver = CompletableFuture.completedFuture(null);
    private Leadership announced = Leadership.NONE;

    ProgressWatch(NodeId self, Clock clock, EventLog events) {
        this.self = self;
        this.clock = clock;
        this.events = events;
        this.meter = new ProgressMeter(self);
    }

    /**
     * Starts to watch. From now on another thread must call {@link #sample} every {@link #LOOK_MILLIS}.
     *
     * @param diskTicks see {@link ProgressMeter#look}
     * @param fsyncNanos returns how long an fsync takes; must not block
     * @param onLeader  told of each leader that calls while this node's disk is slow, and of {@link Leadership#NONE} afterwards; must
     *                  not block
     */
    void start(
            RaftServer.Division division,
            LongSupplier diskTicks,
            LongSupplier fsyncNanos,
            StalledLeader leader,
            SlowLeaderWatch slowLeader,
            Consumer<Leadership> onLeader) {
        lookedNanos = clock.monotonicNanos();
        Runnable look = () -> {
            measure(diskTicks.getAsLong());
            measureSpeed(fsyncNanos.getAsLong());
            handOverIfStalled(division, leader);
            announceLeader(onLeader);
        };
        new PeriodicTask("watch its progress", look, events::warning).start(thread, LOOK_MILLIS, LOOK_MILLIS);
        new PeriodicTask("compare its disk with the others", () -> slowLeader.look(disk), events::warning)
                .start(comparing, COMPARE_MILLIS, COMPARE_MILLIS);
    }

    /**
     * Reads the indices of the log. Blocks while Ratis does. One thread at a time.
     *
     * @param installing whether a snapshot is being loaded, which may take long and applies no entry
     */
    void sample(RaftServer.Division division, boolean installing) {
        synchronized (division) {
            RaftLog log = division.getRaftLog();
            if (!division.getInfo().isAlive()) {
                return;
            }
            long last = Optional.ofNullable(log.getLastEntryTermIndex())
                    .map(TermIndex::getIndex)
                    .orElse(-1L);
            boolean led = !installing && division.getInfo().getLeaderId() != null;
            sample = new ProgressMeter.Sample(
                    sample.number() + 1,
                    last,
                    log.getFlushIndex(),
                    installing ? -1 : log.getLastCommittedIndex(),
                    led ? Math.max(last, RatisFigures.knownCommittedIndex(division)) : -1,
                    division.getInfo().getLastAppliedIndex());
        }
    }

    private void measure(long diskTicks) {
        long nanos = clock.monotonicNanos();
        Progress before = progress;
        Progress now = meter.look(TimeUnit.NANOSECONDS.toMillis(nanos - lookedNanos), diskTicks, sample);
        lookedNanos = nanos;
        progress = now;
        slowestMillis = meter.slowestMillis();
        caughtUp = meter.isCaughtUp();
        gate.setClosed(meter.isRaftBlocked());
        if (now.stalled() != before.stalled()
                || now.failure().isPresent() != before.failure().isPresent()) {
            helpers.execute(() -> now.failure()
                    .ifPresentOrElse(
                            events::warning,
                            () -> events.notice("node " + self + " no longer waits for its disk or for an entry")));
        }
    }

    private void measureSpeed(long fsyncNanos) {
        boolean wasSlow = disk.slow();
        NodeDisk now = speed.look(LOOK_MILLIS, fsyncNanos);
        disk = now;
        if (now.slow() && !wasSlow) {
            helpers.execute(
                    () -> events.warning("node " + self + " has a slow disk: an fsync takes " + now.fsyncMillis()
                            + " ms, which delays requests and elections; check the disk's load and limits"));
        } else if (wasSlow && !now.slow()) {
            helpers.execute(() -> events.notice(
                    "node " + self + " no longer has a slow disk: an fsync takes " + now.fsyncMillis() + " ms"));
        }
    }

    private void handOverIfStalled(RaftServer.Division division, StalledLeader leader) {
        Progress now = progress;
        if (now.stalled() && division.getInfo().isLeader() && handingOver.isDone()) {
            handingOver = helpers.submit(new PeriodicTask(
                    "hand over its leadership", () -> leader.handOver(now.diskWaitMillis(), helpers), events::warning));
        }
    }

    private void announceLeader(Consumer<Leadership> onLeader) {
        Leadership heard = gate.newestLeader()
                .filter(leader -> progress.diskWaitMillis() >= ProgressMeter.SLOW_MILLIS)
                .map(leader -> new Leadership(leader.term(), Optional.of(RaftPeers.node(leader.id()))))
                .orElse(Leadership.NONE);
        if (!heard.equals(announced)) {
            announced = heard;
            onLeader.accept(heard);
        }
    }

    Progress progress() {
        return progress;
    }

    NodeDisk disk() {
        return disk;
    }

    /** Returns how long an fsync takes, or the longest recent wait if a write has hung. */
    long writeMillis() {
        long slowest = slowestMillis;
        return Math.max(disk.fsyncMillis(), slowest >= ProgressMeter.SLOW_MILLIS ? slowest : 0);
    }

    /** See {@link ProgressMeter#slowestMillis}. */
    long slowestMillis() {
        return slowestMillis;
    }

    /** Returns whether a write has been slow in the last seconds. */
    boolean isDiskSlow() {
        return writeMillis() >= SlowDiskMeter.SLOW_FSYNC_MILLIS;
    }

    /** Runs the task if the node was {@linkplain ProgressMeter#isCaughtUp caught up} at the last look. */
    void ifCaughtUp(Runnable task) {
        if (caughtUp) {
            task.run();
        }
    }

    StallGate gate() {
        return gate;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        comparing.shutdownNow();
        helpers.shutdownNow();
    }
}
