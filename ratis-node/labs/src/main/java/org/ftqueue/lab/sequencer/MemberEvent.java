package org.ftqueue.lab.sequencer;

import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** One step of the ordering protocol at one member. STATUS packets, which never stop, are not events. */
public sealed interface MemberEvent {

    /** The member accepted a packet from another member, or from {@link org.ftqueue.internal.wire.datagram.Header#CLIENT}. */
    record Received(int from, Packet.Protocol packet) implements MemberEvent {}

    /** The member sends a packet to all other members. An ORDER sent this way assigns its number. */
    record Multicast(Packet.Protocol packet) implements MemberEvent {}

    /** The member sends a packet to one other member. An ORDER or DATA sent this way is a retransmission. */
    record Sent(int to, Packet.Protocol packet) implements MemberEvent {}

    /** The member has delivered all lower numbers, and it is its turn to assign this one. */
    record Turn(long number) implements MemberEvent {}

    /**
     * The member knows that this number was assigned, and cannot deliver it.
     *
     * @param hasOrder true if the data of a frame is missing, false if the ORDER is
     */
    record Gap(long number, boolean hasOrder) implements MemberEvent {}

    /** The member applies the frames of this number. */
    record Delivered(Packet.Order order) implements MemberEvent {}

    /** The member sends the first reply to a frame that it numbered. */
    record Replied(FrameId frame) implements MemberEvent {}
}
