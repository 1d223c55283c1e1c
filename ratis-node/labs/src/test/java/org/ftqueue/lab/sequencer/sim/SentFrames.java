package org.ftqueue.lab.sequencer.sim;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.internal.wire.datagram.FrameId;

/** What clients have sent, and which requests it was. */
final class SentFrames {
    private final Map<FrameId, Sent> frames = new HashMap<>();

    private final Set<Long> abandonedClients = new HashSet<>();

    private record Sent(byte[] payload, List<Operation> operations) {}

    void add(FrameId frame, byte[] payload, List<Operation> operations) {
        frames.put(frame, new Sent(payload, List.copyOf(operations)));
    }

    /** Nobody sends frames of this client any more. */
    void abandon(long client) {
        abandonedClients.add(client);
    }

    /** Frames that members may keep for ever: what should come before them never comes, or is taken for new. */
    long orphaned(AgreedOrder order) {
        return frames.keySet().stream()
                .filter(frame -> order.wasForgotten(frame.client())
                        || abandonedClients.contains(frame.client()) && order.numberOf(frame) == null)
                .count();
    }

    boolean knows(FrameId frame) {
        return frames.containsKey(frame);
    }

    byte[] payload(FrameId frame) {
        return frames.get(frame).payload();
    }

    /** In the order in which they stand in the frame. */
    List<Operation> operations(FrameId frame) {
        return frames.get(frame).operations();
    }
}
