package org.ftqueue.tls;

import java.math.BigInteger;

/** What a node knows about certificates from its cluster. Called on any thread; must not block. */
public interface CallerRules {
    /** The rules of a client, and of a node that has not opened its log yet. */
    CallerRules NONE = new CallerRules() {};

    /** Returns whether the certificate with this serial number is revoked. */
    default boolean isRevoked(BigInteger serialNumber) {
        return false;
    }

    /** Returns whether the node with this id belongs to the cluster. */
    default boolean isMember(String node) {
        return true;
    }

    /** Returns whether the node may call the Raft port. A node that is behind must hear members that it does not know yet. */
    default boolean mayCallRaftPort(String node) {
        return true;
    }
}
