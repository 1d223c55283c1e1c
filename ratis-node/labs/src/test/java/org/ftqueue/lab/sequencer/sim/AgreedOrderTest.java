package org.ftqueue.lab.sequencer.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.Action;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The onlooker sees what is wrong: one member of three says one wrong thing at a time. */
class AgreedOrderTest {
    private static final FrameId FIRST = new FrameId(7, 1);
    private static final FrameId SECOND = new FrameId(7, 2);

    private final SentFrames sent = new SentFrames();
    private final AgreedOrder order =
            new AgreedOrder(Conditions.undisturbed(SequencerSettings.of(3, 0), List.of(), List.of(), List.of()), sent);

    @BeforeEach
    void oneFrameIsOrdered() {
        sent.add(FIRST, new byte[] {1}, List.of());
        sent.add(SECOND, new byte[] {2}, List.of());
        assertThat(order.heard(1, order(1, 10, FIRST))).isTrue();
    }

    @Test
    void theSameAgainFromAnybodyIsRight() {
        assertThat(order.heard(0, order(1, 10, FIRST))).isFalse();
        order.delivered(2, 1, firstNumber(FIRST, 1, false));
        assertThat(order.heard(2, order(2, 10, SECOND))).isTrue();
        assertThat(order.size()).isEqualTo(2);
    }

    @Test
    void aNumberWithAnotherIssuerOrContentAfterAGapOrBackInTime() {
        caught("another's", () -> order.heard(0, order(2, 10, SECOND)));
        caught("number 1 is", () -> order.heard(1, order(1, 11, FIRST)));
        caught("issues 3 after 1", () -> order.heard(0, order(3, 10, SECOND)));
        caught("time goes back", () -> order.heard(2, order(2, 9, SECOND)));
    }

    @Test
    void aFrameTwiceThatNobodySentOrOutOfItsClientsOrder() {
        FrameId third = new FrameId(7, 3);
        sent.add(third, new byte[] {3}, List.of());

        caught("instead of frame 2", () -> order.heard(2, order(2, 10, FIRST)));
        caught("nobody sent", () -> order.heard(2, order(2, 10, new FrameId(8, 1))));
        caught("instead of frame 2", () -> order.heard(2, order(2, 10, third)));
    }

    @Test
    void aFrameThatEverybodyRefused() {
        order.refusedForGood(SECOND);
        caught("refused by all", () -> order.heard(2, order(2, 10, SECOND)));
        caught("refused by all", () -> order.refusedForGood(FIRST));
    }

    @Test
    void aDeliveryThatIsNotWhatWasOrdered() {
        caught("instead of 2", () -> order.delivered(0, 2, firstNumber(FIRST, 1, false)));
        caught("other frames", () -> order.delivered(0, 1, firstNumber(SECOND, 2, false)));
        caught("other bytes", () -> order.delivered(0, 1, firstNumber(FIRST, 2, false)));
        caught("who replies", () -> order.delivered(0, 1, firstNumber(FIRST, 1, true)));
    }

    @Test
    void anotherHash() {
        order.agree(0, 1, 5);
        caught("differs", () -> order.agree(1, 1, 6));
    }

    private static Packet.Order order(long number, long stampNanos, FrameId frame) {
        return new Packet.Order(number, stampNanos, List.of(frame));
    }

    private static Action.Deliver firstNumber(FrameId frame, int content, boolean mine) {
        Packet.Data data = new Packet.Data(frame, 0, 0, ReplyAddress.NONE, new byte[] {(byte) content});
        return new Action.Deliver(order(1, 10, FIRST), List.of(data), mine);
    }

    private static void caught(String rule, ThrowingCallable wrong) {
        assertThatExceptionOfType(Violation.class).isThrownBy(wrong).withMessageContaining(rule);
    }
}
