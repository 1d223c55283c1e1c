package org.ftqueue.client;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.NodeStatus;

/**
 * Asks the nodes of one cluster for their status. An address that a node reports can lead to another cluster from here, for example
 * through a tunnel. So only the configured addresses are taken as they are; at any other, only a node of the cluster that answered
 * first counts. Blocking; not thread-safe.
 */
public final class ClusterProbe {
    private final List<NodeAddress> configured;
    private final Duration timeout;
    private Optional<UUID> clusterId;

    /**
     * Creates a probe without connecting.
     *
     * @param configured the addresses that the user gave, at least one
     * @param timeout    for the answer of each node
     */
    public ClusterProbe(List<NodeAddress> configured, Duration timeout) {
        this.configured = List.copyOf(configured);
        this.timeout = timeout;
        this.clusterId = configured.get(0).clusterId();
    }

    /** Returns the id of the cluster; empty until a configured node has answered that knows it. */
    public Optional<UUID> clusterId() {
        return clusterId;
    }

    /** Returns the address that a node reported, to be reached with the same credentials as the configured ones. */
    public NodeAddress reported(String hostAndPort) {
        return configured.get(0).another(hostAndPort);
    }

    /** Returns the same address, at which a node of another cluster refuses the connection. */
    public NodeAddress pinned(NodeAddress node) {
        return node.clusterId().isPresent() ? node : node.inCluster(clusterId);
    }

    /** Asks the nodes at the same time, and returns their answers in the same order; empty where no node of this cluster answered. */
    public Map<NodeAddress, Optional<NodeStatus>> ask(Collection<NodeAddress> nodes) {
        Map<NodeAddress, CompletableFuture<Optional<NodeProbe.Report>>> asked = new LinkedHashMap<>();
        for (NodeAddress node : nodes) {
            asked.put(
                    node,
                    NodeProbe.report(configured.contains(node) ? node : pinned(node), timeout)
                            .handle((report, silence) -> Optional.ofNullable(report)));
        }
        asked.forEach((node, report) -> {
            if (clusterId.isEmpty() && configured.contains(node)) {
                clusterId = report.join().flatMap(NodeProbe.Report::clusterId);
            }
        });
        Map<NodeAddress, Optional<NodeStatus>> answers = new LinkedHashMap<>();
        asked.forEach((node, report) -> answers.put(
                node,
                report.join()
                        .filter(answer -> configured.contains(node) || mayBeOurs(answer.clusterId()))
                        .map(NodeProbe.Report::status)));
        return answers;
    }

    /** Tells whether a node with this cluster id can belong to this cluster; a node that is new has no id yet. */
    boolean mayBeOurs(Optional<UUID> id) {
        return id.isEmpty() || id.equals(clusterId);
    }
}
