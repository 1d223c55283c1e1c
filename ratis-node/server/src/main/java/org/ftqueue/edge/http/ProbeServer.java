package org.ftqueue.edge.http;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.observe.Health.Check;
import org.ftqueue.tls.Tls;

/** Answers {@code /livez}, {@code /readyz} and {@code /metrics} as a node does, for a process that is not a node, or not yet. */
public final class ProbeServer implements AutoCloseable {
    private final Supplier<List<Check>> ready;
    private final Supplier<String> metrics;
    private final boolean needsKey;
    private final ServerSockets sockets;
    private final HttpConnections connections = new HttpConnections(
            HttpServer.LIMITS,
            () -> (request, connection, answer) -> answer.accept(page(request).response()),
            (request, user) -> Audience.isHealthCheck(request.path()));

    /**
     * Creates a server that does not listen yet. Both suppliers are called on its I/O thread, and must not block.
     *
     * @param metrics in the text format of Prometheus
     * @param tls     empty for plain HTTP. With TLS, the metrics are only for a caller with an access key
     * @param users   who may read the metrics without TLS
     */
    public ProbeServer(Supplier<List<Check>> ready, Supplier<String> metrics, Optional<Tls> tls, LocalUsers users) {
        this.sockets = ServerSockets.portable(1, "http-io").with(tls).serving(users);
        this.needsKey = tls.isPresent();
        this.ready = ready;
        this.metrics = metrics;
    }

    /** Listens until {@link #close}, or until the result is closed, which also awaits the free port. Throws if the address cannot be bound. */
    public ServerSockets.Listening listen(String host, int port) throws IOException {
        return sockets.listenToEveryone(host, port, connections::accept);
    }

    private Page page(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Page.wrongMethod("GET, HEAD", "these pages can be read with GET only\n");
        }
        boolean verbose = Pages.verbose(request.target());
        Page page = switch (request.path()) {
            case "/livez" -> Pages.health("livez", List.of(), "", verbose);
            case "/readyz" -> Pages.health("readyz", ready.get(), "", verbose);
            case "/metrics" ->
                needsKey && !ConsoleAccess.hasKey(request)
                        ? ConsoleAccess.rulesUnknown()
                        : new Page(Page.OK, Pages.METRICS_TYPE, metrics.get());
            default -> Page.plain(Page.NOT_FOUND, "nothing is here; there are /livez, /readyz and /metrics\n");
        };
        // A web page can make its own host name point here.
        return Pages.dependsOnHost(request) && !request.hasFixedHost()
                ? Page.plain(page.status(), "a browser gets this page only under an IP address or localhost\n")
                : page;
    }

    @Override
    public void close() {
        sockets.close();
    }
}
