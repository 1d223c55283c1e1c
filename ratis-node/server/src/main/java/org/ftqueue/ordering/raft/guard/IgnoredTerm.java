package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;

/**
 * Makes a leader step down for the higher term of a follower that has not caught up. Ratis ignores that term, so the follower would
 * refuse this leader for ever, and its addition would never end. One for each appender. Thread-safe.
 */
public final class IgnoredTerm {
    private final LogAppender appender;
    private final EventLog events;
    private final AtomicBoolean adopted = new AtomicBoolean();

    public IgnoredTerm(LogAppender appender, EventLog events) {
        this.appender = appender;
        this.events = events;
    }

    /** Takes the term of a reply that refuses this leader. Does not block, since stepping down waits for the appenders. */
    public void heard(long term) {
        RaftServer.Division leader = appender.getServer();
        if (appender.getLeaderState().isFollowerBootstrapping(appender.getFollower())
                && term > leader.getInfo().getCurrentTerm()
                && adopted.compareAndSet(false, true)) {
            DaemonThreads.start("raft-step-down", () -> stepDown(leader, term));
        }
    }

    private void stepDown(RaftServer.Division leader, long term) {
        events.notice(
                "node " + leader.getId() + " steps down, since " + appender.getFollowerId() + " is in term " + term);
        try {
            ElectionGuard.becomeFollower(leader, term);
        } catch (IOException closingOrFull) {
            // It leads no longer in either case, and FailedWrites stores the term.
        }
    }
}
