package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.FrameParts;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.lab.sequencer.net.Datagrams;

/** Packets on their way out: each becomes bytes once, however many get it. Member's thread only. */
final class PacketSender {
    private final Datagrams socket;
    private final GroupSettings group;
    private final MemberList members;
    private final Traffic traffic;
    private final WireWriter out = new WireWriter(PacketCodec.MAX_DATAGRAM_BYTES);
    private final FrameParts frameParts = new FrameParts();
    private Header header;

    PacketSender(Datagrams socket, GroupSettings group, MemberList members, Traffic traffic) {
        this.socket = socket;
        this.group = group;
        this.members = members;
        this.traffic = traffic;
        this.header = new Header(Header.groupOf(group.name()), 0, group.self(), 0);
    }

    /** What stands in front of every packet from now on. */
    void stand(long epoch, long nextDelivered) {
        if (header.nextDelivered() != nextDelivered || header.epoch() != epoch) {
            header = new Header(header.group(), epoch, header.sender(), nextDelivered);
        }
    }

    /** How many bytes each member may have on their way, if another one is to have room for those of all. */
    long shareOfBuffer() {
        return socket.receiveBufferBytes() / members.size();
    }

    /** Something is there to be sent. Any thread. */
    void wake() {
        socket.execute(() -> {});
    }

    /** To every other member. */
    void toMembers(Packet packet) {
        if (group.multicast().isPresent()) {
            to(group.multicast().get(), packet);
            return;
        }
        for (Packet part : frameParts.cut(packet, group.datagramBytes())) {
            encode(part);
            for (int member = 0; member < members.size(); member++) {
                if (member != group.self()) {
                    send(members.address(member));
                }
            }
        }
    }

    void toMember(int member, Packet packet) {
        to(members.address(member), packet);
    }

    void to(InetSocketAddress address, Packet packet) {
        for (Packet part : frameParts.cut(packet, group.datagramBytes())) {
            encode(part);
            send(address);
        }
    }

    /** The packet with the present header, and in one piece. */
    byte[] datagram(Packet packet) {
        encode(packet);
        return out.toByteArray();
    }

    private void encode(Packet packet) {
        out.reset(PacketCodec.MAX_DATAGRAM_BYTES);
        PacketCodec.encode(out, header, packet);
    }

    private void send(InetSocketAddress address) {
        traffic.sent++;
        socket.send(out.array(), out.length(), address);
    }
}
