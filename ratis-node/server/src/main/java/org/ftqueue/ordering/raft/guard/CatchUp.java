package org.ftqueue.ordering.raft.guard;

import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.jspecify.annotations.Nullable;

/**
 * Prepares one follower for a snapshot. Its chunks are copied on a thread of their own, so that the appender goes on sending
 * heartbeats. Confined to the appender's thread; no method blocks.
 */
public final class CatchUp {
    private static final long RETRY_MILLIS = 1_000;
    private static final long LOOK_MILLIS = 100;

    /** With this much silence beyond an election timeout the follower counts as down, and nothing is kept for it. */
    private static final long SILENCE_MILLIS = 5_000;

    /** Numbers the transfers of this process: a follower tells them apart by term and number. */
    private static final AtomicLong TRANSFERS = new AtomicLong();

    private final LogAppender appender;
    private final long term;
    private final PeerServices services;
    private final EventLog events;

    private @Nullable Attempt attempt;

    /** Logged once, since it may come every second. */
    private String lastFailure = "";

    /** A snapshot that may be sent now, and its open file. Valid until {@link #end}. */
    public record Ready(SnapshotInfo snapshot, SnapshotParts parts) {}

    /** @param term in which this node became the leader */
    public CatchUp(LogAppender appender, long term, PeerServices services, EventLog events) {
        this.appender = appender;
        this.term = term;
        this.services = services;
        this.events = events;
    }

    /** Returns whether an attempt has begun and {@link #end} has not been called. */
    public boolean isUnderWay() {
        return attempt != null;
    }

    /**
     * Begins or continues the preparation. Call it again and again while the follower needs a snapshot.
     *
     * @param reached whether the follower answers heartbeats
     * @return null while the snapshot cannot be sent yet
     */
    public @Nullable Ready poll(boolean reached) {
        Attempt current = attempt;
        if (current == null) {
            if (reached) {
                attempt = new Attempt();
                attempt.thread.start();
            }
            return null;
        }
        Failure failure = current.failure;
        if (failure != null && !failure.why().equals(lastFailure)) {
            lastFailure = failure.why();
            events.warning("node " + appender.getFollowerId() + " cannot catch up yet: " + failure.why());
        }
        if (isDown() || (failure != null && failure.at().elapsedTimeMs() >= RETRY_MILLIS)) {
            end();
            return null;
        }
        return reached ? current.ready : null;
    }

    private boolean isDown() {
        return appender.getFollower().getLastRpcResponseTime().elapsedTimeMs()
                > SILENCE_MILLIS + appender.getServer().properties().maxRpcTimeoutMs();
    }

    /** Releases the snapshot and its chunks, or stops the copying. The log stays pinned for a snapshot that was ready. */
    public void end() {
        if (attempt != null) {
            attempt.ended = true;
            attempt.thread.interrupt();
            attempt.closeFile();
            attempt = null;
        }
    }

    private record Failure(String why, Timestamp at) {}

    /** Its thread owns all that is kept, so that nothing stays when Ratis stops the appender. */
    private final class Attempt {
        private final Thread thread = DaemonThreads.unstarted("raft-catch-up", this::run);
        private volatile boolean ended;
        private volatile @Nullable Ready ready;
        private volatile @Nullable Failure failure;
        private volatile @Nullable Ready chosen;

        private boolean isWanted() {
            return !ended && appender.isRunning();
        }

        @SuppressWarnings("try") // Both resources only need to be closed.
        private void run() {
            services.pins().release(appender.getFollowerId());
            try (Closeable file = this::closeFile;
                    Closeable chunks = services.chunks()
                            .copyTo(
                                    appender.getFollower().getPeer(),
                                    appender.getServer().getStateMachine()::getLatestSnapshot,
                                    this::isWanted,
                                    this::keep)) {
                ready = Objects.requireNonNull(chosen);
                while (isWanted()) {
                    LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
                }
            } catch (IOException | RuntimeException e) {
                if (isWanted()) {
                    services.pins().release(appender.getFollowerId());
                }
                failure =
                        new Failure(Objects.requireNonNullElse(e.getMessage(), e.toString()), Timestamp.currentTime());
            }
        }

        private void keep(SnapshotInfo snapshot) throws IOException {
            services.pins().pin(appender, snapshot.getIndex());
            chosen = new Ready(
                    snapshot,
                    new SnapshotParts(
                            appender.getServer(),
                            term,
                            appender.getFollowerId(),
                            TRANSFERS.getAndIncrement(),
                            snapshot));
        }

        /** Any thread, any number of times. */
        private void closeFile() {
            Ready open = chosen;
            try {
                if (open != null) {
                    open.parts().close();
                }
            } catch (IOException onlyRead) {
                // Nothing was written to it, so nothing is lost.
            }
        }
    }
}
