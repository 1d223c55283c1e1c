package org.ftqueue.ordering.raft.grpc;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.guard.SnapshotParts;

/**
 * Replaces gRPC's connections to a follower that answers nothing. If its machine has vanished, TCP keeps them for a quarter of an hour,
 * and only a new connection looks up the follower's name again. It has a thread of its own, since the appender can block on a stream.
 */
final class SilentFollower {
    private static final long LOOK_MILLIS = 250;

    /** Longer than a TLS handshake, which a new connection would interrupt. */
    private static final long SILENCE_MILLIS = 3_000;

    private SilentFollower() {}

    /**
     * Watches the follower until the appender ends. Returns at once.
     *
     * @param sendsSnapshot whether a snapshot is in flight, during which Ratis sends no heartbeats
     * @param reconnect     closes the connections; may block
     */
    static void watch(LogAppender appender, BooleanSupplier sendsSnapshot, Runnable reconnect, EventLog events) {
        DaemonThreads.start("raft-silence", () -> {
            long limitMillis =
                    SILENCE_MILLIS + appender.getServer().properties().maxRpcTimeoutMs();
            Timestamp connected = Timestamp.currentTime();
            boolean logged = false;
            while (appender.isRunning()) {
                long silentMillis =
                        appender.getFollower().getLastRpcResponseTime().elapsedTimeMs();
                logged &= silentMillis > limitMillis;
                if (Math.min(silentMillis, connected.elapsedTimeMs())
                        > (sendsSnapshot.getAsBoolean() ? SnapshotParts.INSTALL_MILLIS : limitMillis)) {
                    if (!logged) {
                        logged = true;
                        events.notice(appender.getFollowerId() + " has not answered its leader for "
                                + TimeUnit.MILLISECONDS.toSeconds(silentMillis) + " s; the leader keeps reconnecting");
                    }
                    reconnect.run();
                    connected = Timestamp.currentTime();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
            }
        });
    }
}
