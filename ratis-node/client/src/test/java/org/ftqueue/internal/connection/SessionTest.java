package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.api.Test;

/** Which numbers a client gives, and which it takes back. */
class SessionTest {
    private static final long NOW = 1_000;
    private static final long DEADLINE = 2_000;
    private static final long LATER = 3_000;
    private static final SessionId SESSION = new SessionId(new Position(5, 0));
    private static final SessionId OTHER = new SessionId(new Position(7, 0));
    private static final Outcome APPLIED = new Outcome.Applied(new Position(6, 0), new byte[0]);
    private static final Outcome BUSY = Outcome.rejected(Reason.BUSY, "busy");
    private static final Outcome EXPIRED = Outcome.rejected(new Position(9, 0), Reason.SESSION_EXPIRED, "closed");
    private static final Outcome NEVER_SENT = Outcome.rejected(Reason.NO_LEADER, "never sent");

    private final Session session = new Session(4);
    private long correlation;

    SessionTest() {
        session.opened(SESSION);
    }

    @Test
    void aNumberThatWasOnlyTurnedAwayIsFreeAgain() {
        Operation first = sent();
        first.refused(BUSY);

        session.expire(LATER, NEVER_SENT);

        assertThat(answer(first).outcome()).isEqualTo(BUSY);
        assertThat(answer(first).request()).isEmpty();
        assertThat(sent().request().number()).isEqualTo(1);
    }

    @Test
    void severalThatWereOnlyTurnedAwayAreTakenBackTogether() {
        sent().refused(BUSY);
        sent().refused(BUSY);

        session.expire(LATER, NEVER_SENT);

        assertThat(sent().request().number()).isEqualTo(1);
    }

    @Test
    void aNumberThatMayHaveBeenExecutedIsNeverGivenAgainNorAcknowledged() {
        Operation first = sent();
        first.lost();
        first.attempt(++correlation, NOW);
        first.refused(BUSY);

        session.expire(LATER, NEVER_SENT);

        assertThat(answer(first).outcome()).isInstanceOf(Outcome.Unknown.class);
        assertThat(answer(first).request()).contains(new RequestId(SESSION, 1));
        assertLeft();
    }

    @Test
    void aSessionIsLeftOnceNobodyWaitsForAnAnswerInIt() {
        Operation first = sent();
        first.lost();
        Operation second = sent(LATER);

        session.expire(DEADLINE, NEVER_SENT);
        session.add(new Operation(ignored -> frame(), LATER));
        assertThat(session.takeUnsent(bytes -> Optional.empty())).isEmpty();
        assertThat(session.outstanding()).containsExactly(first, second);
        session.answered(first, APPLIED);
        session.answered(second, APPLIED);

        assertThat(answer(second).outcome()).isEqualTo(APPLIED);
        assertLeft();
    }

    /** The first one still waits for its answer, though its caller does not. */
    @Test
    void aNumberThatWasAnsweredIsNotGivenAgain() {
        Operation first = sent();
        first.future().cancel(false);
        first.lost();
        session.answered(sent(), APPLIED);

        session.expire(LATER, NEVER_SENT);

        assertThat(sent().request().number()).isEqualTo(3);
    }

    @Test
    void whatAnExpiredSessionNeverExecutedGoesOnInANewOneInItsOrder() {
        Operation first = sent();
        Operation second = sent();

        session.answered(first, EXPIRED);
        assertThat(session.id()).as("the second is still in flight").isPresent();
        session.answered(second, EXPIRED);

        assertResent(first, second);
    }

    @Test
    void onlyWhatAnExpiredSessionMayHaveExecutedIsUnknownAndIsNotSentAgain() {
        Operation first = sent();
        Operation lost = sent();
        Operation third = sent();
        session.answered(first, EXPIRED);
        lost.lost();
        lost.attempt(++correlation, NOW);
        session.answered(lost, EXPIRED);
        session.answered(third, EXPIRED);

        assertThat(answer(lost).outcome()).isInstanceOf(Outcome.Unknown.class);
        assertResent(first, third);
    }

    private void assertResent(Operation... operations) {
        assertThat(session.id()).isEmpty();
        session.opened(OTHER);
        for (int i = 0; i < operations.length; i++) {
            assertThat(session.takeUnsent(bytes -> Optional.empty())).containsSame(operations[i]);
            assertThat(operations[i].request()).isEqualTo(new RequestId(OTHER, i + 1));
        }
        assertThat(session.hasUnsent()).isFalse();
    }

    @Test
    void anExpiredSessionSaysNothingOfAnEarlierAttempt() {
        Operation first = sent();
        first.lost();
        first.attempt(++correlation, NOW);

        session.answered(first, EXPIRED);

        assertThat(answer(first).outcome()).isInstanceOf(Outcome.Unknown.class);
    }

    /** Behind it stands a number that may have been executed only if this one was. */
    @Test
    void aNumberInFrontOfOneThatMayHaveBeenExecutedIsNotTakenBack() {
        Operation first = sent();
        first.refused(BUSY);
        sent().lost();

        session.expire(LATER, NEVER_SENT);

        assertThat(answer(first).outcome()).isInstanceOf(Outcome.Unknown.class);
        assertLeft();
    }

    @Test
    void whatWasNeverSentTellsWhy() {
        Operation waiting = new Operation(ignored -> frame(), DEADLINE);
        session.add(waiting);

        session.expire(LATER, NEVER_SENT);

        assertThat(answer(waiting).outcome()).isEqualTo(NEVER_SENT);
    }

    @Test
    void noMoreAreSentThanTheWindowHolds() {
        for (int i = 0; i < 4; i++) {
            sent();
        }
        session.add(new Operation(ignored -> frame(), DEADLINE));

        assertThat(session.takeUnsent(bytes -> Optional.empty())).isEmpty();
    }

    /** An operation that has its number and is on its way. */
    private Operation sent() {
        return sent(DEADLINE);
    }

    private Operation sent(long deadlineNanos) {
        session.add(new Operation(ignored -> frame(), deadlineNanos));
        Operation operation = session.takeUnsent(bytes -> Optional.empty()).orElseThrow();
        operation.attempt(++correlation, NOW);
        return operation;
    }

    /** What comes next opens another session, and begins with its first number. */
    private void assertLeft() {
        assertThat(session.id()).isEmpty();
        session.opened(OTHER);
        assertThat(sent(LATER + DEADLINE).request()).isEqualTo(new RequestId(OTHER, 1));
        assertThat(session.acknowledgedThrough()).isZero();
    }

    private static ClientFrame frame() {
        return new ClientFrame.Submit(1, Envelope.open());
    }

    private static Answer answer(Operation operation) {
        assertThat(operation.future()).isDone();
        return operation.future().join();
    }
}
