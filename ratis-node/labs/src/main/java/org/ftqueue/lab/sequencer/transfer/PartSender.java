package org.ftqueue.lab.sequencer.transfer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.internal.wire.datagram.Packet;

/**
 * Cuts a stream into parts and sends those that the receiver asks for. The receiver sets the pace: this side keeps the parts
 * of one window, makes the next when they are wanted, and has no timer. A part that is wanted and does not exist yet is sent
 * as soon as it does, so a stream that grows slowly is followed without delay. Not safe for use by two threads.
 */
public final class PartSender {
    private static final byte[] NOTHING = {};

    private final long incarnation;
    private final int partBytes;
    private final Supplier<byte[]> source;

    /** From number {@link #first} on; the receiver may still miss them. */
    private final ArrayDeque<byte[]> parts = new ArrayDeque<>();

    private long first;

    /** The lowest bit stands for {@link #first}. */
    private long wanted;

    private byte[] piece = NOTHING;
    private int at;

    /**
     * @param incarnation of the process that the stream is for
     * @param partBytes   most bytes of a part
     * @param source      the next piece of the stream, of any length but 0; null while there is none
     */
    public PartSender(long incarnation, int partBytes, Supplier<byte[]> source) {
        this.incarnation = incarnation;
        this.partBytes = partBytes;
        this.source = source;
    }

    /** The receiver asks. */
    public List<Packet.StatePart> asked(Packet.StateQuery query) {
        long taken = query.next() - first;
        if (taken < 0 || taken > parts.size()) {
            // An old question, overtaken by a newer one; or one about another stream.
            return List.of();
        }
        for (long i = 0; i < taken; i++) {
            parts.remove();
        }
        first = query.next();
        wanted = (taken == Long.SIZE ? 0 : wanted >>> taken) | query.missing();
        return send();
    }

    /** What was asked for and has come into being since. */
    public List<Packet.StatePart> send() {
        List<Packet.StatePart> sent = new ArrayList<>(0);
        int number = 0;
        for (byte[] part : parts) {
            sendIfWanted(number++, part, sent);
        }
        while (number < Long.SIZE && wanted >>> number != 0 && hasPiece()) {
            byte[] part = nextPart();
            parts.add(part);
            sendIfWanted(number++, part, sent);
        }
        return sent;
    }

    private void sendIfWanted(int number, byte[] part, List<Packet.StatePart> sent) {
        if ((wanted >>> number & 1) != 0) {
            wanted &= ~(1L << number);
            sent.add(new Packet.StatePart(incarnation, first + number, part));
        }
    }

    /** As full as the source makes it. */
    private byte[] nextPart() {
        byte[] part = new byte[partBytes];
        int length = 0;
        while (length < partBytes && hasPiece()) {
            int count = Math.min(partBytes - length, piece.length - at);
            System.arraycopy(piece, at, part, length, count);
            at += count;
            length += count;
        }
        return length == partBytes ? part : Arrays.copyOf(part, length);
    }

    private boolean hasPiece() {
        if (at == piece.length) {
            byte[] next = source.get();
            piece = next == null ? NOTHING : next;
            at = 0;
        }
        return at < piece.length;
    }

    /** Whether everything that the source had has been sent at least once. */
    public boolean isUpToDate() {
        return !hasPiece();
    }
}
