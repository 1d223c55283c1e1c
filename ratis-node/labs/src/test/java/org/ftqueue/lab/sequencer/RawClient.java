package org.ftqueue.lab.sequencer;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** A socket that speaks packets to members, the wrong ones included. */
final class RawClient implements AutoCloseable {
    private static final int LONGEST_MILLIS = Waits.MILLIS;
    private static final int GROUP = Header.groupOf("test");

    private final DatagramSocket socket;
    private final List<InetSocketAddress> members;
    private long epoch;

    RawClient(List<InetSocketAddress> members) throws IOException {
        this.members = members;
        this.socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        socket.setSoTimeout(LONGEST_MILLIS);
    }

    /** Learns the epoch. */
    Packet.Welcome greet() throws IOException {
        send(0, new Packet.ClientHello());
        Datagram answer = receive();
        epoch = answer.header().epoch();
        return (Packet.Welcome) answer.packet();
    }

    long epoch() {
        return epoch;
    }

    static Packet.Data data(long client, long sequence, byte[] payload) {
        return new Packet.Data(new FrameId(client, sequence), 0, 0, ReplyAddress.NONE, payload);
    }

    void send(int member, Packet packet) throws IOException {
        send(member, new Header(GROUP, epoch, Header.CLIENT, 0), packet);
    }

    void sendToAll(Packet packet) throws IOException {
        for (int member = 0; member < members.size(); member++) {
            send(member, packet);
        }
    }

    void send(int member, Header header, Packet packet) throws IOException {
        send(member, encode(header, packet));
    }

    static byte[] encode(Header header, Packet packet) {
        WireWriter out = new WireWriter();
        PacketCodec.encode(out, header, packet);
        return out.toByteArray();
    }

    void send(int member, byte[] bytes) throws IOException {
        socket.send(new DatagramPacket(bytes, bytes.length, members.get(member)));
    }

    Datagram receive() throws IOException {
        DatagramPacket packet =
                new DatagramPacket(new byte[PacketCodec.MAX_DATAGRAM_BYTES], PacketCodec.MAX_DATAGRAM_BYTES);
        socket.receive(packet);
        byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        return (Datagram) PacketCodec.decode(bytes, 0, bytes.length, GROUP);
    }

    /** The next packet of this kind; others are passed over. */
    <T extends Packet> T receive(Class<T> kind) throws IOException {
        while (true) {
            Packet packet = receive().packet();
            if (kind.isInstance(packet)) {
                return kind.cast(packet);
            }
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
