package org.ftqueue.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.discovery.ClusterDiscovery;
import org.ftqueue.tls.Tls;

/**
 * How a client reaches its cluster.
 *
 * @param nodes          binary ports of some nodes, from any of which the client finds the leader, or some members of a
 *                       sequencer group, from any of which it finds the others
 * @param deadline       how long one operation is tried before its outcome is reported unknown or the cluster unavailable
 * @param attemptTimeout how long one node may stay silent before the client goes to another; without meaning for a group.
 *                       After an eighth of it, the client asks another node whether there is a newer leader
 * @param maxOutstanding operations on the way at once, at most 256; more wait in the client
 * @param followLeader   move to the node that leads; otherwise stay where connected and let that node forward
 * @param name           who is there, for the node's logs
 * @param onlyThese      keep to the nodes that are named, whatever they can do; otherwise the client goes to every node that it
 *                       hears of
 */
public record ClientOptions(
        List<NodeAddress> nodes,
        Duration deadline,
        Duration attemptTimeout,
        int maxOutstanding,
        boolean followLeader,
        String name,
        boolean onlyThese) {

    /** What the session table remembers for one session. */
    public static final int MAX_OUTSTANDING = 256;

    public ClientOptions {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a client needs at least one node to connect to");
        }
        if (nodes.stream().map(NodeAddress::protocol).distinct().count() > 1) {
            throw new IllegalArgumentException("a client connects to a cluster or to a group, not to both");
        }
        if (maxOutstanding < 1 || maxOutstanding > MAX_OUTSTANDING) {
            throw new IllegalArgumentException(
                    "1 to " + MAX_OUTSTANDING + " operations can be outstanding, not " + maxOutstanding);
        }
    }

    /** Whether the addresses are those of a sequencer group. */
    public boolean overUdp() {
        return nodes.get(0).protocol() == NodeAddress.Protocol.UDP;
    }

    public static ClientOptions of(List<NodeAddress> nodes) {
        return new ClientOptions(
                nodes, Duration.ofSeconds(30), Duration.ofSeconds(2), MAX_OUTSTANDING, true, "ftq", false);
    }

    /**
     * Returns the options for the context in {@code FTQ_CONTEXT}, for the nodes in {@code FTQ_CONNECT}, or else for the current context of
     * {@code ftq} if {@code ftq local start} has started it. With {@code FTQ_CONNECT}, credentials come from {@code FTQ_CERTIFICATE},
     * {@code FTQ_PRIVATE_KEY}, {@code FTQ_AUTHORITY}, {@code FTQ_ACCESS_KEY} and {@code FTQ_CLUSTER_NAME}. Reads files.
     *
     * @throws IllegalStateException if no cluster is chosen, or a variable or file cannot be used
     */
    public static ClientOptions fromEnvironment() {
        return fromEnvironment(System.getenv());
    }

    /** As {@link #fromEnvironment()}, with these variables in place of those of the process. */
    public static ClientOptions fromEnvironment(Map<String, String> variables) {
        return of(ClusterDiscovery.find(variables));
    }

    /**
     * Returns the options for a context: a name that {@code ftq use} lists, the path of a file from {@code ftq invite}, or the text of
     * that file. The context gives addresses and identity, whatever the variables say. Reads files.
     *
     * @throws IllegalStateException if there is no such context, or it cannot be used
     */
    public static ClientOptions ofContext(String context) {
        if (context.isBlank()) {
            throw new IllegalStateException("cannot connect to a cluster: the context is empty; give a name or a file");
        }
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.remove("FTQ_CONNECT");
        variables.put("FTQ_CONTEXT", context);
        return fromEnvironment(variables);
    }

    /** Connects over TLS as this one, to nodes of its cluster only. */
    public ClientOptions withIdentity(Tls identity) {
        List<NodeAddress> secured =
                nodes.stream().map(node -> node.as(Optional.of(identity))).toList();
        return new ClientOptions(secured, deadline, attemptTimeout, maxOutstanding, followLeader, name, onlyThese);
    }

    public ClientOptions withDeadline(Duration newDeadline) {
        return new ClientOptions(nodes, newDeadline, attemptTimeout, maxOutstanding, followLeader, name, onlyThese);
    }

    public ClientOptions withAttemptTimeout(Duration newTimeout) {
        return new ClientOptions(nodes, deadline, newTimeout, maxOutstanding, followLeader, name, onlyThese);
    }

    public ClientOptions withFollowLeader(boolean follow) {
        return new ClientOptions(nodes, deadline, attemptTimeout, maxOutstanding, follow, name, onlyThese);
    }

    /** Asks no other nodes than these, which forward to the leader if they can reach it. */
    public ClientOptions withOnlyThese() {
        return new ClientOptions(nodes, deadline, attemptTimeout, maxOutstanding, false, name, true);
    }
}
