package org.ftqueue.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.ftqueue.edge.Listener;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.observe.NodeMetrics;

/** The listeners of a node, each with its port and the stage of the start at which it opens. Filled and opened by one thread. */
final class Listeners implements AutoCloseable {
    /** When a port opens. */
    enum Stage {
        /** Before the log is read. That can take long, and a supervisor must not take the node for dead meanwhile. */
        FIRST,

        /** When the ordering engine runs. */
        WITH_ENGINE,

        /** Last, because clients move to a node that they can reach; but while founders ask each other, before the engine. */
        LAST
    }

    private record Entry(Listener listener, OptionalInt port, Stage stage) {}

    private final ServerSockets sockets;
    private final String host;
    private final NodeMetrics metrics;
    private final List<Entry> entries = new ArrayList<>();
    private final Set<Stage> opened = EnumSet.noneOf(Stage.class);

    /** Creates an empty list whose listeners will bind {@code host}. */
    Listeners(ServerSockets sockets, String host, NodeMetrics metrics) {
        this.sockets = sockets;
        this.host = host;
        this.metrics = metrics;
    }

    /** Adds a listener and its metric. With an empty {@code port} it is never opened. */
    void add(Listener listener, OptionalInt port, Stage stage) {
        entries.add(new Entry(listener, port, stage));
        if (listener.servesClients()) {
            metrics.showConnections(listener.protocol(), listener::connectionCount);
        }
    }

    /**
     * Opens the ports of one stage, unless they are open already.
     *
     * @throws IOException if an address cannot be bound, with a message that names it
     */
    void open(Stage stage) throws IOException {
        if (!opened.add(stage)) {
            return;
        }
        for (Entry entry : entries) {
            if (entry.stage() == stage && entry.port().isPresent()) {
                entry.listener().listen(sockets, host, entry.port().getAsInt());
            }
        }
    }

    /** Closes all listeners, in the order in which they were added. Any thread. */
    @Override
    public void close() {
        entries.forEach(entry -> entry.listener().close());
    }
}
