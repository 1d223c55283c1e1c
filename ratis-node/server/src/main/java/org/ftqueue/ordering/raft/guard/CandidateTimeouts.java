package org.ftqueue.ordering.raft.guard;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.ftqueue.internal.env.Clock;

/**
 * Gives Ratis longer timeouts for the rounds of an election, by {@link ElectionPace}. Ratis 3.3.0 reads them from a private field at each
 * use. Heartbeats, a follower's timer and a leader's check of its majority keep the configured values. Thread-safe.
 */
public final class CandidateTimeouts implements DivisionProperties {
    /** Ratis reads the minimum and then the maximum, and fails unless they fit together. So the first read decides for both. */
    private static final ThreadLocal<Long> EXTRA_MILLIS = ThreadLocal.withInitial(() -> 0L);

    private final RaftServer.Division division;
    private final DivisionProperties configured;
    private final ElectionPace pace;

    private CandidateTimeouts(RaftServer.Division division, ElectionPace pace) {
        this.division = division;
        this.configured = division.properties();
        this.pace = pace;
    }

    /** Makes the division use them from its next election on. Call it once. Takes the division's monitor. */
    public static void install(RaftServer.Division division, ElectionPace pace) {
        RatisInternals.setTimeouts(division, new CandidateTimeouts(division, pace));
    }

    @Override
    public TimeDuration minRpcTimeout() {
        if (!division.getInfo().isCandidate() || !ElectionThreads.runsElection(Thread.currentThread())) {
            return configured.minRpcTimeout();
        }
        pace.roundBegins(division.getInfo().getCurrentTerm(), Clock.system().monotonicNanos());
        long extra = pace.extraMillis();
        EXTRA_MILLIS.set(extra);
        return configured.minRpcTimeout().add(extra, TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        long extra = EXTRA_MILLIS.get();
        if (extra == 0) {
            return configured.maxRpcTimeout();
        }
        EXTRA_MILLIS.set(0L);
        return configured.maxRpcTimeout().add(extra, TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return configured.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return configured.rpcSlownessTimeout();
    }
}
