package org.ftqueue.statemachine;

import static org.ftqueue.api.SessionInfo.MAX_PER_IDENTITY;
import static org.ftqueue.api.SessionInfo.MAX_SESSIONS;
import static org.ftqueue.api.SessionInfo.RESERVE;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.statemachine.SessionIndex.Use;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;

/**
 * All open sessions: executes each numbered request once and forgets sessions that were not used for a day of
 * replicated time. From level 3 on, a new session replaces an idle one where a limit is reached. Part of the replicated state.
 */
final class SessionTable {
    /** A session is forgotten when it was not used for this long, and at most a minute later. */
    static final long EXPIRY_MINUTES = TimeUnit.HOURS.toMinutes(24);

    /** A leader whose heap is short expires no session that was used this recently: twice a client's default deadline. */
    static final long LEAST_IDLE_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final CopyOnWriteTable<SessionId, Session> sessions = new CopyOnWriteTable<>();
    private final SessionIndex index = new SessionIndex();

    /** No part of the state: sessions that this process has seen end early, for a newcomer or for heap. */
    private long evicted;

    int size() {
        return sessions.size();
    }

    /** Returns the bytes of heap that sessions, their answers and their owners take. */
    long heldBytes() {
        return index.heldBytes();
    }

    StateMemory.Share shareOf(Optional<Identity> owner) {
        return index.shareOf(owner);
    }

    int mostOfOneIdentity() {
        return index.mostOfOneIdentity();
    }

    long evicted() {
        return evicted;
    }

    /**
     * Opens a session by the rules of levels 1 and 2, which evict nobody.
     *
     * @param owner who may use it; empty for everybody
     */
    Outcome open(Position at, long stampNanos, Optional<Identity> owner) {
        return sessions.size() >= MAX_SESSIONS ? full(at, "close some") : add(at, stampNanos, owner);
    }

    /**
     * Opens a session by the rules from level 3 on. It evicts at most one, and never one that belongs to another identity while
     * access control is on.
     *
     * @param owner     empty while access control is off
     * @param heapShort the leader has no heap for more sessions
     */
    Outcome openOrReplace(Position at, long stampNanos, Optional<Identity> owner, boolean admin, boolean heapShort) {
        int own = index.countOf(owner);
        boolean full = sessions.size() >= MAX_SESSIONS;
        Optional<Use> replaced = Optional.empty();
        if (owner.isPresent() && own >= MAX_PER_IDENTITY) {
            replaced = index.longestIdleOf(owner);
        } else if (own >= RESERVE && (full || heapShort)) {
            replaced = owner.isEmpty() ? index.longestIdle() : longestIdleOfOwnerOrNobody(owner);
        } else if (full && !admin) {
            replaced = index.longestIdleOf(Optional.empty());
            if (replaced.isEmpty()) {
                return full(at, "an admin can close some with 'ftq session close'");
            }
        }
        if (replaced.isPresent()) {
            forget(sessions.read(replaced.get().session()));
            evicted++;
        }
        return add(at, stampNanos, owner);
    }

    private Optional<Use> longestIdleOfOwnerOrNobody(Optional<Identity> owner) {
        return Stream.of(index.longestIdleOf(owner), index.longestIdleOf(Optional.empty()))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private static Outcome full(Position at, String remedy) {
        return Outcome.rejected(
                at, Reason.LIMIT_EXCEEDED, MAX_SESSIONS + " sessions are open, which is the limit; " + remedy);
    }

    private Outcome add(Position at, long stampNanos, Optional<Identity> owner) {
        put(new Session(new SessionId(at), index.shared(owner), new ReplyWindow(0), minute(stampNanos)));
        return new Outcome.Applied(at, StateMachineHost.NOTHING);
    }

    private void put(Session session) {
        sessions.put(session.id(), session);
        index.add(session);
    }

    /** Closes a session of any owner if it exists and was idle for so long; returns whether it did. */
    boolean closeIfIdle(SessionId id, long stampNanos, long idleMillis) {
        Session session = sessions.read(id);
        boolean idle = session != null && session.idleMillis(stampNanos) >= idleMillis;
        if (idle) {
            forget(session);
        }
        return idle;
    }

    /**
     * Executes the CLOSE of a leader whose heap is short. The session may have been used since the leader chose it.
     *
     * @param admin whether the caller may close sessions of others
     */
    Outcome evict(Position at, long stampNanos, Envelope request, boolean admin) {
        if (!admin) {
            return close(at, request);
        }
        if (closeIfIdle(request.session(), stampNanos, LEAST_IDLE_MILLIS)) {
            evicted++;
        }
        return new Outcome.Applied(at, StateMachineHost.NOTHING);
    }

    SessionInfo.Page page(SessionId after, int rows, long stampNanos) {
        Iterator<Session> rest =
                sessions.freeze().tailMap(after, false).values().iterator();
        List<SessionInfo> page = new ArrayList<>();
        while (page.size() < rows && rest.hasNext()) {
            Session session = rest.next();
            ReplyWindow answers = session.answers();
            page.add(new SessionInfo(
                    session.id(), session.owner(), session.idleMillis(stampNanos), answers.size(), answers.bytes()));
        }
        return new SessionInfo.Page(page, rest.hasNext());
    }

    /** See {@link org.ftqueue.ordering.StateMemory#idleSessions}. */
    Supplier<List<SessionId>> idle(long stampNanos, long keepBytes, int most) {
        Collection<Session> frozen = sessions.freeze().values();
        return () -> IdleSessions.choose(frozen, stampNanos, keepBytes, most);
    }

    boolean wasExecuted(Envelope request) {
        Session session = sessions.read(request.session());
        return session != null && request.number() < session.answers().next();
    }

    long acknowledgedBytes(Envelope request) {
        Session session = sessions.read(request.session());
        return session == null ? 0 : session.answers().bytesThrough(request.acknowledgedThrough());
    }

    Outcome close(Position at, Envelope request) {
        Session session = sessions.read(request.session());
        if (session == null || isForeign(request)) {
            return expired(at, request.session());
        }
        forget(session);
        return new Outcome.Applied(at, StateMachineHost.NOTHING);
    }

    Outcome keepAlive(Position at, long stampNanos, Envelope request) {
        return isForeign(request) || use(request.session(), stampNanos) == null
                ? expired(at, request.session())
                : new Outcome.Applied(at, StateMachineHost.NOTHING);
    }

    /**
     * Executes a numbered request if it is the next of its session, and otherwise answers from memory.
     *
     * @param execution called at most once
     * @param refusal   null if the caller may do it now. Asked before an answer is given again that belongs to nobody, because
     *                  access control was off when its session was opened; an owner gets its answers whatever its rights are
     */
    Outcome execute(
            Position at,
            long stampNanos,
            Envelope request,
            BiFunction<Position, Envelope, Outcome> execution,
            BiFunction<Position, Envelope, Outcome> refusal) {
        Session session = isForeign(request) ? null : use(request.session(), stampNanos);
        if (session == null) {
            return expired(at, request.session());
        }
        ReplyWindow answers = session.answers();
        long before = answers.heapBytes();
        answers.forget(request.acknowledgedThrough());
        index.grew(session, answers.heapBytes() - before);
        if (request.number() == answers.next()) {
            if (session.windowFull()) {
                return Outcome.rejected(
                        at,
                        Reason.WINDOW_FULL,
                        "too many answers of session " + session.id()
                                + " are unacknowledged; acknowledge some and send request " + request.number()
                                + " again");
            }
            Outcome outcome = execution.apply(at, request);
            if (outcome == Backlog.NOT_LOADED) {
                return outcome;
            }
            before = answers.heapBytes();
            answers.remember(request.fingerprint(), outcome);
            index.grew(session, answers.heapBytes() - before);
            return outcome;
        }
        if (!answers.holds(request.number())) {
            return outOfOrder(at, session, request.number());
        }
        if (answers.fingerprint(request.number()) != request.fingerprint()) {
            return Outcome.rejected(
                    at,
                    Reason.REQUEST_ID_REUSED,
                    "request " + request.session() + "." + request.number()
                            + " was sent before with other content; take the next number for a new request");
        }
        boolean ownerless = session.owner().isEmpty() && request.caller().isPresent();
        Outcome refused = ownerless ? refusal.apply(at, request) : null;
        return refused == null ? answers.outcome(request.number()) : refused;
    }

    /** Whether another client opened the session, as far as both are known: for this one there is none. */
    private boolean isForeign(Envelope request) {
        if (request.caller().isEmpty()) {
            return false;
        }
        Session session = sessions.read(request.session());
        return session != null
                && session.owner().isPresent()
                && !session.owner().get().equals(request.caller().get().withoutKey());
    }

    private static Outcome outOfOrder(Position at, Session session, long number) {
        long next = session.answers().next();
        String what = number < next
                ? "its answer was acknowledged and is forgotten"
                : "the next request of session " + session.id() + " is number " + next;
        return Outcome.rejected(at, Reason.OUT_OF_ORDER, "request number " + number + " cannot be executed: " + what);
    }

    private static Outcome expired(Position at, SessionId id) {
        return Outcome.rejected(
                at,
                Reason.SESSION_EXPIRED,
                "session " + id + " does not exist; it was closed, or not used for "
                        + TimeUnit.MINUTES.toHours(EXPIRY_MINUTES) + " hours");
    }

    /** The session, marked as used now, or null. */
    private Session use(SessionId id, long stampNanos) {
        Session session = sessions.write(id);
        long minute = minute(stampNanos);
        if (session != null && session.usedMinute() != minute) {
            index.remove(session);
            session.use(minute);
            index.add(session);
        }
        return session;
    }

    /** Forgets the sessions that were not used for too long. */
    void expire(long stampNanos) {
        long now = minute(stampNanos);
        // Both minutes are rounded down, so a difference of more than the limit means at least the limit.
        Optional<Use> oldest;
        while ((oldest = index.longestIdle()).isPresent() && now - oldest.get().minute() > EXPIRY_MINUTES) {
            forget(sessions.read(oldest.get().session()));
        }
    }

    private void forget(Session session) {
        index.remove(session);
        sessions.remove(session.id());
    }

    private static long minute(long stampNanos) {
        return TimeUnit.NANOSECONDS.toMinutes(stampNanos);
    }

    // ---- snapshots

    /** Sessions have owners from level 2 on. */
    StateMachine.Frozen freeze(Level level) {
        boolean owners = LevelRule.ACCESS_CONTROL.appliesAt(level);
        Collection<Session> frozen = sessions.freeze().values();
        return out -> {
            out.writeInt(frozen.size());
            for (Session session : frozen) {
                write(out, session);
                if (owners) {
                    SnapshotFormat.writeIdentity(out, session.owner());
                }
            }
        };
    }

    private static void write(DataOutputStream out, Session session) throws IOException {
        SnapshotFormat.writePosition(out, session.id().opened());
        ReplyWindow answers = session.answers();
        out.writeLong(answers.next());
        out.writeLong(answers.forgottenThrough());
        out.writeLong(session.usedMinute());
        for (long number = answers.forgottenThrough() + 1; number < answers.next(); number++) {
            out.writeLong(answers.fingerprint(number));
            SnapshotFormat.writeOutcome(out, answers.outcome(number));
        }
    }

    void restore(DataInputStream in, Level level) throws IOException {
        boolean owners = LevelRule.ACCESS_CONTROL.appliesAt(level);
        sessions.clear();
        index.clear();
        // Each admin may have its reserve beyond the limit.
        int count = SnapshotFormat.readCount(in, "sessions", owners ? Integer.MAX_VALUE : MAX_SESSIONS);
        for (int i = 0; i < count; i++) {
            SessionId id = new SessionId(SnapshotFormat.readPosition(in));
            long next = in.readLong();
            ReplyWindow answers = new ReplyWindow(in.readLong());
            long usedMinute = in.readLong();
            while (answers.next() < next) {
                answers.remember(in.readLong(), SnapshotFormat.readOutcome(in));
            }
            Optional<Identity> owner = owners ? SnapshotFormat.readIdentity(in) : Optional.empty();
            put(new Session(id, index.shared(owner), answers, usedMinute));
        }
    }
}
