package org.ftqueue.edge.binary;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.edge.ClusterChanges;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.Listener;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.env.ServerSockets;

/** Listens for clients and for nodes that forward for theirs; one {@link BinaryConnection} each. */
public final class BinaryServer implements Listener {
    private final NodeDirectory node;
    private final RequestRouter router;
    private final ClusterChanges changes;
    private final KeyCheck keys;
    private final Set<BinaryConnection> connections = ConcurrentHashMap.newKeySet();
    private ServerSockets.Listening listener;

    /** @param changes may need this server */
    public BinaryServer(NodeDirectory node, RequestRouter router, ClusterChanges changes, KeyCheck keys) {
        this.node = node;
        this.router = router;
        this.changes = changes;
        this.keys = keys;
    }

    @Override
    public String protocol() {
        return "binary";
    }

    @Override
    public void listen(ServerSockets sockets, String host, int port) throws IOException {
        Relays relays = new Relays(sockets, node);
        LargeFrames large = new LargeFrames(() -> node.leader().leader().equals(Optional.of(node.self())));
        listener = sockets.listen(
                host, port, () -> new BinaryConnection(node, router, changes, keys, relays, large, connections));
    }

    /** How many clients and forwarding nodes are connected. Any thread. */
    @Override
    public int connectionCount() {
        return connections.size();
    }

    /** Tells every client who leads. Any thread. */
    public void leadershipChanged() {
        connections.forEach(BinaryConnection::leadershipChanged);
    }

    /** Shows each client that waits for an answer that this node is alive. Any thread. */
    public void keepAlive() {
        connections.forEach(BinaryConnection::keepAlive);
    }

    /** Says goodbye to each client that uses this node, once it has its answers. Any thread. */
    public void sendElsewhere() {
        connections.forEach(BinaryConnection::leaveSoon);
    }

    /** How many clients use this node; those who only look at it do not count. Any thread. */
    public long servedCount() {
        return connections.stream().filter(BinaryConnection::serves).count();
    }

    /** Accepts nobody any more and says goodbye to everybody. */
    @Override
    public void close() {
        if (listener != null) {
            listener.close();
        }
        connections.forEach(BinaryConnection::nodeStops);
    }
}
