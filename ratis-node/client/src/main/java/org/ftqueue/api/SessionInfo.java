package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes one open session to an admin.
 *
 * @param owner       the identity that opened it; empty if access control was off then
 * @param idleMillis  replicated time without a request; a lower bound that is short by up to a minute
 * @param answers     number of answers that the cluster remembers for it
 * @param answerBytes total length of these answers in bytes
 */
public record SessionInfo(SessionId id, Optional<Identity> owner, long idleMillis, int answers, long answerBytes) {
    /** Most open sessions of a cluster, not counting the reserve for admins. */
    public static final int MAX_SESSIONS = 100_000;

    /** Most open sessions of one identity while access control is on. */
    public static final int MAX_PER_IDENTITY = 20_000;

    /** An identity with fewer sessions loses none of them to a new one. An admin gets so many even in a full table. */
    public static final int RESERVE = 100;

    /** Most sessions in one page of a listing, and in one command that closes sessions. */
    public static final int MAX_PAGE = 1_000;

    public SessionInfo {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(owner, "owner");
    }

    /**
     * Holds a part of a listing, in order of the ids.
     *
     * @param more whether there are sessions after the last one of this page
     */
    public record Page(List<SessionInfo> sessions, boolean more) {
        public Page {
            sessions = List.copyOf(sessions);
        }
    }
}
