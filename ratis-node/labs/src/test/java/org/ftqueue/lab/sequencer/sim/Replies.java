package org.ftqueue.lab.sequencer.sim;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** A frame has one reply, however often it arrives, and only the member that numbered the frame sends it. */
final class Replies {
    private final AgreedOrder order;
    private final Map<Numbered, byte[]> first = new HashMap<>();

    /** A client that was forgotten can have the same frame ordered twice; its requests are executed once all the same. */
    private record Numbered(FrameId frame, long number) {}

    Replies(AgreedOrder order) {
        this.order = order;
    }

    void received(Packet.Reply reply, int from) {
        long number = reply.number();
        Violation.unless(
                order.memberships().issuer(number) == from, "member %d replies to number %d, another's", from, number);
        Violation.unless(
                number <= order.size() && order.at(number).frames().contains(reply.frame()),
                "member %d replies to %s as number %d, which it is not",
                from,
                reply.frame(),
                number);
        byte[] before = first.putIfAbsent(new Numbered(reply.frame(), number), reply.bytes());
        Violation.unless(
                before == null || Arrays.equals(before, reply.bytes()), "a second reply to %s differs", reply.frame());
    }
}
