package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.Progress;

/** Measures how long each stage of a node's work has stood still while it had work. Does no I/O. Confined to one thread. */
final class ProgressMeter {
    /** A node whose own work stands still for so long is stalled. This leaves time for two elections within ten seconds. */
    static final long STALL_MILLIS = 3_000;

    /** Longer than it takes to replace a stalled leader, so that its followers stay ready meanwhile. */
    static final long REPLICATION_MILLIS = 5_000;

    /** Shorter waits also occur with a good disk on a busy machine. */
    static final long SLOW_MILLIS = 1_000;

    /** A slow disk counts as slow until it has been fast for so long, which includes at least one fsync of the applied mark. */
    static final long RECOVERY_MILLIS = 3_000;

    /** More time between two looks is a pause of the whole process, and no fault of the disk. */
    private static final long LONGEST_STEP_MILLIS = 500;

    /**
     * The indices of the log at one moment.
     *
     * @param number    grows with each sample. Taking one needs Ratis' locks, so it stands still while they are held
     * @param committed through which this node can apply now
     * @param expected  through which it must apply eventually; -1 without a leader
     */
    record Sample(long number, long last, long flushed, long committed, long expected, long applied) {
        static final Sample NONE = new Sample(0, -1, -1, -1, -1, -1);
    }

    private static final class Stage {
        private final String failure;
        private long position = Long.MIN_VALUE;
        private long waitMillis;

        Stage(String failure) {
            this.failure = failure;
        }

        void look(long now, boolean hasWork, long stepMillis) {
            waitMillis = hasWork && now == position ? waitMillis + stepMillis : 0;
            position = now;
        }
    }

    private final Stage disk = new Stage("a write to its disk has not finished");
    private final Stage locks = new Stage("Raft has been blocked");
    private final Stage log = new Stage("its disk has stored no entry of the log");
    private final Stage apply = new Stage("it has applied none of its committed entries");
    private final Stage replication = new Stage("it has waited for an entry to be replicated");

    /** A stage that stands still stops the later ones, so the first is the cause. */
    private final List<Stage> ownStages = List.of(disk, locks, log, apply);

    private final NodeId self;
    private long slowestMillis;
    private long fastMillis;
    private boolean caughtUp;

    ProgressMeter(NodeId self) {
        this.self = self;
    }

    /**
     * Returns the progress now.
     *
     * @param elapsedMillis since the last look
     * @param diskTicks     grows several times a second, except while a write to the disk is unfinished
     */
    Progress look(long elapsedMillis, long diskTicks, Sample at) {
        long step = Math.min(elapsedMillis, LONGEST_STEP_MILLIS);
        disk.look(diskTicks, true, step);
        locks.look(at.number(), true, step);
        log.look(at.flushed(), at.flushed() < at.last(), step);
        apply.look(at.applied(), at.applied() < at.committed(), step);
        replication.look(at.applied(), at.applied() < at.expected(), step);
        long waitMillis =
                ownStages.stream().mapToLong(stage -> stage.waitMillis).max().orElseThrow();
        caughtUp = at.expected() >= 0 && at.applied() >= at.expected() && waitMillis < SLOW_MILLIS;
        fastMillis = waitMillis < SLOW_MILLIS ? fastMillis + step : 0;
        slowestMillis = fastMillis >= RECOVERY_MILLIS ? waitMillis : Math.max(slowestMillis, waitMillis);
        return new Progress(waitMillis, waitMillis >= STALL_MILLIS, failure());
    }

    /** Returns the longest wait since the disk was last fast. Unlike the current wait, it does not drop between two slow writes. */
    long slowestMillis() {
        return slowestMillis;
    }

    /** Returns whether the node had a leader at the last look, had applied all that it knew of, and nothing stood still. */
    boolean isCaughtUp() {
        return caughtUp;
    }

    /** Returns whether a request of another node would only wait for Ratis' locks. */
    boolean isRaftBlocked() {
        return locks.waitMillis >= STALL_MILLIS;
    }

    private Optional<String> failure() {
        for (Stage stage : ownStages) {
            if (stage.waitMillis >= STALL_MILLIS) {
                return line(stage, "check its disk; the node continues when the disk does");
            }
        }
        return replication.waitMillis >= REPLICATION_MILLIS
                ? line(replication, "unless it is catching up, check the nodes' disks and links with 'ftq doctor'")
                : Optional.empty();
    }

    private Optional<String> line(Stage stage, String remedy) {
        return Optional.of("node " + self + " makes no progress: " + stage.failure + " for "
                + TimeUnit.MILLISECONDS.toSeconds(stage.waitMillis) + " s; " + remedy);
    }
}
