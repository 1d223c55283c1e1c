package org.ftqueue.edge.binary;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.Identity;

/** Counts and limits the open {@link Relay relays} of a node. Thread-safe. */
final class RelayCounts {
    /** Does not apply to {@link Identity#UNKNOWN}, which without TLS stands for all clients together. */
    static final int MAX_OF_IDENTITY = 64;

    /** Admins with an identity are not held to it, so that other clients cannot lock them out. */
    static final int MAX_RELAYS = 256;

    private final Map<Identity, Integer> open = new HashMap<>();
    private int total;

    /** Counts a relay; returns false, and counts nothing, if a limit is reached. */
    synchronized boolean acquire(Identity caller, boolean admin) {
        int most = caller.equals(Identity.UNKNOWN) ? MAX_RELAYS : MAX_OF_IDENTITY;
        if (open.getOrDefault(caller, 0) >= most || (total >= MAX_RELAYS && !admin)) {
            return false;
        }
        open.merge(caller, 1, Integer::sum);
        total++;
        return true;
    }

    /** Stops counting a relay that was acquired. */
    synchronized void release(Identity caller) {
        open.computeIfPresent(caller, (same, count) -> count == 1 ? null : count - 1);
        total--;
    }
}
