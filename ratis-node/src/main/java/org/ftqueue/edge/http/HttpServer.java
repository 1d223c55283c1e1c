package org.ftqueue.edge.http;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.edge.Listener;
import org.ftqueue.env.Connection;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.observe.Health;

/**
 * Answers GET on {@code /livez}, {@code /readyz} and {@code /metrics}, and serves the console, with threads of its own, apart from
 * those that serve clients. A slow or malicious caller costs neither the node nor other watchers anything: there are {@link #MAX_CONNECTIONS},
 * and for another one the one goes that has said nothing for longest.
 */
public final class HttpServer implements Listener {
    /** Each may hold a page that its client does not read. */
    static final int MAX_CONNECTIONS = 64;

    private static final int THREADS = 2;

    private final Pages pages;
    private final ConsoleAccess items;
    private final AtomicInteger threads = new AtomicInteger();

    /** Those that were heard last come last. Confined to the one event thread. */
    private final Set<HttpConnection> connections = Collections.synchronizedSet(new LinkedHashSet<>());

    private ExecutorService makers;
    private ServerSockets sockets;
    private ServerSockets.Listening listening;

    /**
     * @param health  looks how the node is
     * @param metrics in the text format of Prometheus
     * @param console what the console shows, as JSON
     * @param items   what it does for those who may
     */
    public HttpServer(
            Supplier<Health> health, Supplier<String> metrics, Supplier<String> console, ConsoleAccess items) {
        this.pages = new Pages(health, metrics, console);
        this.items = items;
    }

    @Override
    public String protocol() {
        return "http";
    }

    @Override
    public boolean servesClients() {
        return false;
    }

    @Override
    public int connectionCount() {
        return connections.size();
    }

    @Override
    public void listen(ServerSockets shared, String host, int port) throws IOException {
        makers = Executors.newFixedThreadPool(THREADS, this::thread);
        sockets = ServerSockets.portable(1, "http-io").with(shared.tls());
        listening = sockets.listenToEveryone(host, port, () -> new HttpConnection(this));
    }

    private Thread thread(Runnable task) {
        return DaemonThreads.unstarted("http-" + threads.incrementAndGet(), task);
    }

    /** The connection is new, or has said something. */
    void heard(HttpConnection connection) {
        connections.remove(connection);
        if (connections.size() >= MAX_CONNECTIONS) {
            HttpConnection silent = connections.stream()
                    .filter(other -> !other.isAnswering())
                    .findFirst()
                    .orElseGet(() -> connections.iterator().next());
            connections.remove(silent);
            silent.makeRoom();
        }
        connections.add(connection);
    }

    void gone(HttpConnection connection) {
        connections.remove(connection);
    }

    /** @param answer called once, on any thread */
    void make(HttpRequest request, Connection connection, Consumer<Page> answer) {
        if (ItemPages.has(request.path())) {
            items.answer(request, connection, answer);
        } else {
            makers.execute(() -> answer.accept(page(request)));
        }
    }

    private Page page(HttpRequest request) {
        try {
            return pages.answer(request.method(), request.target());
        } catch (RuntimeException e) {
            return Page.plain(Page.MISTAKE, "this page cannot be made: " + e + "\n");
        }
    }

    /** Drops the clients that still wait for an answer. Idempotent; also if it never listened. */
    @Override
    public void close() {
        if (listening != null) {
            listening.close();
        }
        if (sockets != null) {
            sockets.close();
            makers.shutdownNow();
        }
    }
}
