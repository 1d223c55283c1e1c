package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.applied;
import static org.ftqueue.simulation.Script.push;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A session executes each request once, and rejects a client's mistakes by name. */
class SessionsTest {
    private static final int AT_ONCE = 10;

    private final Script script = new Script();
    private final SessionId session = script.openSession();

    @AfterEach
    void replicasAreEqual() {
        script.assertReplicasEqual();
    }

    @Test
    void numbersAreContiguousAndNeverReused() {
        Outcome.Applied first = applied(ask(1, "a"));
        assertRejected(ask(1, "b"), Reason.REQUEST_ID_REUSED);
        assertRejected(ask(3, "c"), Reason.OUT_OF_ORDER);
        applied(ask(2, "b"));
        applied(ask(3, "c"));

        assertThat(applied(ask(1, "a")).position()).isEqualTo(first.position());
        assertThat(script.pop(9)).containsExactly("a", "b", "c");
    }

    @Test
    void aClosedSessionIsNeverOpenedAgain() {
        applied(ask(1, "a"));
        applied(script.ask(Envelope.close(session)));

        assertRejected(ask(1, "a"), Reason.SESSION_EXPIRED);
        assertRejected(ask(2, "b"), Reason.SESSION_EXPIRED);
        SessionId invented = new SessionId(new Position(1_000_000_000, 0));
        assertRejected(script.ask(request(invented, 1, "b")), Reason.SESSION_EXPIRED);
        assertThat(script.size()).isOne();
    }

    /** A client that never acknowledges an answer cannot make the nodes remember without bound. */
    @Test
    void noMoreThanTheWindowIsRemembered() {
        for (int number = 1; number <= ClientOptions.MAX_OUTSTANDING; number++) {
            applied(ask(number, "item " + number));
        }

        assertRejected(ask(ClientOptions.MAX_OUTSTANDING + 1, "one too many"), Reason.WINDOW_FULL);
        applied(ask(1, "item 1"));
        assertThat(script.size()).isEqualTo(ClientOptions.MAX_OUTSTANDING);
    }

    @Test
    void aRepeatedRequestIsExecutedOnce() {
        assertOneExecution(repeat(100));
    }

    @Test
    void aRepeatedRequestIsExecutedOnceAcrossALeaderChangeAndARestartOfAll() {
        List<Outcome> answers = repeat(30);
        NodeId leader = script.awaitLeader();
        List<CompletableFuture<Outcome>> inFlight = sendAtOnce();
        script.awaitEntryInFlight();
        script.kill(leader);
        assertThat(inFlight).map(script::await).hasOnlyElementsOfType(Outcome.Unknown.class);

        answers.addAll(repeat(30));
        script.restart(leader);
        answers.addAll(repeat(30));
        script.cutPower();
        answers.addAll(repeat(30));

        assertOneExecution(answers);
    }

    private List<Outcome> repeat(int times) {
        script.awaitLeader();
        List<Outcome> answers = new ArrayList<>();
        while (answers.size() < times) {
            sendAtOnce().forEach(answer -> answers.add(script.await(answer)));
        }
        return answers;
    }

    private List<CompletableFuture<Outcome>> sendAtOnce() {
        return Stream.generate(() -> script.send(request(session, 1, "once")))
                .limit(AT_ONCE)
                .toList();
    }

    private void assertOneExecution(List<Outcome> answers) {
        Outcome.Applied first = applied(answers.get(0));
        for (Outcome answer : answers) {
            assertThat(applied(answer).position()).isEqualTo(first.position());
            assertThat(applied(answer).reply()).isEqualTo(first.reply());
        }
        assertThat(script.size()).isOne();
    }

    private Outcome ask(long number, String item) {
        return script.ask(request(session, number, item));
    }

    /** Returns a push that acknowledges no answer. */
    private static Envelope request(SessionId session, long number, String item) {
        return Envelope.command(Machine.QUEUE, new RequestId(session, number), 0, QueueOps.encode(push(item)));
    }

    private static void assertRejected(Outcome outcome, Reason reason) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> {
            assertThat(rejected.reason()).isEqualTo(reason);
            assertThat(rejected.position()).as("decided by the log").isPresent();
        });
    }
}
