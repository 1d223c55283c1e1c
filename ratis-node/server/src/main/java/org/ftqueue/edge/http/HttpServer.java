package org.ftqueue.edge.http;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Item;
import org.ftqueue.edge.Listener;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.observe.Health;
import org.ftqueue.report.Sight;

/**
 * Answers GET on {@code /livez}, {@code /readyz} and {@code /metrics}, and serves the console, with threads of its own, apart from
 * those that serve clients. A slow or malicious caller costs neither the node nor other watchers anything: see {@link #LIMITS}.
 */
public final class HttpServer implements Listener {
    /**
     * Each connection may hold a page that its client does not read. A body is at most an edited item. The idle time is above the usual
     * scrape intervals, so that Prometheus keeps its connection.
     */
    static final HttpLimits LIMITS = new HttpLimits(64, Item.MAX_BYTES, 120_000, 120_000, 0, 4L * Item.MAX_BYTES);

    private static final int THREADS = 2;

    private final Pages pages;
    private final Figures figures;
    private final ConsoleAccess access;
    private final AtomicInteger threads = new AtomicInteger();
    private final HttpConnections connections = new HttpConnections(LIMITS, () -> this::respond, this::needsNoUser);

    private ExecutorService makers;
    private ServerSockets sockets;
    private ServerSockets.Listening listening;

    /**
     * @param health looks how the node is
     * @param access identifies the callers
     */
    public HttpServer(Supplier<Health> health, Figures figures, ConsoleAccess access) {
        this.pages = new Pages(health, figures);
        this.figures = figures;
        this.access = access;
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
        return connections.count();
    }

    @Override
    public void listen(ServerSockets shared, String host, int port) throws IOException {
        makers = Executors.newFixedThreadPool(THREADS, this::thread);
        sockets = ServerSockets.portable(1, "http-io").with(shared.tls()).serving(shared.users());
        listening = sockets.listenToEveryone(host, port, connections::accept);
    }

    private Thread thread(Runnable task) {
        return DaemonThreads.unstarted("http-" + threads.incrementAndGet(), task);
    }

    /** Where callers need the secret, a browser loads the console's files without one, and then sends the node's token. */
    private boolean needsNoUser(HttpRequest request, UserCheck user) {
        return Audience.isHealthCheck(request.path())
                || (user.needsSecret() && (Pages.filePaths().contains(request.path()) || access.hasToken(request)));
    }

    private void respond(HttpRequest request, Connection connection, Consumer<HttpResponse> response) {
        Consumer<Page> answer = page -> response.accept(page.response());
        Caller caller = connection.caller();
        UserCheck user = connection.user();
        Consumer<Sight> show = sight -> make(answer, () -> answer.accept(page(request, caller, user, sight)));
        // An unknown path gets its 404 as a file would.
        switch (Audience.of(request.path()).orElse(Audience.FILES)) {
            case HEALTH, FILES -> show.accept(Sight.NODE);
            case FIGURES -> make(answer, () -> access.sight(request, connection, figures.caughtUp(), show, answer));
            case ITEMS -> access.answer(request, connection, answer);
        }
    }

    /** Runs a step off the I/O thread, since it may wait for the state's lock. */
    private void make(Consumer<Page> answer, Runnable step) {
        makers.execute(() -> {
            try {
                step.run();
            } catch (RuntimeException e) {
                answer.accept(Page.plain(Page.MISTAKE, "this page cannot be made: " + e + "\n"));
            }
        });
    }

    private Page page(HttpRequest request, Caller caller, UserCheck user, Sight sight) {
        return Pages.dependsOnHost(request) && access.mayBeRebound(request, caller, user)
                ? pages.answerUnderForeignHost(request.method(), request.target())
                : pages.answer(request.method(), request.target(), sight);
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
