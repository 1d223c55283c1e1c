package org.ftqueue.internal.udp;

import org.ftqueue.api.Outcome;
import org.ftqueue.internal.wire.datagram.Packet;

/** What a {@link FrameSender} or {@link LocalReads} wants done, in this order. */
public sealed interface SenderAction {

    /** Send it to every member. */
    record SendToAll(Packet.Data frame) implements SenderAction {}

    /** Send it to one member. */
    record SendTo(int member, Packet.LocalRead read) implements SenderAction {}

    /** That is what became of the request with this correlation. */
    record Answer(long correlation, Outcome outcome) implements SenderAction {}
}
