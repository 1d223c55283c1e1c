package org.ftqueue.edge.sqs;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.ftqueue.config.Loopback;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.Listener;
import org.ftqueue.edge.http.HttpConnections;
import org.ftqueue.edge.http.HttpLimits;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.edge.sqs.action.SqsRequest;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.tls.Tls;
import org.jspecify.annotations.Nullable;

/** Serves the SQS protocol on one port. One event thread of its own runs all connections, so that they delay no other listener. */
public final class SqsServer implements Listener {
    /** 1 MiB takes six times as much if each byte is escaped in JSON. */
    static final int MAX_BODY_BYTES = 8 << 20;

    /** SDKs drop an idle connection after 60 s, so they close first. */
    private static final long IDLE_MILLIS = 120_000;

    private static final long REQUEST_MILLIS = 10_000;
    private static final long LINGER_MILLIS = 500;
    private static final long DRAIN_MILLIS = 5_000;
    private static final long CLOSE_SESSIONS_MILLIS = 1_000;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final int HEAP_BYTES_PER_CONNECTION = 16 << 10;
    private static final long REQUEST_BYTES = BufferLimit.HTTP_REQUESTS.bytes();

    /** Executes decoded requests. */
    @FunctionalInterface
    public interface Actions {
        /** Returns the result in the shape of the JSON answer, or fails it with an {@code SqsException}. Must not block. */
        CompletableFuture<Map<String, Object>> answer(SqsRequest request, SqsBackend cluster);
    }

    private record Open(
            ServerSockets sockets,
            ServerSockets.Listening listening,
            HttpConnections connections,
            ClientPool clients) {}

    private final SqsConfig config;
    private final SqsCallers callers;
    private final Actions actions;
    private final int maxConnections;
    private final AtomicReference<@Nullable Open> open = new AtomicReference<>();

    /** Creates a server that does not listen yet. A small heap lowers {@code maxConnections}. */
    public SqsServer(SqsConfig config, SqsCallers callers, Actions actions, int maxConnections) {
        this.config = config;
        this.callers = callers;
        this.actions = actions;
        this.maxConnections = (int) Math.min(maxConnections, HEAP_BYTES / HEAP_BYTES_PER_CONNECTION);
    }

    @Override
    public String protocol() {
        return "sqs";
    }

    @Override
    public void listen(ServerSockets shared, String host, int port) throws IOException {
        listen(shared.tls(), shared.users(), host, port);
    }

    /** As {@link #listen(ServerSockets, String, int)}, outside a node. */
    public void listen(Optional<Tls> tls, LocalUsers users, String host, int port) throws IOException {
        ServerSockets sockets = ServerSockets.forNode(1, "sqs").with(tls).serving(users);
        ClientPool clients = new ClientPool(callers, sockets.nextThread());
        List<String> ownHosts = List.of(host, config.url().orElse(host).replaceFirst("^.*//", ""));
        SqsPort shared = new SqsPort(
                config,
                actions,
                callers,
                clients,
                new BrowserGuard(Loopback.is(host), ownHosts),
                new RequestBudget(REQUEST_BYTES),
                OutputBudget.ofProcess(),
                Randomness.seeded(Randomness.system().bits64()));
        HttpLimits limits = new HttpLimits(
                maxConnections, MAX_BODY_BYTES, IDLE_MILLIS, REQUEST_MILLIS, LINGER_MILLIS, REQUEST_BYTES / 4);
        HttpConnections connections = new HttpConnections(limits, shared::responder);
        try {
            open.set(new Open(sockets, sockets.listen(host, port, connections::accept), connections, clients));
        } catch (IOException e) {
            sockets.close();
            throw e;
        }
    }

    @Override
    public int connectionCount() {
        Open now = open.get();
        return now == null ? 0 : now.connections().count();
    }

    /** Ends long polls with an empty answer, finishes other requests, and closes its sessions. Blocks for up to six seconds. */
    @Override
    public void close() {
        Open closing = open.getAndSet(null);
        if (closing == null) {
            return;
        }
        try (ServerSockets sockets = closing.sockets()) {
            closing.listening().close();
            EventThread thread = sockets.nextThread();
            await(thread, DRAIN_MILLIS, () -> {
                closing.clients().endWaits();
                return closing.connections().drain();
            });
            await(thread, CLOSE_SESSIONS_MILLIS, closing.clients()::close);
        }
    }

    private static void await(EventThread thread, long millis, Supplier<CompletableFuture<Void>> step) {
        CompletableFuture.completedFuture(step)
                .thenComposeAsync(Supplier::get, thread)
                .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS)
                .join();
    }
}
