package org.ftqueue.lab.sequencer.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;

/** A frame whose client waits for the reply. */
final class Outgoing {
    private static final int NEVER = -1;

    private final FrameId id;
    private final List<Operation> operations;
    private final byte[] payload;

    /** By member: the latest attempt that it was sent, and the latest that it refused. */
    private final Map<Integer, Integer> sentThrough = new HashMap<>();

    private final Map<Integer, Integer> refusedThrough = new HashMap<>();
    private int attempts;

    Outgoing(FrameId id, List<Operation> operations, byte[] payload) {
        this.id = id;
        this.operations = operations;
        this.payload = payload;
    }

    FrameId id() {
        return id;
    }

    List<Operation> operations() {
        return operations;
    }

    byte[] payload() {
        return payload;
    }

    /** It is sent to these members once more; which attempt that is, from 0. */
    int nextAttempt(List<Integer> members) {
        members.forEach(member -> sentThrough.put(member, attempts));
        return attempts++;
    }

    void refused(int member, int attempt) {
        refusedThrough.merge(member, attempt, Math::max);
    }

    /** No member has kept it, those that left included, and no copy that is still on its way will be kept. */
    boolean refusedForGood() {
        return sentThrough.entrySet().stream()
                .allMatch(sent -> refusedThrough.getOrDefault(sent.getKey(), NEVER) >= sent.getValue());
    }
}
