package org.ftqueue.ordering.leader;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;

/**
 * Says when a leader whose disk is full hands over, and to whom. It orders nothing, while another leader could at least serve
 * consumers. It tries the others in turn, and ever less often, since their disks may be full too. Confined to one thread.
 */
public final class FullLeader {
    static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private int attempts;
    private long attemptNanos;
    private long pauseNanos;

    public FullLeader(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns the node that is to lead from now on; empty if nothing is to be done. Call it about every second.
     *
     * @param full   whether this node has no space to order anything
     * @param others the other members, in the same order each time; empty unless this node leads
     */
    public Optional<NodeId> successor(boolean full, List<NodeId> others) {
        long now = clock.monotonicNanos();
        if (!full) {
            pauseNanos = 0;
        }
        if (!full || others.isEmpty() || (pauseNanos > 0 && now - attemptNanos < pauseNanos)) {
            return Optional.empty();
        }
        attemptNanos = now;
        pauseNanos = Math.max(FIRST_PAUSE_NANOS, Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS));
        return Optional.of(others.get(attempts++ % others.size()));
    }
}
