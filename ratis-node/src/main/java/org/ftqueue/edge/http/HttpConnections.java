package org.ftqueue.edge.http;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.ftqueue.env.Connection;

/** The open connections of one HTTP port, bounded in number. They all live on one event thread; only {@link #count} is for others. */
final class HttpConnections {

    /** Answers the requests of a port. */
    @FunctionalInterface
    interface Responder {
        /**
         * Starts to answer a request. Called on the connection's thread, and must not block.
         *
         * @param answer to be called once, on any thread
         */
        void respond(HttpRequest request, Connection connection, Consumer<Page> answer);
    }

    private final HttpLimits limits;
    private final Responder responder;

    /** Ordered by when they last sent something, oldest first. */
    private final Set<HttpConnection> open = new LinkedHashSet<>();

    private volatile int count;

    /** Creates the set for a port with these limits. */
    HttpConnections(HttpLimits limits, Responder responder) {
        this.limits = limits;
        this.responder = responder;
    }

    /** Returns the handler for a connection that was just accepted. */
    Connection.Handler accept() {
        return new HttpConnection(this, limits, responder);
    }

    /** Notes that a connection is new or has sent something. Beyond the limit, evicts the one that has been silent for longest. */
    void heard(HttpConnection connection) {
        open.remove(connection);
        if (open.size() >= limits.connections()) {
            HttpConnection silent = open.stream()
                    .filter(other -> !other.isAnswering())
                    .findFirst()
                    .orElseGet(() -> open.iterator().next());
            open.remove(silent);
            silent.evict();
        }
        open.add(connection);
        count = open.size();
    }

    /** Forgets a connection that has closed. */
    void closed(HttpConnection connection) {
        open.remove(connection);
        count = open.size();
    }

    /** Returns the number of open connections. Any thread. */
    int count() {
        return count;
    }
}
