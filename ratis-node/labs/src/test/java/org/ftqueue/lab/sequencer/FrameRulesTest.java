package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.lab.sequencer.OneMember.MILLI;
import static org.ftqueue.lab.sequencer.Packets.CLIENT_ADDRESS;
import static org.ftqueue.lab.sequencer.Packets.PAYLOAD;
import static org.ftqueue.lab.sequencer.Packets.data;
import static org.ftqueue.lab.sequencer.Packets.delivery;
import static org.ftqueue.lab.sequencer.Packets.id;
import static org.ftqueue.lab.sequencer.Packets.order;
import static org.ftqueue.lab.sequencer.SequencerTimers.SHIPPED;

import java.util.List;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.Action.Refusal;
import org.junit.jupiter.api.Test;

/** Rule 1 of {@code docs/labs/sequencer.md}: what becomes of a frame, a sentence each. */
class FrameRulesTest {

    @Test
    void rule1AFrameThatWasDeliveredIsNotOrderedAgain() {
        OneMember one = OneMember.of(1, 0);
        one.client(data("a/1"));
        assertThat(one.client(data("a/1"))).containsExactly(new Action.RepeatReply(id("a/1"), CLIENT_ADDRESS, false));
        assertThat(one.figures().nextOrdered()).isEqualTo(2);
    }

    @Test
    void rule1NorWhileItIsStillRemembered() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1"));
        assertThat(one.client(data("a/1"))).containsExactly(new Action.RepeatReply(id("a/1"), CLIENT_ADDRESS, false));
        assertThat(one.member(2, data("a/1"))).as("a member wants no reply").isEmpty();
    }

    @Test
    void rule1AWaitingFrameThatComesAgainIsKeptOnce() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/1"));
        assertThat(zero.client(data("a/1", 0, 1))).isEmpty();
        assertThat(zero.figures().waiting()).isEqualTo(1);
    }

    @Test
    void rule1TheAddressThatTheClientItselfWasSeenAtWins() {
        Packet.Data forwarded = new Packet.Data(id("a/1"), 0, 0, new ReplyAddress(0, 1, 1), PAYLOAD);
        OneMember zero = OneMember.of(3, 0);
        zero.member(2, forwarded);
        zero.client(data("a/1"));
        zero.member(2, forwarded);
        assertThat(zero.member(1, order(1, "a/1"))).containsExactly(delivery(order(1, "a/1"), false, "a/1"));
    }

    @Test
    void rule1WhenThereIsNoRoomAFrameIsRefused() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        assertThat(zero.client(data("b/1"))).containsExactly(refuse("b/1", 0, Refusal.BUSY));
        assertThat(zero.submit(data("b/1"), true)).containsExactly(refuse("b/1", 0, Refusal.BUSY));
        assertThat(zero.figures().refused()).isEqualTo(2);
    }

    @Test
    void rule1ARefusedAttemptStaysRefusedAndALaterOneIsKept() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/1", 0, 3));
        zero.member(1, order(1, "a/1"));
        assertThat(zero.client(data("b/1", 0, 2))).containsExactly(refuse("b/1", 2, Refusal.BUSY));
        assertThat(zero.client(data("b/1", 0, 3))).containsExactly(refuse("b/1", 3, Refusal.BUSY));
        assertThat(zero.client(data("b/1", 0, 4))).isEmpty();
        assertThat(zero.figures().waiting()).isEqualTo(1);
    }

    @Test
    void rule1ARefusedAttemptDoesNotStandInForALaterOneThatIsMissing() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        zero.member(1, order(1, "b/1"));
        assertThat(zero.client(data("b/1"))).isEmpty();
        Packet.Data other = new Packet.Data(id("b/1"), 0, 1, CLIENT_ADDRESS, new byte[0]);
        assertThat(zero.client(other)).containsExactly(new Action.Deliver(order(1, "b/1"), List.of(other), false));
    }

    @Test
    void rule1ARefusedAttemptStaysRefusedWhenALaterOneWasKeptAndMadeRoom() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/2"));
        zero.member(1, order(1, "a/1"));
        zero.client(data("b/2", 0, 1));
        zero.client(data("c/1"));
        zero.client(data("d/1"));
        zero.member(2, order(2, "c/1"));
        assertThat(zero.client(data("b/2"))).containsExactly(refuse("b/2", 0, Refusal.BUSY));
    }

    @Test
    void rule1ARefusalThatCannotBeRememberedIsNotTold() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        assertThat(zero.client(data("c/1"))).isEmpty();
        zero.skip(60_000 * MILLI);
        assertThat(zero.client(data("c/1"))).containsExactly(refuse("c/1", 0, Refusal.BUSY));
        assertThat(zero.figures().waiting()).isEqualTo(1);
    }

    @Test
    void rule1WhatAnotherMemberHasKeptFindsRoomBesideWhatClientsSend() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        zero.member(2, data("b/1"));
        assertThat(zero.figures().waiting()).isEqualTo(2);
        assertThat(zero.member(2, data("c/1")))
                .as("bounded as well, and nobody is told")
                .isEmpty();
        assertThat(zero.figures().waiting()).isEqualTo(2);
    }

    @Test
    void rule1AFrameThatNobodyCanOrderYetMakesRoomForOneThatCanBe() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/2"));
        assertThat(zero.client(data("a/3"))).containsExactly(refuse("a/3", 0, Refusal.BUSY));
        assertThat(zero.client(data("b/1"))).isEmpty();
        assertThat(zero.member(1, order(1, "b/1"))).containsExactly(delivery(order(1, "b/1"), false, "b/1"));
        assertThat(zero.figures().waiting()).isZero();
    }

    @Test
    void rule1ItCountsBytesAsWell() {
        OneMember zero = new OneMember(new SequencerSettings(3, 0, 80, 1 << 20, 4096, 100, 5, 1_000, SHIPPED));
        zero.client(data("a/1"));
        assertThat(zero.client(data("b/1"))).containsExactly(refuse("b/1", 0, Refusal.BUSY));
    }

    @Test
    void rule1AMissingFrameAlwaysFindsRoom() {
        OneMember zero = OneMember.small(3, 0, 1);
        zero.client(data("a/1"));
        zero.member(1, order(1, "b/1"));
        assertThat(zero.client(data("b/1"))).containsExactly(delivery(order(1, "b/1"), false, "b/1"));
    }

    @Test
    void rule1AClientThatWasForgottenIsToldWhenThisMemberHasTheTurn() {
        OneMember zero = OneMember.forgetful(1, 0, 1);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        assertThat(zero.client(data("a/2", 1, 0))).containsExactly(refuse("a/2", 0, Refusal.UNKNOWN_CLIENT));
    }

    @Test
    void rule1AMemberThatIsMerelyBehindKeepsTheFrame() {
        OneMember zero = OneMember.of(3, 0);
        assertThat(zero.client(data("a/2", 1, 0)))
                .as("1 and 2 may have been given to a/1")
                .isEmpty();
        zero.client(data("b/1"));
        zero.client(data("c/1"));
        zero.member(1, order(1, "b/1"));
        assertThat(zero.client(data("a/2", 1, 1))).as("2 may have been").isEmpty();
        zero.member(2, order(2, "c/1"));
        assertThat(zero.client(data("a/2", 1, 2)))
                .as("now all is known that was given when it came")
                .containsExactly(refuse("a/2", 2, Refusal.UNKNOWN_CLIENT));
        assertThat(zero.figures().waiting()).isZero();
    }

    @Test
    void rule1WhatCountsIsWhenTheAcknowledgementCameNotTheFrame() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/2"));
        for (String name : List.of("b/1", "c/1", "d/1")) {
            zero.client(data(name));
        }
        zero.member(1, order(1, "b/1"));
        zero.member(2, order(2, "c/1"));
        assertThat(zero.figures().nextOrdered()).as("and 3 is d/1, given here").isEqualTo(4);
        assertThat(zero.client(data("a/2", 1, 1))).as("4 may be a/1").isEmpty();
        zero.client(data("a/1"));
        zero.member(1, order(4, "a/1"));
        assertThat(zero.client(data("a/2", 1, 2))).isEmpty();
    }

    @Test
    void rule1AClientThatALateCopyBroughtBackIsForgottenAllTheSame() {
        OneMember zero = OneMember.forgetful(1, 0, 1);
        for (String name : List.of("a/1", "a/2", "b/1", "a/1")) {
            zero.client(data(name));
        }
        assertThat(zero.client(data("a/3", 2, 0))).containsExactly(refuse("a/3", 0, Refusal.UNKNOWN_CLIENT));
    }

    @Test
    void rule1FramesOfAForgottenClientAreBlockedUntilItBeginsAnew() {
        OneMember zero = OneMember.forgetful(2, 0, 1);
        for (String name : List.of("b/1", "c/1", "a/1", "a/2")) {
            zero.client(data(name));
        }
        zero.member(1, order(1, "a/1"));
        zero.member(1, order(3, "c/1"));
        assertThat(zero.figures().nextOrdered()).as("a was forgotten for c").isEqualTo(4);
        assertThat(zero.figures().waiting()).isEqualTo(1);
        assertThat(zero.client(data("a/1"))).contains(new Action.Multicast(order(4, "a/1")));
    }

    @Test
    void rule1ClientsAreForgottenBetweenTwoNumbersOnly() {
        OneMember zero = OneMember.forgetful(2, 0, 2);
        for (String name : List.of("a/1", "b/1", "c/1", "d/1")) {
            zero.client(data(name));
        }
        assertThat(zero.member(1, order(1, "a/1", "b/1"))).contains(new Action.Multicast(order(2, "c/1", "d/1")));
        zero.client(data("e/1"));
        zero.client(data("a/2"));

        assertThat(zero.member(1, order(3, "e/1", "a/2")))
                .as("e is the fifth client of four, but the eldest is kept until the number ends")
                .contains(delivery(order(3, "e/1", "a/2"), false, "e/1", "a/2"));

        assertThat(zero.client(data("b/2", 1, 0)))
                .as("by then b is the eldest")
                .containsExactly(refuse("b/2", 0, Refusal.UNKNOWN_CLIENT));
        assertThat(zero.client(data("a/3", 2, 0))).contains(new Action.Multicast(order(4, "a/3")));
    }

    @Test
    void rule1AClientMayBe256FramesAheadOfWhatItHasHeardTheFateOf() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/256"));
        zero.client(data("b/300", 44, 0));
        assertThat(zero.figures().waiting()).isEqualTo(2);
        zero.client(data("a/257"));
        assertThat(zero.figures().waiting()).isEqualTo(2);
    }

    private static Action.Refuse refuse(String name, int attempt, Refusal why) {
        return new Action.Refuse(id(name), attempt, CLIENT_ADDRESS, why);
    }
}
