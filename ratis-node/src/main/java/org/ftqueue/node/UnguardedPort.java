package org.ftqueue.node;

import java.util.Optional;
import org.ftqueue.config.ClusterConfig;

/** Keeps a node from undoing access control by taking plain connections again. */
final class UnguardedPort {
    static final String WHY =
            "without 'tls.mode: required', any process that reaches this node's raft port is trusted as a node";

    private UnguardedPort() {}

    /**
     * @param found the directory, if it is somebody's
     * @throws NodeStartException if access control is on and not everybody needs to prove who that is
     */
    static void check(ClusterConfig config, Optional<NodeIdentity> found) {
        found.filter(directory -> directory.guarded() && !config.isSecured()).ifPresent(directory -> {
            throw new NodeStartException("node " + directory.id() + " cannot start: access control is on, and " + WHY
                    + "; set that mode, or start the node once more with it and run 'ftq access disable' first");
        });
    }
}
