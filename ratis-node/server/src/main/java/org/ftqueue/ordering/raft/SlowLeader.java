package org.ftqueue.ordering.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader with a slow disk hands over. Every request waits for the leader's disk, but only for the faster half of the
 * followers. The followers with much faster disks must be a majority of the members at every look for half a minute, so disks that are
 * slow together, or in turns, cause no election. Does no I/O. One thread at a time.
 */
final class SlowLeader {
    static final long FIRST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The wait doubles with each handover, in case leading is what makes a disk slow. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(32);

    /** So long after its last handover, a node starts with the first wait again. */
    private static final long FORGET_NANOS = TimeUnit.HOURS.toNanos(6);

    private final Clock clock;
    private @Nullable Spell spell;
    private long waitNanos = FIRST_WAIT_NANOS;
    private long handedOverNanos;

    /** A follower that has said how long its fsyncs take. */
    record Follower(NodeId id, long fsyncMillis, long matchIndex) {}

    private record Spell(long term, long sinceNanos) {}

    SlowLeader(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns the node that should lead now, if any. Call it about every second.
     *
     * @param followers empty unless this node leads, and its disk is slow
     * @param members   how many the cluster has, with this node
     */
    Optional<Follower> look(long term, long ownFsyncMillis, List<Follower> followers, int members) {
        List<Follower> faster = followers.stream()
                .filter(follower -> StalledLeader.isFaster(follower.fsyncMillis(), ownFsyncMillis))
                .toList();
        if (2 * faster.size() <= members) {
            spell = null;
            return Optional.empty();
        }
        long now = clock.monotonicNanos();
        if (now - handedOverNanos >= FORGET_NANOS) {
            waitNanos = FIRST_WAIT_NANOS;
        }
        if (spell == null || spell.term() != term) {
            spell = new Spell(term, now);
        }
        if (now - spell.sinceNanos() < waitNanos) {
            return Optional.empty();
        }
        spell = null;
        handedOverNanos = now;
        waitNanos = Math.min(2 * waitNanos, LONGEST_WAIT_NANOS);
        return faster.stream().max(Comparator.comparingLong(Follower::matchIndex));
    }
}
