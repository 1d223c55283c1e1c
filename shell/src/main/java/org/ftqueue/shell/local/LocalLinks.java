package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.internal.env.LinkFaultsFile;
import org.ftqueue.shell.environment.Failure;

/**
 * The links between the nodes of a local cluster, which can be cut and slowed down. Clients reach every node all the same. What
 * is done to a link holds until it is healed, also for nodes that start later.
 */
public final class LocalLinks {
    private final LocalDirectory directory;
    private final ClusterConfig config;

    private LocalLinks(LocalDirectory directory, ClusterConfig config) {
        this.directory = directory;
        this.config = config;
    }

    /** Those of the cluster that is in this directory. */
    public static LocalLinks in(LocalDirectory directory) {
        return new LocalLinks(directory, ClusterConfigFile.read(directory.clusterFile()));
    }

    /** Between two nodes, both ways; the one with the smaller id comes first. */
    public record Link(NodeId one, NodeId other) {
        public Link {
            if (one.compareTo(other) >= 0) {
                throw new IllegalArgumentException(one + " and " + other + " are not two nodes in order");
            }
        }

        public static Link between(NodeId a, NodeId b) {
            return a.compareTo(b) < 0 ? new Link(a, b) : new Link(b, a);
        }

        public boolean joins(NodeId node) {
            return one.equals(node) || other.equals(node);
        }

        /** Where it leads from one of its ends. */
        public NodeId from(NodeId end) {
            return end.equals(one) ? other : one;
        }
    }

    /** Every link, in order, with what is done to it. */
    public Map<Link, LinkFault> all() throws IOException {
        Map<Link, LinkFault> links = new LinkedHashMap<>();
        for (NodeConfig one : config.nodes()) {
            Map<HostAndPort, LinkFault> faults = directory.links(one.id()).read();
            for (NodeConfig other : config.nodes()) {
                if (one.id().compareTo(other.id()) < 0) {
                    links.put(
                            new Link(one.id(), other.id()),
                            faults.getOrDefault(addresses(other).get(0), LinkFault.NONE));
                }
            }
        }
        return links;
    }

    /** Those that are cut or slow. */
    public Map<Link, LinkFault> faults() throws IOException {
        Map<Link, LinkFault> links = all();
        links.values().removeIf(LinkFault::isNone);
        return links;
    }

    /** Nodes that are cut off from so many others that they can follow no leader. */
    public Set<NodeId> isolated() throws IOException {
        List<Link> cut = faults().entrySet().stream()
                .filter(link -> link.getValue().cut())
                .map(Map.Entry::getKey)
                .toList();
        return config.nodes().stream()
                .map(NodeConfig::id)
                .filter(node ->
                        2 * cut.stream().filter(link -> link.joins(node)).count()
                                >= config.nodes().size())
                .collect(Collectors.toSet());
    }

    /** Returns false if the nodes talk through gRPC, whose links cannot be cut or slowed. */
    public boolean canBeDisturbed() {
        return !config.raft().throughGrpc();
    }

    /** Where other nodes connect to. */
    private static List<HostAndPort> addresses(NodeConfig node) {
        return List.of(new HostAndPort(node.host(), node.raftPort()), new HostAndPort(node.host(), node.binaryPort()));
    }

    /** Over a link on which an answer takes longer, a leader and a follower lose each other. */
    public Duration electionTimeout() {
        return Duration.ofMillis(config.raft().electionTimeoutMaxMillis());
    }

    /**
     * Returns when it holds for every connection, open or to come, of the nodes that run.
     *
     * @throws Failure if these nodes cannot do that
     */
    public void set(Collection<Link> links, LinkFault fault) throws IOException, InterruptedException {
        if (!canBeDisturbed() && !fault.isNone()) {
            throw Failure.configuration(
                    "the nodes of this cluster talk through gRPC, whose links cannot be cut or slowed"
                            + " down; that works without raft.throughGrpc in " + directory.clusterFile());
        }
        List<NodeId> nodes = config.nodes().stream().map(NodeConfig::id).toList();
        FaultFiles.change(directory, node -> directory.links(node).isPending(), () -> {
            for (NodeId node : nodes) {
                write(node, links, fault);
            }
        });
    }

    private void write(NodeId node, Collection<Link> links, LinkFault fault) throws IOException {
        LinkFaultsFile file = directory.links(node);
        Map<HostAndPort, LinkFault> before = file.read();
        Map<HostAndPort, LinkFault> now = new HashMap<>();
        for (NodeConfig other : config.nodes()) {
            boolean meant = !other.id().equals(node) && links.contains(Link.between(node, other.id()));
            for (HostAndPort address : addresses(other)) {
                LinkFault its = meant ? fault : before.getOrDefault(address, LinkFault.NONE);
                if (!its.isNone()) {
                    now.put(address, its);
                }
            }
        }
        if (!now.equals(before)) {
            Files.createDirectories(file.path().getParent());
            file.write(now);
        }
    }
}
