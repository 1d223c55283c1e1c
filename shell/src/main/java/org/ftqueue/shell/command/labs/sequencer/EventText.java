package org.ftqueue.shell.command.labs.sequencer;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.MemberEvent;

/** Describes events in one line of bounded length, for the trace of a member and for the diagram. Immutable. */
final class EventText {
    private static final int MAX_LISTED = 4;

    private final Function<FrameId, String> names;

    /** @param names gives the name by which a line calls a frame */
    EventText(Function<FrameId, String> names) {
        this.names = names;
    }

    /** Returns what follows "member 1" in a sentence about the event. */
    String of(MemberEvent event) {
        if (event instanceof MemberEvent.Received received) {
            return "receives " + of(received.packet()) + " from "
                    + (received.from() == Header.CLIENT ? "a client" : "member " + received.from());
        } else if (event instanceof MemberEvent.Multicast multicast) {
            return "sends " + of(multicast.packet()) + " to all members";
        } else if (event instanceof MemberEvent.Sent sent) {
            boolean again = sent.packet() instanceof Packet.Order || sent.packet() instanceof Packet.Data;
            return (again ? "resends " : "sends ") + of(sent.packet()) + " to member " + sent.to();
        } else if (event instanceof MemberEvent.Turn turn) {
            return "has the turn for #" + turn.number();
        } else if (event instanceof MemberEvent.Gap gap) {
            return "finds a gap: " + (gap.hasOrder() ? "data of #" : "#") + gap.number() + " is missing";
        } else if (event instanceof MemberEvent.Delivered delivered) {
            return "delivers " + assignment(delivered.order());
        }
        return "replies to request " + names.apply(((MemberEvent.Replied) event).frame());
    }

    /** Returns the type of the packet and what it is about. */
    String of(Packet.Protocol packet) {
        if (packet instanceof Packet.Data data) {
            return "request " + names.apply(data.id());
        } else if (packet instanceof Packet.Order order) {
            return "ORDER " + assignment(order);
        } else if (packet instanceof Packet.Nack nack) {
            return "NACK for "
                    + listed(Stream.concat(
                                    nack.orders().stream().map(EventText::numbers),
                                    nack.frames().stream().map(frame -> "request " + names.apply(frame)))
                            .toList());
        }
        return packet instanceof Packet.Probe probe ? "PROBE for #" + probe.number() : "STATUS";
    }

    /** Returns a text such as {@code #7 = A}. */
    String assignment(Packet.Order order) {
        return "#" + order.number() + " = "
                + listed(order.frames().stream().map(names).toList());
    }

    private static String numbers(Packet.Range range) {
        return "#" + range.from() + (range.count() == 1 ? "" : " to #" + (range.from() + range.count() - 1));
    }

    private static String listed(List<String> parts) {
        if (parts.isEmpty()) {
            return "nothing";
        }
        return parts.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (parts.size() > MAX_LISTED ? " and " + (parts.size() - MAX_LISTED) + " more" : "");
    }
}
