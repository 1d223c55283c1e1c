package org.ftqueue.ordering.raft.guard;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;

/**
 * Decides how much longer than the election timeout a candidate waits for votes. The time follows this node's fsyncs, and grows after
 * each election without enough answers, since the voters' disks may be slower. It is 0 on fast disks. Thread-safe; never blocks.
 *
 * <p>A follower's timeout never grows: it waits for heartbeats, which need no disk.
 */
public final class ElectionPace {
    private static final String KEY = "ftq.electionPace";

    /** The candidate's directory, the voter's file, the voter's directory, and one as a margin. */
    private static final int FSYNCS = 4;

    /** Shorter fsyncs fit into the shortest default timeout. */
    private static final long NEGLIGIBLE_FSYNC_MILLIS = 50;

    /** A busy machine can need half as long to store a vote on a fast disk. */
    private static final long SLOW_VOTE_MILLIS = 150;

    private static final long MOST_MILLIS = 60_000;
    private static final long STEP_MILLIS = 2_000;

    /** Two fsyncs of a voter that is just not stalled. Missing answers can also mean a cut link, after which this is waited in vain. */
    private static final long MOST_BACKOFF_MILLIS = 6_000;

    private final LongSupplier fsyncMillis;
    private volatile long backoffMillis;

    /** The term in which this node last got a pre-vote, and when; -1 once that is used. Guarded by this. */
    private long preVoteTerm = -1;

    private long preVoteNanos;

    /** {@code fsyncMillis} returns how long an fsync takes on this node; any thread calls it, and it must not block. */
    public ElectionPace(LongSupplier fsyncMillis) {
        this.fsyncMillis = fsyncMillis;
    }

    /** Makes the transport of a Raft server with these parameters use this pace. */
    public void addTo(Parameters parameters) {
        parameters.put(KEY, this, ElectionPace.class);
    }

    public static ElectionPace of(Parameters parameters) {
        return Optional.ofNullable(parameters.get(KEY, ElectionPace.class)).orElseGet(() -> new ElectionPace(() -> 0));
    }

    /** Returns the time to add to a timeout that includes the fsyncs of an election. */
    public long extraMillis() {
        long fsync = fsyncMillis.getAsLong();
        long forOwnDisk = fsync < NEGLIGIBLE_FSYNC_MILLIS ? 0 : Math.min(FSYNCS * fsync, MOST_MILLIS);
        return Math.max(forOwnDisk, backoffMillis);
    }

    /** Records that another node would vote for this one in the term after this. */
    synchronized void gotPreVote(long term, long nowNanos) {
        preVoteTerm = term;
        preVoteNanos = nowNanos;
    }

    /**
     * Records that this node begins to wait for answers. After a pre-vote it has stored its own vote meanwhile, which shows a disk that
     * has become slow too recently to be measured.
     */
    synchronized void roundBegins(long term, long nowNanos) {
        if (preVoteTerm >= 0 && term == preVoteTerm + 1) {
            long storingMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - preVoteNanos);
            if (storingMillis >= SLOW_VOTE_MILLIS) {
                backoffMillis = Math.max(backoffMillis, Math.min(FSYNCS * storingMillis, MOST_BACKOFF_MILLIS));
            }
            preVoteTerm = -1;
        }
    }

    /** Records an election of this node that timed out before a majority had answered. */
    synchronized void unanswered() {
        backoffMillis = Math.min(backoffMillis + STEP_MILLIS, MOST_BACKOFF_MILLIS);
    }

    /** Records that some node has won an election. */
    synchronized void elected() {
        backoffMillis = 0;
        preVoteTerm = -1;
    }
}
