package org.ftqueue.internal.tls;

import java.math.BigInteger;
import java.util.Optional;

/** What a node knows about certificates from its cluster. Called on any thread; must not block. */
public interface CallerRules {
    /** The rules of a client, and of a node that has not opened its log yet. */
    CallerRules NONE = new CallerRules() {};

    /** Returns whether the certificate with this serial number is revoked. */
    default boolean isRevoked(BigInteger serialNumber) {
        return false;
    }

    /** Returns which member was removed, as a clause, if that has revoked the certificate with this serial number. */
    default Optional<String> removal(BigInteger serialNumber) {
        return Optional.empty();
    }

    /** Returns whether the node with this id belongs to the cluster. */
    default boolean isMember(String node) {
        return true;
    }

    /** Returns why the node may not call the Raft port, in one line; empty if it may. May look at a file. */
    default Optional<String> refusalAtRaftPort(String node) {
        return Optional.empty();
    }
}
