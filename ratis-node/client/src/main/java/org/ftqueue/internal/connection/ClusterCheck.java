package org.ftqueue.internal.connection;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.NodeFrame;

/**
 * Keeps a client with the cluster that it reached first. An address that a node reports can lead to another cluster from here, for
 * example through a tunnel.
 *
 * <p>There is one exception, because a restored or recovered cluster has a new id and its clients continue: the client moves to a
 * cluster of the same name at a configured address, once no known node serves the old one. It logs a warning then. Confined to the
 * client's thread.
 */
final class ClusterCheck {
    private final List<NodeAddress> configured;

    /** Addresses that did not serve since the last one did. */
    private final Set<NodeAddress> failed = new HashSet<>();

    /** Those of them at which another cluster answered, each with the explanation. */
    private final Map<NodeAddress, String> foreign = new HashMap<>();

    private Optional<UUID> id;
    private String name = "";

    ClusterCheck(List<NodeAddress> configured) {
        this.configured = configured;
        this.id = configured.get(0).clusterId();
    }

    /** Returns the id of the client's cluster. While it is empty, no reported address may be used. */
    Optional<UUID> id() {
        return id;
    }

    /** Keeps the id that the connected node has, unless one is known already. */
    void learn(Optional<UUID> clusterId) {
        id = id.or(() -> clusterId);
    }

    /**
     * Judges the node at the other end of a new connection.
     *
     * @param known all addresses that the client tries in turn
     * @return why the client must not use this node; empty if it may
     */
    Optional<String> refusal(NodeAddress node, NodeFrame.Welcome welcome, List<NodeAddress> known) {
        // An address that a context has learned has an id of its own.
        Optional<String> mismatch = mismatch(node, welcome, id.or(node::clusterId));
        if (mismatch.isPresent() && welcome.clusterId().isPresent()) {
            failed.add(node);
            if (id.isEmpty()) {
                return mismatch;
            } else if (!configured.contains(node) || !welcome.cluster().equals(name)) {
                foreign.put(node, mismatch.get() + " (" + name + "), which this client reached first");
                return Optional.ofNullable(foreign.get(node));
            } else if (!allFailed(known)) {
                return mismatch;
            }
            System.getLogger(ClientLog.CLIENT)
                    .log(
                            System.Logger.Level.WARNING,
                            "cluster " + name + " at " + node + " has the id "
                                    + welcome.clusterId().get()
                                    + " instead of " + id.orElseThrow()
                                    + ": it was restored, recovered or created again,"
                                    + " and may lack earlier operations; this client continues with it");
        } else if (mismatch.isPresent()) {
            return mismatch;
        }
        id = welcome.clusterId();
        name = welcome.cluster();
        failed.clear();
        foreign.clear();
        return Optional.empty();
    }

    /** Records that a connection to this address ended before it served. */
    void failed(NodeAddress node) {
        failed.add(node);
    }

    /** Tells whether none of these addresses has served since the last one did, and each was tried. */
    boolean allFailed(List<NodeAddress> known) {
        return failed.containsAll(known);
    }

    /** Explains the first configured address at which another cluster answers; empty if there is none. */
    Optional<String> foreignConfigured() {
        return configured.stream()
                .flatMap(node -> Optional.ofNullable(foreign.get(node)).stream())
                .findFirst();
    }

    /** Tells whether every configured address leads to another cluster, and no other known address serves. */
    boolean isOutOfReach(List<NodeAddress> known) {
        return foreign.keySet().containsAll(configured) && allFailed(known);
    }

    /** Says why a node is not known to belong to the expected cluster; empty if it is, or if any cluster will do. */
    static Optional<String> mismatch(NodeAddress node, NodeFrame.Welcome welcome, Optional<UUID> expected) {
        if (expected.isEmpty() || expected.equals(welcome.clusterId())) {
            return Optional.empty();
        }
        return Optional.of(welcome.clusterId()
                .map(other ->
                        node + " belongs to cluster " + welcome.cluster() + " " + other + ", not to " + expected.get())
                // It refuses no client yet, and may be about to found another cluster.
                .orElse(node + " does not know yet which cluster it belongs to"));
    }
}
