package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.lab.sequencer.OneMember.MILLI;
import static org.ftqueue.lab.sequencer.Packets.data;
import static org.ftqueue.lab.sequencer.Packets.delivery;
import static org.ftqueue.lab.sequencer.Packets.nack;
import static org.ftqueue.lab.sequencer.Packets.nackOrders;
import static org.ftqueue.lab.sequencer.Packets.order;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.datagram.Packet;
import org.junit.jupiter.api.Test;

/** Rules 5 to 8 of {@code docs/labs/sequencer.md}, a sentence each. */
class RepairRulesTest {
    private static final long FIRST_NACK = SequencerTimers.SHIPPED.firstNack();

    @Test
    void rule5WhatIsMissingIsAskedOfTheGiverOfTheNewestNumber() {
        OneMember zero = OneMember.of(4, 0);
        zero.member(3, order(3, "c/1"));
        assertThat(zero.passQuietly(FIRST_NACK - 1)).isEmpty();
        assertThat(zero.passQuietly(1)).containsExactly(new Action.Send(3, nackOrders(1, 2, "c/1")));
    }

    @Test
    void rule5ItIsAskedAgainAtIntervalsThatGrowAndOfOthersToo() {
        OneMember zero = OneMember.of(4, 0);
        zero.member(1, order(1, "a/1"));
        List<Integer> asked = new ArrayList<>();
        List<Long> waits = new ArrayList<>();
        for (int ask = 0; ask < 40; ask++) {
            long waited = 0;
            List<Action> actions = List.of();
            while (actions.isEmpty()) {
                waited += FIRST_NACK / 100;
                actions = zero.passQuietly(FIRST_NACK / 100);
            }
            waits.add(waited);
            actions.forEach(action -> asked.add(((Action.Send) action).member()));
        }
        assertThat(waits.get(0)).isEqualTo(FIRST_NACK);
        for (int ask = 1; ask < waits.size(); ask++) {
            long longest = (long) Math.min(100 * MILLI, FIRST_NACK * Math.pow(1.25, ask));
            assertThat(waits.get(ask)).isBetween(longest * 3 / 4, longest + FIRST_NACK / 100);
        }
        assertThat(asked).hasSize(40).contains(2, 3).doesNotContain(0);
        assertThat(asked.get(0)).isEqualTo(1);
        assertThat(asked.get(2)).isEqualTo(1);
        assertThat(zero.figures().nacksSent()).isEqualTo(40);
    }

    @Test
    void rule5ProgressSetsTheIntervalBack() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, order(1, "a/1", "b/1"));
        zero.passQuietly(20 * MILLI);
        zero.client(data("a/1"));
        assertThat(zero.passQuietly(FIRST_NACK)).containsExactly(new Action.Send(1, nack("b/1")));
    }

    @Test
    void rule5FramesOfAnOrderThatWasAskedForAreAskedForAtOnce() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(2, 2, new Packet.Nack(List.of(), List.of()));
        assertThat(zero.passQuietly(FIRST_NACK)).containsExactly(new Action.Send(1, nackOrders(1, 1)));
        assertThat(zero.member(2, order(1, "a/1"))).containsExactly(new Action.Send(2, nack("a/1")));
    }

    @Test
    void rule5ALateFrameIsNotAskedFor() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, order(1, "a/1"));
        zero.passQuietly(FIRST_NACK - 1);
        zero.client(data("a/1"));
        assertThat(zero.passQuietly(1_000 * MILLI)).isEmpty();
    }

    @Test
    void rule5SixtyFourFramesFitIntoOneRequest() {
        OneMember zero = OneMember.of(3, 0);
        String[] names = new String[80];
        for (int i = 0; i < names.length; i++) {
            names[i] = "a/" + (i + 1);
        }
        zero.member(1, order(1, names));
        assertThat(zero.passQuietly(FIRST_NACK))
                .hasSize(2)
                .allSatisfy(action -> assertThat(((Packet.Nack) ((Action.Send) action).packet())
                                .frames()
                                .size())
                        .isIn(64, 16));
    }

    @Test
    void rule6ARepairIsTheOriginalPacketAgain() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1", 0, 5));
        assertThat(one.member(0, nackOrders(1, 1, "a/1", "b/1")))
                .containsExactly(new Action.Send(0, order(1, "a/1")), new Action.Send(0, data("a/1", 0, 5)));
        assertThat(one.figures().repairsSent()).isEqualTo(2);
    }

    @Test
    void rule6NotTwiceToTheSameMemberWithinTheSpacing() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1"));
        assertThat(one.member(0, nackOrders(1, 1, "a/1"))).hasSize(2);
        one.skip(FIRST_NACK - 1);
        assertThat(one.member(0, nackOrders(1, 1, "a/1"))).isEmpty();
        assertThat(one.member(2, nackOrders(1, 1, "a/1"))).hasSize(2);
        one.skip(1);
        assertThat(one.member(0, nackOrders(1, 1, "a/1"))).hasSize(2);
    }

    @Test
    void rule6ANumberThatIsAskedForWasGiven() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, nackOrders(1, 2));
        assertThat(zero.figures().highest()).isEqualTo(3);
        assertThat(zero.passQuietly(FIRST_NACK)).containsExactly(new Action.Send(2, nackOrders(1, 2)));
    }

    @Test
    void rule7AFrameThatWaitsIsShownToTheMemberWhoseTurnItIs() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("a/1"));
        zero.client(data("b/2"));
        assertThat(zero.passQuietly(4 * MILLI - 1)).isEmpty();
        assertThat(zero.passQuietly(1))
                .as("b/2 cannot be ordered, so it is not shown")
                .containsExactly(new Action.Send(1, new Packet.Probe(1)), new Action.Send(1, data("a/1")));
        assertThat(zero.passQuietly(3 * MILLI)).isEmpty();
        assertThat(zero.passQuietly(2 * MILLI)).hasSize(2);
        assertThat(zero.figures().probesSent()).isEqualTo(2);
    }

    @Test
    void rule7ThereIsNothingToShowWhenNothingCanBeOrderedOrTheTurnMoves() {
        OneMember zero = OneMember.of(3, 0);
        zero.client(data("b/2"));
        assertThat(zero.passQuietly(1_000 * MILLI)).isEmpty();
        zero.client(data("a/1"));
        zero.client(data("c/1"));
        zero.passQuietly(3 * MILLI);
        zero.member(1, order(1, "c/1"));
        assertThat(zero.passQuietly(4 * MILLI - 1)).isEmpty();
        assertThat(zero.passQuietly(1))
                .as("2 may have the turn without knowing it")
                .containsExactly(
                        new Action.Send(2, new Packet.Probe(2)),
                        new Action.Send(2, order(1, "c/1")),
                        new Action.Send(2, data("a/1")));
    }

    @Test
    void rule7EightFramesGoWithAProbe() {
        OneMember zero = OneMember.of(3, 0);
        for (int i = 1; i <= 20; i++) {
            zero.client(data("a/" + i));
        }
        assertThat(zero.passQuietly(4 * MILLI)).hasSize(9);
    }

    @Test
    void rule7AMemberThatIsBehindIsSentTheOrders() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1"));
        assertThat(one.member(0, new Packet.Probe(1))).containsExactly(new Action.Send(0, order(1, "a/1")));
    }

    @Test
    void rule7AMemberThatIsProbedForALaterNumberIsBehindItself() {
        OneMember zero = OneMember.of(3, 0);
        zero.member(1, new Packet.Probe(3));
        assertThat(zero.figures().highest()).isEqualTo(3);
        assertThat(zero.figures().missing()).isEqualTo(2);
    }

    @Test
    void rule7AMemberThatIsProbedAsksTheProberForWhatItMisses() {
        OneMember zero = OneMember.of(4, 0);
        zero.member(3, order(3, "c/1"));
        assertThat(zero.member(2, new Packet.Probe(4))).containsExactly(new Action.Send(2, nackOrders(1, 2, "c/1")));
        assertThat(OneMember.of(4, 0).member(2, new Packet.Probe(4)))
                .as("the order before it follows the probe")
                .isEmpty();
    }

    @Test
    void rule7TheMemberWhoseTurnItIsOrdersWhatItIsShown() {
        OneMember one = OneMember.of(3, 1);
        assertThat(one.member(0, new Packet.Probe(1))).isEmpty();
        assertThat(one.member(0, data("a/1")))
                .containsExactly(new Action.Multicast(order(1, "a/1")), delivery(order(1, "a/1"), true, "a/1"));
    }

    @Test
    void rule8AMemberSaysWhereItStandsWhileNothingHappensAndForEver() {
        OneMember one = OneMember.of(3, 1);
        one.client(data("a/1"));
        one.client(data("b/2"));
        Action status = new Action.Multicast(new Packet.Status(2, 2, 1));
        assertThat(one.pass(10 * MILLI - 1)).isEmpty();
        assertThat(one.pass(1)).containsExactly(status);
        assertThat(one.pass(12_500_000)).containsExactly(status);
        assertThat(one.pass(15_625_000)).containsExactly(status);
        one.pass(1_000 * MILLI);
        assertThat(one.pass(10_000 * MILLI)).as("five a second").hasSize(50).containsOnly(status);
        assertThat(one.nextWakeNanos()).isPositive();
    }

    @Test
    void rule8ProgressIsSaidByTheOrderItself() {
        OneMember one = OneMember.of(3, 1);
        one.pass(1_000 * MILLI);
        one.client(data("a/1"));
        assertThat(one.pass(10 * MILLI - 1)).isEmpty();
        assertThat(one.pass(1)).hasSize(1);
    }

    @Test
    void rule8ALostTailIsFoundByWhereOthersStand() {
        OneMember zero = OneMember.of(3, 0);
        Packet.Status status = new Packet.Status(2, 2, 0);
        assertThat(zero.member(1, 2, status))
                .as("it has waited itself")
                .containsExactly(new Action.Send(1, nackOrders(1, 1)));
        assertThat(zero.member(1, 2, status)).as("no news").isEmpty();
        assertThat(zero.nextWakeNanos()).isEqualTo(FIRST_NACK);
    }
}
