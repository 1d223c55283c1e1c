package org.ftqueue.lab.sequencer;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/**
 * The order without the queues: messages of this process to all members, and those of all members in the one order.
 * Bundles messages into frames, unless the group is strict, each as {@code length u16, bytes}. Thread-safe.
 */
public final class RawMulticast implements FrameSource, OrderedFrames {
    private static final int LENGTH_BYTES = 2;
    private static final int MAX_WAITING_FRAMES = 64;

    private final int maxPayloadBytes;
    private final boolean strict;
    private final Listener listener;

    /** Guarded by this. */
    private final WireWriter bundle;

    private final ArrayDeque<byte[]> full = new ArrayDeque<>();
    private Runnable pump = () -> {};

    /** Hears every message, in the one order. Member's thread; must not block. */
    public interface Listener {
        /**
         * @param from   tells senders apart
         * @param number under which the message's frame was ordered
         * @param bytes  holds the message at {@code offset}; must not be changed
         */
        void delivered(FrameId from, long number, byte[] bytes, int offset, int count);
    }

    public RawMulticast(GroupSettings group, Listener listener) {
        this.maxPayloadBytes = group.maxPayloadBytes();
        this.strict = group.strict();
        this.listener = listener;
        this.bundle = new WireWriter(maxPayloadBytes);
    }

    /** The member whose source this is. To be called once, before {@link #multicast}. */
    public synchronized void joins(SequencerMember member) {
        pump = member::pump;
    }

    /** Longest message. */
    public int maxMessageBytes() {
        return Math.min(maxPayloadBytes - LENGTH_BYTES, 0xFFFF);
    }

    /** Sends a message to all members, this one included. Blocks while too many wait. */
    public void multicast(byte[] message) throws InterruptedException {
        if (message.length > maxMessageBytes()) {
            throw new IllegalArgumentException("a message of " + message.length
                    + " bytes does not fit a frame; the limit is " + maxMessageBytes() + " bytes");
        }
        synchronized (this) {
            if (!hasRoom(message.length)) {
                while (full.size() >= MAX_WAITING_FRAMES) {
                    wait();
                }
                // Somebody else may have closed the bundle meanwhile.
                if (bundle.length() > 0) {
                    closeBundle();
                }
            }
            bundle.u16(message.length).raw(message);
        }
        pump.run();
    }

    private boolean hasRoom(int messageBytes) {
        return bundle.length() == 0 || !strict && bundle.length() + LENGTH_BYTES + messageBytes <= maxPayloadBytes;
    }

    private void closeBundle() {
        full.add(bundle.toByteArray());
        bundle.reset(maxPayloadBytes);
    }

    @Override
    public synchronized Optional<byte[]> next(boolean evenIfNotFull) {
        if (full.isEmpty() && evenIfNotFull && bundle.length() > 0) {
            closeBundle();
        }
        byte[] payload = full.poll();
        if (payload != null) {
            notifyAll();
        }
        return Optional.ofNullable(payload);
    }

    @Override
    public Optional<byte[]> founding(long epoch) {
        return Optional.empty();
    }

    @Override
    public Optional<String> objection(byte[] payload) {
        int at = 0;
        while (at + LENGTH_BYTES <= payload.length) {
            at += LENGTH_BYTES + lengthAt(payload, at);
        }
        return at == payload.length ? Optional.empty() : Optional.of("the messages of a frame do not fill it");
    }

    private static int lengthAt(byte[] payload, int at) {
        return (payload[at] & 0xFF) << 8 | payload[at + 1] & 0xFF;
    }

    @Override
    public int deliver(Packet.Order order, List<Packet.Data> frames, OwnFrames own, Optional<Replies> replies) {
        int messages = 0;
        for (int i = 0; i < frames.size(); i++) {
            messages += deliver(order.number(), frames.get(i));
        }
        return messages;
    }

    @Override
    public StateSource freeze(Runnable arrived) {
        return StateSource.EMPTY;
    }

    @Override
    public void restore(List<byte[]> state) {
        // Messages are heard and forgotten.
    }

    private int deliver(long number, Packet.Data frame) {
        byte[] payload = frame.payload();
        int messages = 0;
        int at = 0;
        while (at < payload.length) {
            int count = lengthAt(payload, at);
            listener.delivered(frame.id(), number, payload, at + LENGTH_BYTES, count);
            at += LENGTH_BYTES + count;
            messages++;
        }
        return messages;
    }
}
