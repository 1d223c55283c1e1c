package org.ftqueue.ordering.raft.rpc;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.space.LogBudget;

/**
 * Keeps the leader's log after a snapshot that a follower gets, until the follower has read that log too. Otherwise, under load, each
 * snapshot could be followed by another one. Thread-safe.
 */
public final class LogPins {
    /** A follower that is silent for longer keeps no log. Loading a snapshot does not silence it. */
    private static final long SILENCE_MILLIS = 30_000;

    /** Ratis keeps a record of each entry in the heap. A follower that is further behind gets a newer snapshot. */
    private static final long MOST_ENTRIES = LogBudget.ofProcess().pinnedEntries();

    /** A follower that has the snapshot and stores no entry for longer keeps no log either: its disk may be full. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<RaftPeerId, Pin> pins = new ConcurrentHashMap<>();
    private final Clock clock;

    /** The argument of the latest {@link #purgeLimit}; -1 before the first. */
    private volatile long wantedThrough = -1;

    /** Creates pins that use the system's clock. */
    public LogPins() {
        this(Clock.system());
    }

    /** Creates pins that measure the progress of followers with this clock. */
    public LogPins(Clock clock) {
        this.clock = clock;
    }

    private static final class Pin {
        private final LogAppender appender;
        private final long snapshotIndex;
        private long seenIndex = -1;
        private long progressNanos;

        Pin(LogAppender appender, long snapshotIndex) {
            this.appender = appender;
            this.snapshotIndex = snapshotIndex;
        }

        /** The time for the chunks and the snapshot does not count, since the follower stores no entry meanwhile. */
        synchronized boolean isStalled(long nowNanos) {
            long matchIndex = appender.getFollower().getMatchIndex();
            if (matchIndex < snapshotIndex || matchIndex != seenIndex) {
                seenIndex = matchIndex;
                progressNanos = nowNanos;
            }
            return nowNanos - progressNanos > STALL_NANOS;
        }

        /**
         * The follower's last entry stays. Ratis names it as the previous one of the next append, and sends another snapshot if
         * neither the log nor the newest snapshot has it (RATIS-2500).
         */
        long lastUnneeded() {
            return Math.max(snapshotIndex, appender.getFollower().getMatchIndex()) - 1;
        }

        /** Returns whether the follower has the snapshot, and the log beyond this index. */
        boolean isPassed(long index) {
            return appender.getFollower().getMatchIndex() > Math.max(index, snapshotIndex);
        }

        boolean isAbandoned() {
            return !appender.isRunning()
                    || appender.getFollower().getLastRpcResponseTime().elapsedTimeMs() > SILENCE_MILLIS;
        }
    }

    /** Keeps the entries after the snapshot for the appender's follower. */
    public void pin(LogAppender appender, long snapshotIndex) {
        pins.put(appender.getFollowerId(), new Pin(appender, snapshotIndex));
    }

    /** Keeps nothing for this follower any more. */
    public void release(RaftPeerId follower) {
        pins.remove(follower);
    }

    /**
     * Keeps nothing any more for followers that make no progress. Call it about every second.
     *
     * @return the index through which the log should be purged again; empty if no follower was released
     */
    public OptionalLong releaseStalled() {
        long now = clock.monotonicNanos();
        boolean released = pins.values().removeIf(pin -> pin.isStalled(now));
        return released && wantedThrough >= 0 ? OptionalLong.of(wantedThrough) : OptionalLong.empty();
    }

    /**
     * As {@link #purgeLimit}, but keeps at most one entry more than this node needs: enough for a follower whose snapshot ends at
     * {@code through}.
     */
    public long shortPurgeLimit(long through) {
        long limit = purgeLimit(through);
        return limit == through - 1 ? limit : through;
    }

    /**
     * Returns the last entry that may be purged.
     *
     * @param through the last entry that this node itself does not need
     */
    public long purgeLimit(long through) {
        wantedThrough = through;
        pins.values()
                .removeIf(pin ->
                        pin.isAbandoned() || pin.isPassed(through) || through - pin.lastUnneeded() > MOST_ENTRIES);
        return pins.values().stream().mapToLong(Pin::lastUnneeded).reduce(through, Math::min);
    }
}
