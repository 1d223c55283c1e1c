package org.ftqueue.lab.sequencer.sim;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checker of histories finds what is wrong with a small one: open, create, push "a", push "b", pop "a". */
class QueueHistoryTest {
    private static final SessionId SESSION = new SessionId(new Position(1, 0));
    private static final QueueRef QUEUE = QueueRef.of(Label.of(0));

    private final SentFrames sent = new SentFrames();
    private final AgreedOrder order =
            new AgreedOrder(Conditions.undisturbed(SequencerSettings.of(1, 0), List.of(), List.of(), List.of()), sent);
    private final Operation open = new Operation(Envelope.open(), 0);
    private final Operation create = command(1, new QueueCommand.Create(Label.of(0)), 10);
    private final Operation pushA = command(2, push("a"), 20);
    private final Operation pushB = command(3, push("b"), 30);
    private final Operation pop = command(4, new QueueCommand.Pop(QUEUE, 1, false), 40);

    @BeforeEach
    void ordered() {
        for (Operation operation : List.of(open, create, pushA, pushB, pop)) {
            order(operation);
        }
    }

    @Test
    void aRightHistory() {
        open.answer(applied(1, new byte[0]), 5);
        pushA.answer(applied(3, QueueReplies.number(1)), 50);
        pop.answer(applied(5, items("a")), 60);
        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void anotherItem() {
        pop.answer(applied(5, items("b")), 60);
        caught("was answered");
    }

    @Test
    void anAnswerOfAnotherPosition() {
        pop.answer(applied(4, items("a")), 60);
        caught("was answered");
    }

    @Test
    void aRequestThatIsAskedAgainHasItsFirstAnswer() {
        order(pushA);
        pushA.answer(applied(3, QueueReplies.number(1)), 70);
        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void aRequestThatIsExecutedTwice() {
        order(pushA);
        pushA.answer(applied(6, QueueReplies.number(2)), 70);
        caught("was answered");
    }

    @Test
    void requestsOfASessionOutOfOrder() {
        order(command(6, push("c"), 80));
        caught("of its session");
    }

    @Test
    void anAnswerBeforeAnEarlierPlaceWasInvoked() {
        pushA.answer(applied(3, QueueReplies.number(1)), 100);
        pop.answer(applied(5, items("a")), 60);
        Operation late = command(5, push("c"), 90);
        order(late);
        order(look(50));
        late.answer(applied(6, QueueReplies.number(2)), 95);
        assertThatCode(this::check).doesNotThrowAnyException();
        Operation early = look(65);
        order(early);
        early.answer(applied(8, QueueReplies.number(2)), 70);
        caught("before something");
    }

    private void order(Operation operation) {
        long number = order.size() + 1;
        FrameId frame = new FrameId(7, number);
        sent.add(frame, new byte[1], List.of(operation));
        order.heard(0, new Packet.Order(number, 0, List.of(frame)));
    }

    private static Operation command(long number, QueueCommand command, long invokedNanos) {
        RequestId id = new RequestId(SESSION, number);
        return new Operation(Envelope.command(Machine.QUEUE, id, 0, QueueOps.encode(command)), invokedNanos);
    }

    private static Operation look(long invokedNanos) {
        byte[] size = QueueOps.encode(new QueueCommand.Query.Size(QUEUE));
        return new Operation(Envelope.read(Machine.QUEUE, size), invokedNanos);
    }

    private static QueueCommand push(String item) {
        return new QueueCommand.Push(QUEUE, List.of(Item.of(item)));
    }

    private static byte[] items(String item) {
        return ItemReplies.items(List.of(Item.of(item)));
    }

    private static Outcome applied(long number, byte[] reply) {
        return new Outcome.Applied(new Position(number, 0), reply);
    }

    private void check() {
        QueueHistory.check(order, sent);
    }

    private void caught(String rule) {
        assertThatExceptionOfType(Violation.class).isThrownBy(this::check).withMessageContaining(rule);
    }
}
