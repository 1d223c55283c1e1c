package org.ftqueue.statemachine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;

/**
 * All open sessions: executes each numbered request once and forgets sessions that were not used for a day of
 * replicated time. Part of the replicated state.
 */
final class SessionTable {
    /** Most sessions open at once; nobody is evicted for a newcomer. */
    static final int MAX_SESSIONS = 100_000;

    /** A session is forgotten when it was not used for this long, and at most a minute later. */
    static final long EXPIRY_MINUTES = TimeUnit.HOURS.toMinutes(24);

    private final CopyOnWriteTable<SessionId, Session> sessions = new CopyOnWriteTable<>();

    /** Derived: sessions by last use, so that finding the expired ones costs nothing while there are none. */
    private final TreeSet<Use> uses = new TreeSet<>();

    /** Derived: what the answers of all sessions hold. */
    private long answerBytes;

    private record Use(long minute, SessionId session) implements Comparable<Use> {
        @Override
        public int compareTo(Use other) {
            int byMinute = Long.compare(minute, other.minute);
            return byMinute != 0 ? byMinute : session.compareTo(other.session);
        }
    }

    int size() {
        return sessions.size();
    }

    long answerBytes() {
        return answerBytes;
    }

    /** @param caller who may use it; empty for everybody */
    Outcome open(Position at, long stampNanos, Optional<Identity> caller) {
        if (sessions.size() >= MAX_SESSIONS) {
            return Outcome.rejected(
                    at, Reason.LIMIT_EXCEEDED, MAX_SESSIONS + " sessions are open, which is the limit; close some");
        }
        long minute = minute(stampNanos);
        SessionId id = new SessionId(at);
        sessions.put(id, new Session(id, caller.map(Identity::withoutKey), new ReplyWindow(0), minute));
        uses.add(new Use(minute, id));
        return new Outcome.Applied(at, StateMachineHost.NOTHING);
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
        answerBytes -= answers.forget(request.acknowledgedThrough());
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
            answerBytes += answers.remember(request.fingerprint(), outcome);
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
            uses.remove(new Use(session.usedMinute(), id));
            uses.add(new Use(minute, id));
            session.use(minute);
        }
        return session;
    }

    /** Forgets the sessions that were not used for too long. */
    void expire(long stampNanos) {
        long now = minute(stampNanos);
        // Both minutes are rounded down, so a difference of more than the limit means at least the limit.
        while (!uses.isEmpty() && now - uses.first().minute() > EXPIRY_MINUTES) {
            forget(sessions.read(uses.first().session()));
        }
    }

    private void forget(Session session) {
        uses.remove(new Use(session.usedMinute(), session.id()));
        sessions.remove(session.id());
        answerBytes -= session.answers().bytes();
    }

    private static long minute(long stampNanos) {
        return TimeUnit.NANOSECONDS.toMinutes(stampNanos);
    }

    // ---- snapshots

    /** @param owners whether sessions have any: not at the first level */
    StateMachine.Frozen freeze(boolean owners) {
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

    void restore(DataInputStream in, boolean owners) throws IOException {
        sessions.clear();
        uses.clear();
        answerBytes = 0;
        int count = SnapshotFormat.readCount(in, "sessions", MAX_SESSIONS);
        for (int i = 0; i < count; i++) {
            SessionId id = new SessionId(SnapshotFormat.readPosition(in));
            long next = in.readLong();
            ReplyWindow answers = new ReplyWindow(in.readLong());
            long usedMinute = in.readLong();
            while (answers.next() < next) {
                answerBytes += answers.remember(in.readLong(), SnapshotFormat.readOutcome(in));
            }
            Optional<Identity> owner = owners ? SnapshotFormat.readIdentity(in) : Optional.empty();
            Session session = new Session(id, owner, answers, usedMinute);
            sessions.put(id, session);
            uses.add(new Use(session.usedMinute(), id));
        }
    }
}
