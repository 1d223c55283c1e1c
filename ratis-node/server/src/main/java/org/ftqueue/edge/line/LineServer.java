package org.ftqueue.edge.line;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.Listener;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.chat.ChatConnections;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.EventThread;

/** Listens for people and programs that chat in lines; one {@link LineConnection} each. */
public final class LineServer implements Listener {
    /** Most connections at once; each may hold a line and what was not read of the answers. */
    static final int MAX_CONNECTIONS = 1_000;

    private static final long SWEEP_MILLIS = 30_000;

    private final NodeDirectory node;
    private final ChatConnections chats;
    private final KeyCheck keys;
    private final Set<LineConnection> connections = ConcurrentHashMap.newKeySet();
    private ServerSockets.Listening listener;
    private EventThread thread;
    private volatile boolean closed;

    public LineServer(NodeDirectory node, ChatConnections chats, KeyCheck keys) {
        this.node = node;
        this.chats = chats;
        this.keys = keys;
    }

    @Override
    public String protocol() {
        return "line";
    }

    @Override
    public void listen(ServerSockets sockets, String host, int port) throws IOException {
        thread = sockets.nextThread();
        listener = sockets.listenHalfOpen(host, port, () -> new LineConnection(node, chats, keys, connections));
        sweepLater();
    }

    private void sweepLater() {
        thread.schedule(SWEEP_MILLIS, () -> {
            if (!closed) {
                connections.forEach(LineConnection::closeIfIdle);
                sweepLater();
            }
        });
    }

    /** Any thread. */
    @Override
    public int connectionCount() {
        return connections.size();
    }

    /** Accepts nobody any more and tells everybody that the node is stopping. Idempotent; also if it never listened. */
    @Override
    public void close() {
        closed = true;
        if (listener != null) {
            listener.close();
        }
        connections.forEach(LineConnection::nodeStops);
    }
}
