package org.ftqueue.lab.sequencer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.lab.sequencer.transfer.PartSender;
import org.ftqueue.lab.sequencer.transfer.StreamRecord;
import org.ftqueue.lab.sequencer.transfer.StreamRecord.Kind;

/**
 * A process that joins through this member: it gets the state, then everything that was ordered since, up to the number that
 * makes it a member. From there on the group repairs what it misses. Member's thread only.
 */
final class JoiningPeer {
    /** A process that was not heard for so long is given up, unless it is a member by then. */
    private static final long SILENT_NANOS = 5_000_000_000L;

    /** While so much waits for it, this member lets its turn wait. */
    private static final long MOST_BYTES = 64L << 20;

    private final int id;
    private final Packet.StateQuery first;
    private final StateSource state;
    private final PartSender parts;
    private final ArrayDeque<byte[]> records = new ArrayDeque<>();
    private byte[] start;
    private long recordBytes;
    private boolean stateEnded;
    private boolean hasState;
    private boolean isMember;
    private InetSocketAddress from;
    private long heardNanos;

    /** @param first what it asked first */
    JoiningPeer(int id, Packet.StateQuery first, Start start, StateSource state, int datagramBytes) {
        this.id = id;
        this.first = first;
        this.state = state;
        this.start = new StreamRecord(Kind.START, start.encode()).encode();
        this.parts =
                new PartSender(first.incarnation(), datagramBytes - PacketCodec.STATE_PART_OVERHEAD_BYTES, this::next);
    }

    /** The start, the state, and what came after it. */
    private byte[] next() {
        if (start != null) {
            byte[] once = start;
            start = null;
            return once;
        }
        if (stateEnded) {
            byte[] made = records.poll();
            recordBytes -= made == null ? 0 : made.length;
            return made;
        }
        try {
            byte[] piece = state.next();
            stateEnded = piece != null && piece.length == 0;
            return piece == null ? null : new StreamRecord(stateEnded ? Kind.STATE_ENDS : Kind.STATE, piece).encode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * It asks.
     *
     * @param nextDelivered 0 until it has the state
     * @throws UncheckedIOException if the state cannot be written down
     */
    List<Packet.StatePart> asked(Packet.StateQuery query, long nextDelivered, InetSocketAddress sender, long nowNanos) {
        from = sender;
        heardNanos = nowNanos;
        hasState |= nextDelivered > 0;
        return parts.asked(query);
    }

    /** What it has asked for and is there by now; throws as {@link #asked}. */
    List<Packet.StatePart> more() {
        return parts.send();
    }

    /** A datagram of the number that was delivered last. */
    void ordered(byte[] datagram) {
        if (!isMember) {
            byte[] made = new StreamRecord(Kind.DATAGRAM, datagram).encode();
            records.add(made);
            recordBytes += made.length;
        }
    }

    /** The number that was delivered last made it a member. */
    void becomesMember() {
        isMember = true;
    }

    boolean isMember() {
        return isMember;
    }

    /** Whether it has the state, and everything that came after it is on its way. */
    boolean isReady() {
        return hasState && parts.isUpToDate();
    }

    boolean isFarBehind() {
        return !isMember && recordBytes > MOST_BYTES;
    }

    boolean isSilent(long nowNanos) {
        return !isMember && nowNanos - heardNanos >= SILENT_NANOS;
    }

    int id() {
        return id;
    }

    /** What it asked first: who it is, and where it is reached. */
    Packet.StateQuery first() {
        return first;
    }

    /** Where its questions come from. */
    InetSocketAddress from() {
        return from;
    }

    void close() {
        state.close();
    }

    /** {@code member 3 at 127.0.0.1:7604}. */
    @Override
    public String toString() {
        return "member " + id + " at " + MemberList.text(ClientAddresses.unpack(first.address()));
    }
}
