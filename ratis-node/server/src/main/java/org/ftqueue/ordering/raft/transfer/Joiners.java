package org.ftqueue.ordering.raft.transfer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.ftqueue.internal.env.Clock;

/**
 * The nodes that are being added. They may fetch chunks before the log names them. The leader renews each admission while it copies,
 * so an addition that was given up admits nobody for long. Thread-safe.
 */
final class Joiners {
    static final long ADMITTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Clock clock;
    private final Map<RaftPeerId, Long> admittedAtNanos = new ConcurrentHashMap<>();

    Joiners(Clock clock) {
        this.clock = clock;
    }

    /** Admits the node, or renews its admission. */
    void admit(RaftPeerId node) {
        admittedAtNanos.put(node, clock.monotonicNanos());
    }

    /** Returns the nodes that are admitted now. */
    List<RaftPeerId> current() {
        long now = clock.monotonicNanos();
        admittedAtNanos.values().removeIf(at -> now - at > ADMITTED_NANOS);
        return List.copyOf(admittedAtNanos.keySet());
    }
}
