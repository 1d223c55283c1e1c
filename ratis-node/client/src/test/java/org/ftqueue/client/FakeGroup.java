package org.ftqueue.client;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;

/**
 * Speaks like the members of a sequencer group, on real sockets, and answers as a test says. What one of them holds all
 * of them hold, so a test decides what becomes of a frame by what the members say of it.
 */
public final class FakeGroup implements AutoCloseable {
    static final int DATAGRAM_BYTES = 600;
    private static final String NAME = "fake";

    /** The lowest 16 bits of an epoch only tell how often the members have changed. */
    private static final long ANOTHER_LIFE = 1 << 16;

    private final List<DatagramSocket> members = new ArrayList<>();
    private final List<Packet.Data> received = new CopyOnWriteArrayList<>();
    private final Script script;

    /** Guarded by this. */
    private final Map<FrameId, Packet> said = new HashMap<>();

    /** Guarded by this. */
    private long next = 1;

    private volatile Phase phase = Phase.RUNNING;
    private volatile long epoch = ANOTHER_LIFE;

    /** What becomes of a frame that comes for the first time. */
    public interface Script {
        Said of(long number, Packet.Data frame);
    }

    /** What the members say of a frame. */
    public enum Said {
        REPLIED,
        NOTHING,
        BUSY
    }

    public FakeGroup(int count, Script script) throws IOException {
        this.script = script;
        for (int id = 0; id < count; id++) {
            members.add(new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        }
        for (int id = 0; id < count; id++) {
            int member = id;
            DaemonThreads.start("fake-member-" + id, () -> serve(member));
        }
    }

    /** Of the first member alone: the others are to be learned from it. */
    public NodeAddress address() {
        return NodeAddress.parse("udp://" + addresses().get(0));
    }

    private List<String> addresses() {
        return members.stream()
                .map(member -> "127.0.0.1:" + member.getLocalPort())
                .toList();
    }

    /** Copies of frames, in the order in which they came, to whichever member. */
    public List<Packet.Data> received() {
        return received;
    }

    public void becomes(Phase newPhase) {
        phase = newPhase;
    }

    /** Another life, in which nothing is known of the one before. */
    public synchronized void restart() {
        epoch += ANOTHER_LIFE;
        said.clear();
        next = 1;
    }

    @Override
    public void close() {
        members.forEach(DatagramSocket::close);
    }

    private void serve(int member) {
        byte[] bytes = new byte[PacketCodec.MAX_DATAGRAM_BYTES];
        try {
            while (true) {
                DatagramPacket datagram = new DatagramPacket(bytes, bytes.length);
                members.get(member).receive(datagram);
                if (PacketCodec.decode(bytes, 0, datagram.getLength(), Header.groupOf(NAME))
                        instanceof Datagram decoded) {
                    handle(member, decoded, datagram.getSocketAddress());
                }
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void handle(int member, Datagram datagram, SocketAddress client) throws IOException {
        if (datagram.packet() instanceof Packet.ClientHello) {
            String hint = phase == Phase.RUNNING ? "" : "the group waits for member 2 of 0..2";
            say(member, new Packet.Welcome(NAME, phase, DATAGRAM_BYTES, addresses(), hint), client);
        } else if (datagram.packet() instanceof Packet.LocalRead read) {
            Outcome outcome = new Outcome.Applied(new Position(3, 0), read.query());
            say(member, new Packet.LocalAnswer(read.correlation(), 0, 1, ReplyList.encode(List.of(outcome))), client);
        } else if (datagram.packet() instanceof Packet.Data frame) {
            received.add(frame);
            if (datagram.header().epoch() == epoch) {
                frame(member, frame, client);
            }
        }
    }

    private void frame(int member, Packet.Data frame, SocketAddress client) throws IOException {
        Packet answer;
        synchronized (this) {
            answer = said.get(frame.id());
            if (answer == null) {
                Said what = script.of(next, frame);
                if (what == Said.BUSY) {
                    say(member, new Packet.Refusal(frame.id(), frame.attempt(), RefusalReason.BUSY, "busy"), client);
                    return;
                }
                answer = what == Said.REPLIED ? reply(frame) : new Packet.StatusQuery(0);
                said.put(frame.id(), answer);
            }
        }
        if (answer instanceof Packet.Reply reply && reply.number() % members.size() == member) {
            say(member, reply, client);
        }
    }

    private Packet.Reply reply(Packet.Data frame) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Envelope envelope : RequestList.decode(frame.payload())) {
            outcomes.add(new Outcome.Applied(new Position(next, outcomes.size()), envelope.command()));
        }
        return new Packet.Reply(frame.id(), next++, 0, 1, ReplyList.encode(outcomes));
    }

    private void say(int member, Packet packet, SocketAddress to) throws IOException {
        WireWriter out = new WireWriter();
        long itsEpoch = phase == Phase.RUNNING ? epoch : 0;
        PacketCodec.encode(out, new Header(Header.groupOf(NAME), itsEpoch, member, 1), packet);
        members.get(member).send(new DatagramPacket(out.array(), out.length(), to));
    }
}
