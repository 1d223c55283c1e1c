package org.ftqueue.lab.sequencer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/**
 * Frames of this member itself that are on their way: it is a client of its group like any other, but for the network
 * between. Not safe for use by two threads.
 */
final class OwnWindow {
    private static final int WINDOW = 64;
    private static final int FEW = 2;
    private static final long RETRY_NANOS = 5_000_000L;

    private final Randomness randomness;
    private long maxBytes;

    /** In sequence. */
    private final ArrayDeque<Packet.Data> frames = new ArrayDeque<>();

    private long client;
    private long lastSequence;
    private long deliveredThrough;
    private long bytes;
    private boolean refused;
    private long retryNanos;

    /** @param maxBytes on their way, but for a single frame that is longer: more than receivers have room for gets lost */
    OwnWindow(Randomness randomness, long maxBytes) {
        this.randomness = randomness;
        this.maxBytes = maxBytes;
        beginAnew();
    }

    /** There is room for so much from now on. */
    void limit(long bytesOnTheWay) {
        maxBytes = bytesOnTheWay;
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    private void beginAnew() {
        do {
            client = randomness.bits64();
        } while (client == FrameId.GROUP);
        lastSequence = 0;
        deliveredThrough = 0;
    }

    boolean hasRoom() {
        return !refused && frames.size() < WINDOW && (bytes < maxBytes || frames.isEmpty());
    }

    /** So few frames are on their way that one more is sent though it is not full. */
    boolean isNearlyIdle() {
        return frames.size() < FEW;
    }

    Packet.Data add(byte[] payload) {
        lastSequence++;
        Packet.Data frame =
                new Packet.Data(new FrameId(client, lastSequence), deliveredThrough, 0, ReplyAddress.NONE, payload);
        frames.add(frame);
        bytes += payload.length;
        return frame;
    }

    boolean contains(FrameId frame) {
        return frame.client() == client;
    }

    void delivered(FrameId frame) {
        bytes -= frames.remove().payload().length;
        deliveredThrough = frame.sequence();
    }

    /** The frame was not kept; it is in {@link #due} after a while, and all that came behind it. */
    void refused(Action.Refusal why, long nowNanos) {
        if (why == Action.Refusal.UNKNOWN_CLIENT) {
            beginAnew();
            List<Packet.Data> again = new ArrayList<>(frames);
            frames.clear();
            bytes = 0;
            again.forEach(frame -> add(frame.payload()));
        }
        refused = true;
        retryNanos = nowNanos + RETRY_NANOS;
    }

    /** When {@link #due} has something; {@link Long#MAX_VALUE} for never. */
    long retryNanos() {
        return refused ? retryNanos : Long.MAX_VALUE;
    }

    /** Frames to be submitted again now; those that were kept are known already, and come to no harm. */
    List<Packet.Data> due(long nowNanos) {
        if (!refused || nowNanos - retryNanos < 0) {
            return List.of();
        }
        refused = false;
        List<Packet.Data> again = frames.stream()
                .map(frame -> new Packet.Data(
                        frame.id(),
                        frame.acknowledgedThrough(),
                        frame.attempt() + 1,
                        ReplyAddress.NONE,
                        frame.payload()))
                .toList();
        frames.clear();
        frames.addAll(again);
        return again;
    }
}
