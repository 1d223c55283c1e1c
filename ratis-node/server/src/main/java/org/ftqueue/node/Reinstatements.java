package org.ftqueue.node;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Sockets;

/**
 * Finds out from other members that a certificate was reinstated. A node that missed this would refuse a leader with that
 * certificate, and so never get the entry that reinstates it. Thread-safe.
 */
final class Reinstatements {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private final Sockets sockets;
    private final AtomicLong refusals = new AtomicLong();

    /** The number of refusals when each member was last asked. The list can be long, so it is read only after another one. */
    private final Map<NodeId, Long> askedAfter = new ConcurrentHashMap<>();

    private volatile Optional<NodeProbe.Revocations> newest = Optional.empty();

    Reinstatements(Sockets sockets) {
        this.sockets = sockets;
    }

    /**
     * Returns whether a member that is at least as far as this node no longer has the certificate on its list.
     *
     * @param knownIndex this node knows of no revocation after this log entry
     */
    boolean isReinstated(String serialNumber, long knownIndex) {
        boolean reinstated = newest.filter(list -> list.index() >= knownIndex)
                .filter(list -> list.certificates().stream()
                        .noneMatch(revoked -> revoked.serialNumber().equals(serialNumber)))
                .isPresent();
        if (!reinstated) {
            refusals.incrementAndGet();
        }
        return reinstated;
    }

    /** Asks a member for its list, if a certificate was refused since it was last asked. Does not block. */
    void ask(NodeId member, NodeAddress address) {
        long now = refusals.get();
        if (askedAfter.getOrDefault(member, 0L) < now) {
            askedAfter.put(member, now);
            // After a failure, the next refusal leads to another attempt.
            var unused = NodeProbe.revocations(sockets, address, ANSWER_TIME).thenAccept(list -> learn(member, list));
        }
    }

    private synchronized void learn(NodeId member, NodeProbe.Revocations list) {
        if (list.node().equals(member)
                && list.index() > newest.map(NodeProbe.Revocations::index).orElse(-1L)) {
            newest = Optional.of(list);
        }
    }
}
