package org.ftqueue.lab.sequencer.sim;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.EventQueue;
import org.ftqueue.internal.wire.datagram.FrameId;

/** Frames that a member has accepted and could order at its turn: the group owes their delivery, even if the client is gone. */
final class KeptFrames {
    private final AgreedOrder order;
    private final EventQueue time;
    private final Map<FrameId, Long> sinceNanos = new LinkedHashMap<>();

    KeptFrames(AgreedOrder order, EventQueue time) {
        this.order = order;
        this.time = time;
    }

    /**
     * A member did not refuse the frame.
     *
     * @param nextOrdered the member knows all numbers below
     */
    void add(FrameId frame, long nextOrdered) {
        if (order.numberOf(frame) == null && isFirst(frame, nextOrdered)) {
            sinceNanos.putIfAbsent(frame, time.nowNanos());
        }
    }

    private boolean isFirst(FrameId frame, long nextOrdered) {
        Long before = frame.sequence() == 1 ? null : order.numberOf(new FrameId(frame.client(), frame.sequence() - 1));
        return frame.sequence() == 1 || before != null && before < nextOrdered;
    }

    /** It has its number. For how long that was owed. */
    long ordered(FrameId frame) {
        Long since = sinceNanos.remove(frame);
        return since == null ? 0 : time.nowNanos() - since;
    }

    /** Nothing is owed, but to clients that the group has forgotten. */
    boolean noneIsOwed() {
        return sinceNanos.isEmpty()
                || sinceNanos.keySet().stream().allMatch(frame -> order.wasForgotten(frame.client()));
    }

    @Override
    public String toString() {
        return "owed are " + sinceNanos.keySet();
    }
}
