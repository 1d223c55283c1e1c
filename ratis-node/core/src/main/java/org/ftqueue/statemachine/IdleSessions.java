package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SessionId;

/**
 * Chooses the sessions that a leader has expired when its heap is short. Works on a frozen table, on any thread. The choice
 * reaches the replicas through the log, so it may differ between versions.
 *
 * <p>Each owner keeps an equal share of the bytes that may stay, so one identity cannot make another lose its share.
 */
final class IdleSessions {
    /** Sessions with at least this many bytes of answers go before the others, which free little. */
    private static final int MUCH_BYTES = 16 << 10;

    private static final Comparator<Session> FIRST_TO_GO = Comparator.<Session, Boolean>comparing(
                    session -> session.answers().bytes() < MUCH_BYTES)
            .thenComparingLong(Session::usedMinute);

    private IdleSessions() {}

    /**
     * Returns at most {@code most} idle sessions, after whose end about {@code keepBytes} of heap are left to sessions.
     *
     * @param stampNanos replicated time of the frozen table
     */
    static List<SessionId> choose(Collection<Session> sessions, long stampNanos, long keepBytes, int most) {
        Map<Optional<Identity>, Long> bytesByOwner = new LinkedHashMap<>();
        List<Session> idle = new ArrayList<>();
        for (Session session : sessions) {
            bytesByOwner.merge(session.owner(), session.heapBytes(), Long::sum);
            if (session.idleMillis(stampNanos) >= SessionTable.LEAST_IDLE_MILLIS) {
                idle.add(session);
            }
        }
        idle.sort(FIRST_TO_GO);
        long share = keepBytes / Math.max(1, bytesByOwner.size());
        List<SessionId> chosen = new ArrayList<>();
        for (Session session : idle) {
            if (chosen.size() < most && bytesByOwner.getOrDefault(session.owner(), 0L) > share) {
                bytesByOwner.merge(session.owner(), -session.heapBytes(), Long::sum);
                chosen.add(session.id());
            }
        }
        return chosen;
    }
}
