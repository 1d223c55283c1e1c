package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.lab.sequencer.OneMember.MILLI;
import static org.ftqueue.lab.sequencer.Packets.CLIENT_ADDRESS;
import static org.ftqueue.lab.sequencer.Packets.data;
import static org.ftqueue.lab.sequencer.Packets.delivery;
import static org.ftqueue.lab.sequencer.Packets.id;
import static org.ftqueue.lab.sequencer.Packets.ids;
import static org.ftqueue.lab.sequencer.Packets.order;
import static org.ftqueue.lab.sequencer.SequencerTimers.SHIPPED;

import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.junit.jupiter.api.Test;

/** Rules 2, 3, 4, 9 and 10 of {@code docs/labs/sequencer.md}, a sentence each. */
class OrderingRulesTest {

    @Test
    void rule2TheMemberWhoseTurnItIsGivesTheNumberAtOnce() {
        OneMember one = OneMember.of(3, 1);
        assertThat(one.client(data("a/1")))
                .containsExactly(new Action.Multicast(order(1, "a/1")), delivery(order(1, "a/1"), true, "a/1"));
    }

    @Test
    void rule2NobodyElseGivesIt() {
        assertThat(OneMember.of(3, 0).client(data("a/1"))).isEmpty();
        assertThat(OneMember.of(3, 2).client(data("a/1"))).isEmpty();
    }

    @Test
    void rule2WithNothingToOrderTheTurnIsKept() {
        OneMember one = OneMember.of(3, 1);
        one.pass(1_000 * MILLI);
        assertThat(one.figures().turn()).isEqualTo(1);
        assertThat(one.client(data("a/1")))
                .first()
                .isEqualTo(new Action.Multicast(new Packet.Order(1, 1_000 * MILLI, ids("a/1"))));
    }

    @Test
    void rule2NoNumberIsGivenBeforeEverythingEarlierIsHeld() {
        OneMember two = OneMember.of(3, 2);
        two.client(data("b/1"));
        assertThat(two.member(1, order(1, "a/1"))).isEmpty();
        assertThat(two.member(1, data("a/1")))
                .containsExactly(
                        delivery(order(1, "a/1"), false, "a/1"),
                        new Action.Multicast(order(2, "b/1")),
                        delivery(order(2, "b/1"), true, "b/1"));
    }

    @Test
    void rule2OfOneClientOnlyTheNextFramesAreTaken() {
        OneMember two = OneMember.of(3, 2);
        two.client(data("a/3"));
        two.client(data("a/2"));
        two.client(data("b/2"));
        two.client(data("b/1"));
        two.client(data("c/1"));
        assertThat(two.member(1, order(1, "c/1"))).contains(new Action.Multicast(order(2, "b/1", "b/2")));
    }

    @Test
    void rule2WhatHasBeenReadyForLongestGoesFirstUpToTheMostFrames() {
        OneMember two = new OneMember(strict(3, 2));
        two.client(data("b/1"));
        two.client(data("a/1"));
        two.client(data("c/1"));
        assertThat(two.member(1, order(1, "c/1"))).contains(new Action.Multicast(order(2, "b/1")));
    }

    @Test
    void rule2UpToTheMostBytesAndAtLeastOneFrame() {
        OneMember two = new OneMember(new SequencerSettings(3, 2, 80, 7, 4096, 100, 1 << 20, 1_000, SHIPPED));
        two.client(data("a/1"));
        two.client(data("b/1"));
        two.client(data("c/1"));
        two.client(data("d/1"));
        assertThat(two.member(1, order(1, "d/1"))).contains(new Action.Multicast(order(2, "a/1", "b/1")));
        OneMember tiny = new OneMember(new SequencerSettings(3, 1, 80, 2, 4096, 100, 1 << 20, 1_000, SHIPPED));
        assertThat(tiny.client(data("a/1"))).contains(new Action.Multicast(order(1, "a/1")));
    }

    @Test
    void rule2TheIssuerDoesNotRunFurtherAheadThanTheHistory() {
        OneMember three = new OneMember(new SequencerSettings(4, 3, 80, 1 << 20, 1, 100, 1 << 20, 1_000, SHIPPED));
        three.client(data("a/1"));
        three.client(data("b/1"));
        three.client(data("c/1"));
        three.member(1, order(1, "a/1"));
        assertThat(three.member(2, order(2, "b/1"))).containsExactly(delivery(order(2, "b/1"), false, "b/1"));
        assertThat(three.member(0, 3, new Packet.Status(3, 3, 0))).isEmpty();
        assertThat(three.member(1, 3, new Packet.Status(3, 3, 0))).contains(new Action.Multicast(order(3, "c/1")));
    }

    @Test
    void rule2TheStampIsThatOfTheNumberBeforeAndTheTimeSince() {
        OneMember two = OneMember.of(2, 0);
        two.client(data("a/1"));
        two.client(data("b/1"));
        two.skip(5 * MILLI);
        Packet.Order first = new Packet.Order(1, 70 * MILLI, ids("a/1"));
        assertThat(two.member(1, first)).contains(new Action.Multicast(new Packet.Order(2, 70 * MILLI, ids("b/1"))));
        two.skip(3 * MILLI);
        two.client(data("c/1"));
        assertThat(two.member(1, new Packet.Order(3, 71 * MILLI, ids("c/1")))).hasSize(1);
        two.skip(2 * MILLI);
        assertThat(two.client(data("d/1"))).contains(new Action.Multicast(new Packet.Order(4, 73 * MILLI, ids("d/1"))));
    }

    @Test
    void rule3AnOrderIsLearntOnceAndInAnyOrder() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        assertThat(zero.member(2, order(2, "b/1"))).isEmpty();
        assertThat(zero.figures().nextOrdered()).isEqualTo(1);
        assertThat(zero.figures().highest()).isEqualTo(3);
        assertThat(zero.member(1, order(1, "a/1")))
                .containsExactly(delivery(order(1, "a/1"), false, "a/1"), delivery(order(2, "b/1"), false, "b/1"));
        assertThat(zero.member(1, order(1, "a/1"))).isEmpty();
    }

    @Test
    void rule3TheGiverOfANumberHasDeliveredIt() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/1"));
        zero.client(data("b/1"));
        zero.member(1, order(1, "a/1"));
        assertThat(zero.figures().stable()).isEqualTo(1);
        zero.member(2, order(2, "b/1"));
        assertThat(zero.figures().stable()).isEqualTo(2);
    }

    @Test
    void rule3ANumberThatIsGivenTwiceHaltsTheMember() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, order(1, "a/1"));
        assertThatThrownBy(() -> zero.member(1, order(1, "b/1")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("number 1 was given twice");
    }

    @Test
    void rule3AFrameWithTwoNumbersHaltsTheMember() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, order(1, "a/1"));
        assertThatThrownBy(() -> zero.member(2, order(2, "a/1")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("frame 1/1 was given number 1 and again");
    }

    @Test
    void rule3AnOrderAgainstTheOrderOfAClientHaltsTheMember() {
        OneMember zero = OneMember.of(3, 0);
        assertThatThrownBy(() -> zero.member(1, order(1, "a/2")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the next frame of its client is 1");
    }

    @Test
    void rule4ANumberIsDeliveredWhenAllItsFramesAreThere() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/1"));
        assertThat(zero.member(1, order(1, "a/1", "b/1"))).isEmpty();
        assertThat(zero.client(data("b/1"))).containsExactly(delivery(order(1, "a/1", "b/1"), false, "a/1", "b/1"));
    }

    @Test
    void rule9WhatIsNotEverywhereIsKeptAndTheRestIsForgotten() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1"));
        one.member(2, 2, new Packet.Status(2, 2, 0));
        assertThat(one.member(0, 1, Packets.nackOrders(1, 1, "a/1"))).hasSize(2);
        one.skip(MILLI);
        one.member(0, 2, new Packet.Status(2, 2, 0));
        assertThat(one.member(0, 1, Packets.nackOrders(1, 1, "a/1")))
                .as("everybody has it")
                .isEmpty();
        assertThat(one.figures().stable()).isEqualTo(2);
    }

    @Test
    void rule10OneMemberAloneOrdersAtOnce() {
        OneMember zero = new OneMember(strict(1, 0));
        assertThat(zero.client(data("a/2"))).isEmpty();
        assertThat(zero.client(data("a/1")))
                .containsExactly(delivery(order(1, "a/1"), true, "a/1"), delivery(order(2, "a/2"), true, "a/2"));
        assertThat(zero.pass(1_000 * MILLI)).as("nobody to talk to").isEmpty();
    }

    @Test
    void rule10NumbersThatThisMemberWouldHaveHadToGiveAreImplausible() {
        OneMember one = OneMember.of(3, 1);
        assertThat(one.member(0, order(2, "a/1"))).isEmpty();
        one.member(0, 2, new Packet.Status(1, 1, 0));
        one.member(0, new Packet.Status(1, 2, 0));
        one.member(0, new Packet.Probe(2));
        one.member(0, Packets.nackOrders(Long.MAX_VALUE - 2, 2));
        one.member(1, new Packet.Probe(1));
        one.member(3, new Packet.Probe(1));
        one.client(new Packet.Probe(1));
        one.client(data("a/257"));
        one.client(new Packet.Data(new FrameId(FrameId.GROUP, 1), 0, 0, CLIENT_ADDRESS, Packets.PAYLOAD));
        assertThat(one.figures().implausible()).isEqualTo(10);
        assertThat(one.figures().highest()).isEqualTo(1);
        assertThat(one.figures().waiting()).isZero();
    }

    @Test
    void rule11WhatEveryMemberHasFromTheStartNeedsNoMulticast() {
        Packet.Data founding = new Packet.Data(new FrameId(FrameId.GROUP, 1), 0, 0, ReplyAddress.NONE, Packets.PAYLOAD);
        assertThat(OneMember.of(3, 1).submit(founding, false))
                .hasSize(2)
                .doesNotContain(new Action.Multicast(founding));
        assertThat(OneMember.of(3, 2).submit(data("a/1"), true)).containsExactly(new Action.Multicast(data("a/1")));
        assertThat(id("a/1")).isEqualTo(data("a/1").id());
    }

    private static SequencerSettings strict(int members, int self) {
        return new SequencerSettings(members, self, 1, 1 << 20, 4096, 100, 1 << 20, 1_000, SHIPPED);
    }
}
