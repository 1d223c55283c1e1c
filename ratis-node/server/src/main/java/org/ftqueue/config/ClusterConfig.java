package org.ftqueue.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;

/**
 * A whole cluster; the same file on every node.
 *
 * @param name   of the cluster, 1 to 64 letters, digits, {@code -} or {@code _}
 * @param data   node {@code n1} keeps its state in the directory {@code n1} below it
 * @param nodes  in order of their ids
 * @param tls    empty if the nodes speak without
 * @param limits the first limits; once the cluster is founded they are replicated state
 * @param users  who is served without a certificate, unless TLS is required
 */
public record ClusterConfig(
        String name,
        Path data,
        List<NodeConfig> nodes,
        Optional<TlsConfig> tls,
        SqsConfig sqs,
        RaftConfig raft,
        QueueLimits limits,
        AllowedUsers users) {
    /** What a node can tell of, in one answer. */
    public static final int MAX_NODES = 256;

    public ClusterConfig {
        nodes = List.copyOf(nodes);
    }

    /** Creates one with the default settings for SQS. */
    public ClusterConfig(
            String name,
            Path data,
            List<NodeConfig> nodes,
            Optional<TlsConfig> tls,
            RaftConfig raft,
            QueueLimits limits) {
        this(name, data, nodes, tls, SqsConfig.DEFAULT, raft, limits, AllowedUsers.NONE);
    }

    public ClusterConfig(String name, Path data, List<NodeConfig> nodes, RaftConfig raft, QueueLimits limits) {
        this(name, data, nodes, Optional.empty(), raft, limits);
    }

    /** Whether nobody is served without a certificate. */
    public boolean isSecured() {
        return tls.filter(config -> config.mode() == TlsConfig.Mode.REQUIRED).isPresent();
    }

    /** The same cluster with its nodes elsewhere, or with others. */
    public ClusterConfig with(Path newData, List<NodeConfig> newNodes) {
        return new ClusterConfig(name, newData, newNodes, tls, sqs, raft, limits, users);
    }

    /** Returns the same cluster, which also serves these users. */
    public ClusterConfig allowing(AllowedUsers more) {
        return new ClusterConfig(name, data, nodes, tls, sqs, raft, limits, users.and(more));
    }

    public Optional<NodeConfig> node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    public Path dataOf(NodeId id) {
        return data.resolve(id.value());
    }
}
