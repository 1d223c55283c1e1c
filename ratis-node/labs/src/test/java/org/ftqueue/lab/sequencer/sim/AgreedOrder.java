package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.Action;
import org.ftqueue.lab.sequencer.MemberChange;

/**
 * The one order of the group, as an onlooker sees it who hears every packet at once. Numbers have one issuer and one
 * content and leave no gap; frames have one number, were sent by a client, and stand in their client's sequence.
 */
final class AgreedOrder {
    private final Conditions conditions;
    private final SentFrames sent;
    private final Memberships memberships;
    private final List<Packet.Order> orders = new ArrayList<>();
    private final List<Long> chains = new ArrayList<>();
    private final Map<FrameId, Long> numbers = new HashMap<>();
    private final Set<FrameId> refusedForGood = new HashSet<>();
    private final Set<Long> forgottenClients = new HashSet<>();

    /** The sequence that each client is to have next, least recently ordered first. */
    private final LinkedHashMap<Long, Long> next = new LinkedHashMap<>();

    AgreedOrder(Conditions conditions, SentFrames sent) {
        this.conditions = conditions;
        this.sent = sent;
        this.memberships = new Memberships(conditions.members());
    }

    Memberships memberships() {
        return memberships;
    }

    /** The highest number issued. */
    int size() {
        return orders.size();
    }

    Packet.Order at(long number) {
        return orders.get((int) number - 1);
    }

    /** The number of a frame; null if it has none. */
    Long numberOf(FrameId frame) {
        return numbers.get(frame);
    }

    boolean wasForgotten(long client) {
        return forgottenClients.contains(client);
    }

    /** A member sends or delivers an ORDER. Whether nobody has done so before: then it is issued now. */
    boolean heard(int member, Packet.Order order) {
        long number = order.number();
        if (number <= size()) {
            Violation.unless(
                    order.equals(at(number)),
                    "number %d is %s, and member %d says %s",
                    number,
                    at(number),
                    member,
                    order);
            return false;
        }
        Violation.unless(number == size() + 1, "member %d issues %d after %d", member, number, size());
        Violation.unless(memberships.issuer(number) == member, "member %d issues number %d, another's", member, number);
        Violation.unless(
                size() == 0 || order.stampNanos() >= at(size()).stampNanos(), "time goes back at number %d", number);
        Violation.unless(!order.frames().isEmpty() || memberships.changeAfter(number), "number %d is nothing", number);
        Violation.unless(order.frames().size() <= conditions.maxOrderFrames(), "number %d has too many frames", number);
        long bytes = 0;
        for (FrameId frame : order.frames()) {
            place(frame, number);
            bytes += sent.payload(frame).length;
        }
        Violation.unless(
                bytes <= conditions.maxOrderBytes() || order.frames().size() == 1, "number %d is too long", number);
        forgetClients();
        orders.add(order);
        for (FrameId frame : order.frames()) {
            MemberChange change = MemberChange.decode(sent.payload(frame));
            if (change != null) {
                memberships.ordered(number, change);
            }
        }
        return true;
    }

    private void place(FrameId frame, long number) {
        Violation.unless(sent.knows(frame), "number %d has %s, which nobody sent", number, frame);
        Violation.unless(!refusedForGood.contains(frame), "%s was refused by all, and is ordered as %d", frame, number);
        long expected = next.getOrDefault(frame.client(), 1L);
        Violation.unless(frame.sequence() == expected, "number %d has %s instead of frame %d", number, frame, expected);
        numbers.put(frame, number);
        next.remove(frame.client());
        next.put(frame.client(), expected + 1);
    }

    /** Between two numbers, never inside one. */
    private void forgetClients() {
        while (next.size() > conditions.maxClients()) {
            long forgotten = next.keySet().iterator().next();
            next.remove(forgotten);
            forgottenClients.add(forgotten);
        }
    }

    /** Member {@code member} delivers as its next number {@code number}. */
    void delivered(int member, long number, Action.Deliver delivery) {
        Packet.Order order = delivery.order();
        Violation.unless(order.number() == number, "member %d delivers %s instead of %d", member, order, number);
        Violation.unless(
                delivery.frames().stream().map(Packet.Data::id).toList().equals(order.frames()),
                "member %d delivers other frames than %s",
                member,
                order);
        for (Packet.Data frame : delivery.frames()) {
            Violation.unless(
                    Arrays.equals(frame.payload(), sent.payload(frame.id())),
                    "member %d delivers %s with other bytes than its client sent",
                    member,
                    frame.id());
        }
        Violation.unless(
                delivery.mine() == (memberships.issuer(number) == member),
                "member %d is wrong about who replies to number %d",
                member,
                number);
    }

    /** A member's hash of everything up to {@code number}; all members have the same there. */
    void agree(int member, long number, long chain) {
        if (number > chains.size()) {
            chains.add(chain);
        }
        Violation.unless(chains.get((int) number - 1) == chain, "member %d differs from number %d on", member, number);
    }

    /** Every member refused every attempt of it: the client was told that it does not happen. */
    void refusedForGood(FrameId frame) {
        Violation.unless(numberOf(frame) == null, "%s was refused by all, and was ordered before", frame);
        refusedForGood.add(frame);
    }
}
