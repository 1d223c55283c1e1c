package org.ftqueue.edge;

import java.io.IOException;
import org.ftqueue.env.ServerSockets;

/** A server for one protocol on one port. The node opens it at most once, and closes it before the state behind it. */
public interface Listener extends AutoCloseable {

    /** Returns the name of the protocol, as the configuration spells the key of its port. */
    String protocol();

    /**
     * Binds the address and starts to accept connections. Blocks until the port is open; called by the thread that starts the node.
     *
     * @param sockets the node's event threads and its TLS settings; the listener must not close them
     * @throws IOException if the address cannot be bound, with a message that names it
     */
    void listen(ServerSockets sockets, String host, int port) throws IOException;

    /** Returns the number of open connections. Any thread. */
    int connectionCount();

    /** Returns whether its callers count as clients in the metrics. Probes and Prometheus do not. */
    default boolean servesClients() {
        return true;
    }

    /** Stops accepting and ends the open connections. Idempotent, and allowed before {@link #listen}. */
    @Override
    void close();
}
