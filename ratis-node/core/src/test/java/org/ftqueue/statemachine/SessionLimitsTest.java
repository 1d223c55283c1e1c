package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.SessionInfo.MAX_PER_IDENTITY;
import static org.ftqueue.api.SessionInfo.MAX_SESSIONS;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;
import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.wire.SessionCodec;
import org.junit.jupiter.api.Test;

/** Who gets a session when there are many, whose session ends for it, and what an admin can do. */
@Slow
class SessionLimitsTest {
    private static final Identity ADMIN = Identity.client("admin");
    private static final Identity GUEST = Identity.client("guest");
    private static final Identity BEN = Identity.client("ben");
    private static final Identity N1 = Identity.node("n1");
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private Rig rig = new Rig();

    @Test
    void withoutAccessControlANewSessionReplacesTheLongestIdleOne() {
        begin(Level.THIRD);
        SessionId live = rig.open();
        SessionId dead = rig.open();
        flood(Identity.UNKNOWN, MAX_SESSIONS - 2);
        rig.after(Duration.ofMinutes(1)).one(Envelope.keepAlive(live));

        assertApplied(rig.command(rig.open(), 1, 0, Rig.create("jobs")));

        assertThat(rig.host.sessionCount()).isEqualTo(MAX_SESSIONS);
        assertThat(rig.host.memoryFigures().evictedSessions()).isEqualTo(1);
        assertRejected(Reason.SESSION_EXPIRED, rig.one(Envelope.keepAlive(dead)));
        assertApplied(rig.one(Envelope.keepAlive(live)));
    }

    @Test
    void anIdentityAtItsLimitReplacesOnlyItsOwnSessions() {
        guarded(Level.THIRD);
        SessionId ofBen = rig.open(BEN);
        SessionId first = rig.after(Duration.ofHours(1)).open(GUEST);

        flood(GUEST, MAX_PER_IDENTITY + 500);

        assertThat(rig.host.memoryFigures().mostOfOneIdentity()).isEqualTo(MAX_PER_IDENTITY);
        assertRejected(Reason.SESSION_EXPIRED, rig.by(GUEST, Envelope.keepAlive(first)));
        assertApplied(rig.by(BEN, Envelope.keepAlive(ofBen)));
    }

    @Test
    void aTableThatFilledAtLevelTwoIsRaisedAndClearedByAnAdmin() throws IOException {
        guarded(Level.SECOND);
        flood(GUEST, MAX_SESSIONS);
        assertRejected(Reason.LIMIT_EXCEEDED, rig.by(ADMIN, Envelope.open()));
        assertRejected(Reason.LIMIT_EXCEEDED, rig.by(GUEST, SessionCodec.replacingOpen(Envelope.open())));

        assertApplied(rig.one(Rig.raiseLevel(Level.THIRD)));

        assertRejected(Reason.LIMIT_EXCEEDED, rig.by(BEN, Envelope.open()));
        assertApplied(rig.by(N1, Envelope.open()));
        flood(ADMIN, SessionInfo.RESERVE + 10);
        assertThat(rig.host.sessionCount()).isEqualTo(MAX_SESSIONS + 1 + SessionInfo.RESERVE);
        assertThat(rig.host.memoryFigures().mostOfOneIdentity()).isEqualTo(MAX_SESSIONS);
        rig = Rig.restored(rig.snapshot());
        List<SessionId> page = list(SessionId.NONE, SessionInfo.MAX_PAGE).sessions().stream()
                .map(SessionInfo::id)
                .toList();
        assertThat(close(page, 0)).isEqualTo(SessionInfo.MAX_PAGE);
        assertApplied(rig.by(BEN, Envelope.open()));
    }

    @Test
    void whenHeapIsShortEachIdentityKeepsItsReserveAndNoMoreIsAdded() {
        guarded(Level.THIRD);
        SessionId ofBen = rig.open(BEN);
        Envelope replacing = SessionCodec.replacingOpen(Envelope.open());

        for (int i = 0; i < 3 * SessionInfo.RESERVE; i++) {
            assertApplied(rig.by(GUEST, replacing));
        }

        assertThat(rig.host.sessionCount()).isEqualTo(SessionInfo.RESERVE + 1);
        assertApplied(rig.by(BEN, Envelope.keepAlive(ofBen)));
    }

    @Test
    void sessionsAreListedInPagesWithOwnerIdleTimeAndAnswers() {
        guarded(Level.THIRD);
        SessionId ofBen = rig.open(BEN);
        SessionId ofAdmin = rig.after(Duration.ofMinutes(5)).open(ADMIN);
        rig.by(ADMIN, Rig.request(ofAdmin, 1, 0, Rig.create("jobs")));

        assertThat(list(SessionId.NONE, 1))
                .isEqualTo(
                        new SessionInfo.Page(List.of(new SessionInfo(ofBen, Optional.of(BEN), 240_000, 0, 0)), true));
        assertThat(list(ofBen, 1))
                .isEqualTo(new SessionInfo.Page(List.of(new SessionInfo(ofAdmin, Optional.of(ADMIN), 0, 1, 8)), false));
    }

    @Test
    void closingSkipsTheOwnSessionUnknownIdsAndSessionsThatWereUsed() {
        guarded(Level.THIRD);
        SessionId idle = rig.open(BEN);
        SessionId used = rig.after(Duration.ofMinutes(5)).open(BEN);
        SessionId own = rig.open(ADMIN);

        assertThat(close(List.of(idle, idle, used, new SessionId(new Position(999, 0))), 60_000))
                .isEqualTo(1);
        assertApplied(rig.by(ADMIN, Rig.request(own, 1, 0, new AccessCommand.CloseSessions(List.of(own), 0))));

        assertRejected(Reason.SESSION_EXPIRED, rig.by(BEN, Envelope.keepAlive(idle)));
        assertApplied(rig.by(BEN, Envelope.keepAlive(used)));
        assertApplied(rig.by(ADMIN, Envelope.keepAlive(own)));
    }

    @Test
    void onlyAnAdminListsOrClosesSessionsOfOthers() {
        guarded(Level.THIRD);
        SessionId ofBen = rig.open(BEN);
        rig.after(Duration.ofHours(1));
        AccessCommand close = new AccessCommand.CloseSessions(List.of(ofBen), 0);

        assertRejected(Reason.ACCESS_DENIED, rig.by(GUEST, listing(SessionId.NONE, 10)));
        assertRejected(Reason.ACCESS_DENIED, rig.by(GUEST, Rig.request(rig.open(GUEST), 1, 0, close)));
        assertRejected(Reason.SESSION_EXPIRED, rig.by(GUEST, SessionCodec.closeIfIdle(ofBen)));
        assertApplied(rig.by(BEN, Envelope.keepAlive(ofBen)));
    }

    /** A leader of 0.2.0 orders them, and its replicas answer so. */
    @Test
    void atLevelTwoTheNewRequestsAreMalformed() {
        guarded(Level.SECOND);
        SessionId ofBen = rig.open(BEN);
        AccessCommand close = new AccessCommand.CloseSessions(List.of(ofBen), 0);

        assertThat(rig.by(ADMIN, Rig.request(rig.open(ADMIN), 1, 0, close)))
                .hasToString("MALFORMED: opcode 7 is no access command");
        assertRejected(Reason.ACCESS_DENIED, rig.by(BEN, Rig.request(ofBen, 1, 0, close)));
        assertThat(rig.by(BEN, listing(SessionId.NONE, 10))).hasToString("MALFORMED: opcode 67 is no access query");
        assertRejected(Reason.SESSION_EXPIRED, rig.by(N1, SessionCodec.closeIfIdle(ofBen)));
    }

    @Test
    void theLeaderExpiresIdleSessionsThatHoldMuchAndLeavesEachIdentityItsShare() {
        guarded(Level.THIRD);
        rig.by(ADMIN, Rig.request(rig.open(ADMIN), 1, 0, Rig.create("jobs")));
        SessionId small = rig.open(ADMIN);
        SessionId ofNode = holding(N1, 100_000);
        SessionId oldest = holding(ADMIN, 1_000_000);
        rig.after(Duration.ofMinutes(1));
        SessionId comesBack = holding(ADMIN, 1_000_000);
        rig.after(Duration.ofMinutes(2));
        holding(ADMIN, 200_000);

        List<SessionId> chosen = rig.host.idleSessions(500_000, 10).get();
        assertThat(chosen).containsExactly(oldest, comesBack);
        rig.by(ADMIN, Envelope.keepAlive(comesBack));
        chosen.forEach(session -> assertApplied(rig.by(N1, SessionCodec.closeIfIdle(session))));

        assertThat(list(SessionId.NONE, 10).sessions())
                .extracting(SessionInfo::id)
                .contains(small, ofNode, comesBack)
                .doesNotContain(oldest);
    }

    /** Returns a new session that remembers one item of this length. */
    private SessionId holding(Identity owner, int bytes) {
        SessionId session = rig.open(owner);
        assertApplied(rig.by(owner, Rig.request(session, 1, 0, new QueueCommand.Push(JOBS, List.of(new byte[bytes])))));
        assertApplied(rig.by(owner, Rig.request(session, 2, 1, new QueueCommand.Pop(JOBS, 1, false))));
        return session;
    }

    private void begin(Level level) {
        rig.deliver(Rig.founding(), Rig.raiseLevel(level));
    }

    private void guarded(Level level) {
        begin(level);
        SessionId session = rig.open(ADMIN);
        AccessCommand grant = new AccessCommand.Grant(new AccessGrant("admin", Rights.parse("admin"), "*"));
        assertApplied(rig.by(ADMIN, Rig.request(session, 1, 0, grant)));
        assertApplied(rig.by(ADMIN, Rig.request(session, 2, 0, new AccessCommand.Enable())));
        assertApplied(rig.by(ADMIN, Envelope.close(session)));
    }

    private void flood(Identity caller, int sessions) {
        for (int left = sessions; left > 0; left -= 10_000) {
            List<Envelope> opens = new ArrayList<>(
                    Collections.nCopies(Math.min(left, 10_000), Envelope.open().by(Optional.of(caller))));
            assertThat(rig.deliver(opens.toArray(Envelope[]::new))).allMatch(Outcome.Applied.class::isInstance);
        }
    }

    private static Envelope listing(SessionId after, int rows) {
        return Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.Sessions(after, rows)));
    }

    private SessionInfo.Page list(SessionId after, int rows) {
        return AccessCodec.decodeSessions(((Outcome.Applied) rig.by(ADMIN, listing(after, rows))).reply());
    }

    private long close(List<SessionId> sessions, long idleMillis) {
        AccessCommand close = new AccessCommand.CloseSessions(sessions, idleMillis);
        return QueueReplies.decodeNumber(
                ((Outcome.Applied) rig.by(ADMIN, Rig.request(rig.open(ADMIN), 1, 0, close))).reply());
    }
}
