package org.ftqueue.lab.sequencer.sim;

import java.util.List;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Decoded;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.ReplyList;

/** Everything goes through the bytes that would be on the network. */
final class Wire {
    private static final int GROUP = Header.groupOf("simulated");
    private static final long EPOCH = 7;

    private Wire() {}

    static byte[] encode(int sender, long nextDelivered, Packet packet) {
        WireWriter out = new WireWriter(128);
        PacketCodec.encode(out, new Header(GROUP, EPOCH, sender, nextDelivered), packet);
        return out.toByteArray();
    }

    static Datagram decode(byte[] bytes) {
        Decoded decoded = PacketCodec.decode(bytes, 0, bytes.length, GROUP);
        if (decoded instanceof Datagram datagram) {
            return datagram;
        }
        throw new Violation("a datagram that was sent is dropped: " + decoded);
    }

    /** Replies of the simulation have one part. */
    static List<Outcome> outcomes(Packet.Reply reply) {
        return ReplyList.decode(reply.bytes());
    }
}
