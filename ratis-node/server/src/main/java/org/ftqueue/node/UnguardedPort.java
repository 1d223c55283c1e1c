package org.ftqueue.node;

import java.util.Optional;
import org.ftqueue.config.ClusterConfig;

/** Keeps a node from undoing or omitting access control by taking plain connections. */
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

    /**
     * The mode {@code optional} is for a cluster that exists, whose nodes may still have the flag of their first start.
     *
     * @param found the directory, if it is somebody's
     * @throws NodeStartException if the node would found a cluster in that mode, and the operator has not asked for that
     */
    static void checkFounding(ClusterConfig config, Optional<NodeIdentity> found, StartMode startMode) {
        boolean founds = found.isEmpty() && startMode == StartMode.BOOTSTRAP;
        if (founds
                && config.tls().isPresent()
                && !config.isSecured()
                && !config.users().everybody()) {
            throw new NodeStartException("a cluster that is founded with 'tls.mode: optional' has no access control,"
                    + " and serves callers without TLS; remove that mode, or add --insecure");
        }
    }
}
