package org.ftqueue.edge.http;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ftqueue.edge.BodyTurns;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.UserCheck;

/** The open connections of one HTTP port, bounded in number. They all live on one event thread; only {@link #count} is for others. */
public final class HttpConnections {

    /** Answers the requests of one connection, one at a time. All calls come on the connection's thread. */
    @FunctionalInterface
    public interface Responder {
        /**
         * Starts to answer a request. Called on the connection's thread, and must not block.
         *
         * @param answer to be called once, on any thread
         */
        void respond(HttpRequest request, Connection connection, Consumer<HttpResponse> answer);

        /**
         * Returns the answer to input that is no acceptable request.
         *
         * @param head the request without its body; empty if its header fields have not arrived
         */
        default HttpResponse refusal(int status, String why, Optional<HttpRequest> head) {
            return Page.plain(status, why + "\n").response();
        }

        /** Returns the name of the identity that last used the connection; empty if there is none. */
        default String owner() {
            return "";
        }

        /** Notes that the connection has closed; an outstanding answer will not be sent. */
        default void closed() {}
    }

    private final HttpLimits limits;
    private final Supplier<Responder> responders;
    private final BodyTurns turns;
    private final BiPredicate<HttpRequest, UserCheck> needsNoUser;

    /** Ordered by when they last sent something, oldest first. */
    private final Set<HttpConnection> open = new LinkedHashSet<>();

    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private boolean draining;
    private volatile int count;

    /** Creates the set for a port with these limits; {@code responders} is asked once for each connection. */
    public HttpConnections(HttpLimits limits, Supplier<Responder> responders) {
        this(limits, responders, (request, user) -> false);
    }

    /** As above; the requests that {@code needsNoUser} accepts are served without a check of their user. */
    HttpConnections(
            HttpLimits limits, Supplier<Responder> responders, BiPredicate<HttpRequest, UserCheck> needsNoUser) {
        this.needsNoUser = needsNoUser;
        this.limits = limits;
        this.responders = responders;
        this.turns = new BodyTurns(limits::pacedBytes);
    }

    /** Returns the handler for a connection that was just accepted. */
    public Connection.Handler accept() {
        return new HttpConnection(this, limits, turns, responders.get());
    }

    /** Returns whether the request is answered also for a user of the machine who is not served. */
    boolean needsNoUser(HttpRequest request, UserCheck user) {
        return needsNoUser.test(request, user);
    }

    /** Notes that a connection is new or has sent something. Beyond the limit, evicts another. */
    void heard(HttpConnection connection) {
        open.remove(connection);
        if (open.size() >= limits.connections()) {
            HttpConnection silent = toEvict();
            open.remove(silent);
            silent.evict();
        }
        open.add(connection);
        count = open.size();
    }

    /** Of the identity with the most connections, returns the one that has been silent for longest. */
    private HttpConnection toEvict() {
        List<HttpConnection> most = Collections.max(
                open.stream()
                        .collect(Collectors.groupingBy(HttpConnection::owner))
                        .values(),
                Comparator.comparingInt(List::size));
        return most.stream().filter(other -> !other.isAnswering()).findFirst().orElse(most.get(0));
    }

    /** Forgets a connection that has closed. */
    void closed(HttpConnection connection) {
        open.remove(connection);
        count = open.size();
        checkDrained();
    }

    /** Closes each connection once its current request is answered. The result completes when none is left. */
    public CompletableFuture<Void> drain() {
        draining = true;
        List.copyOf(open).forEach(HttpConnection::finish);
        checkDrained();
        return drained;
    }

    private void checkDrained() {
        if (draining && open.isEmpty()) {
            drained.complete(null);
        }
    }

    /** Returns the number of open connections. Any thread. */
    public int count() {
        return count;
    }
}
