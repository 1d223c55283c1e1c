package org.ftqueue.internal.udp;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.udp.OutstandingFrame.State;
import org.ftqueue.internal.wire.datagram.FrameId;

/**
 * The frames of one client id that are not acknowledged yet: {@code acknowledgedThrough + 1 … next - 1}, at most
 * {@link #SIZE}.
 */
final class FrameWindow {
    static final int SIZE = 64;

    private final long client;
    private final OutstandingFrame[] bySequence = new OutstandingFrame[SIZE];
    private long next = 1;
    private long acknowledgedThrough;

    FrameWindow(long client) {
        this.client = client;
    }

    /** Returns whether it has {@link #SIZE} frames, or the unanswered ones fill as many datagrams of this payload. */
    boolean full(int datagramPayloadBytes) {
        long bytes = 0;
        for (long sequence = acknowledgedThrough + 1; sequence < next; sequence++) {
            bytes += bySequence[slot(sequence)].payloadBytes();
        }
        return next - acknowledgedThrough > SIZE || bytes >= (long) SIZE * datagramPayloadBytes;
    }

    /** Every frame up to this one was answered. */
    long acknowledgedThrough() {
        return acknowledgedThrough;
    }

    /** The next frame, which is to be sent now. */
    OutstandingFrame add(List<FrameSender.Request> requests, byte[] payload) {
        OutstandingFrame frame = new OutstandingFrame(new FrameId(client, next), requests, payload);
        bySequence[slot(next++)] = frame;
        return frame;
    }

    /** The frame with this name if it was sent and lacks an answer; otherwise null. */
    OutstandingFrame sent(FrameId id) {
        boolean known = id.client() == client && id.sequence() > acknowledgedThrough && id.sequence() < next;
        OutstandingFrame frame = known ? bySequence[slot(id.sequence())] : null;
        return frame == null || frame.state() != State.SENT ? null : frame;
    }

    /** The first of them, in their order. */
    List<OutstandingFrame> first(State state, int count) {
        List<OutstandingFrame> found = new ArrayList<>();
        for (long sequence = acknowledgedThrough + 1; sequence < next && found.size() < count; sequence++) {
            OutstandingFrame frame = bySequence[slot(sequence)];
            if (frame.state() == state) {
                found.add(frame);
            }
        }
        return found;
    }

    /** Those that are vacant and keep later ones, which were sent, from being ordered. */
    List<OutstandingFrame> holes() {
        List<OutstandingFrame> holes = new ArrayList<>();
        boolean laterWasSent = false;
        for (long sequence = next - 1; sequence > acknowledgedThrough; sequence--) {
            OutstandingFrame frame = bySequence[slot(sequence)];
            laterWasSent |= frame.state() == State.SENT;
            if (laterWasSent && frame.state() == State.VACANT) {
                holes.add(0, frame);
            }
        }
        return holes;
    }

    /** What was answered from the front on is acknowledged with the next frame. */
    void acknowledgeAnswered() {
        while (acknowledgedThrough + 1 < next && bySequence[slot(acknowledgedThrough + 1)].state() == State.ANSWERED) {
            acknowledgedThrough++;
            bySequence[slot(acknowledgedThrough)] = null;
        }
    }

    private static int slot(long sequence) {
        return (int) (sequence % SIZE);
    }
}
