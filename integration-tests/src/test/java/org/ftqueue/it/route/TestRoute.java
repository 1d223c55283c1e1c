package org.ftqueue.it.route;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Item;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.protocol.Json;

/** A web application on loopback. It checks the secret and answers probes; the test answers the jobs. Thread-safe. */
public final class TestRoute implements AutoCloseable {
    public static final String SECRET = "kq3/Zr8+Vw1xYt5Lm0Ab7Cd9";
    public static final Reply DONE = Reply.json("{'outcome':'done'}");

    /** Closes the connection. */
    static final Reply NONE = new Reply(0, "");

    private final int port = FreePorts.take(1).remove();
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("test-route"));
    private final List<Request> jobs = new CopyOnWriteArrayList<>();
    private final AtomicInteger intercepted = new AtomicInteger();
    private final Jobs handler;
    private volatile Optional<Reply> middleware = Optional.empty();
    private volatile HttpServer server;

    /** May block, until the route is closed. */
    @FunctionalInterface
    public interface Jobs {
        Reply answer(Request job) throws Exception;
    }

    /** {@code headers} ignores the case of names. */
    public record Request(String query, String body, Map<String, List<String>> headers) {
        public String field(String name) {
            return String.valueOf(Json.object(body).get(name));
        }

        public Map<?, ?> checkpoints() {
            return (Map<?, ?>) Json.object(body).get("checkpoints");
        }
    }

    /** An answer of the application. */
    public record Reply(int status, String body, Map<String, String> headers) {
        public Reply(int status, String body) {
            this(status, body, Map.of());
        }

        /** Returns a success, with double quotes for single ones. */
        public static Reply json(String body) {
            return new Reply(200, body.replace('\'', '"'));
        }
    }

    public TestRoute(Jobs handler) throws IOException {
        this.handler = handler;
        listen();
    }

    public String url() {
        return "http://127.0.0.1:" + port + "/jobs";
    }

    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 200);
        server.createContext("/", this::serve);
        server.setExecutor(threads);
        server.start();
    }

    void stopListening() {
        server.stop(0);
    }

    /** Gives this answer to every request; null ends that. */
    void intercept(Reply all) {
        middleware = Optional.ofNullable(all);
    }

    int intercepted() {
        return intercepted.get();
    }

    /** Returns the requests that have reached the handler. */
    List<Request> jobs() {
        return jobs;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = answer(new Request(
                    exchange.getRequestURI().getQuery(),
                    Item.text(exchange.getRequestBody().readAllBytes()),
                    exchange.getRequestHeaders()));
            if (!reply.equals(NONE)) {
                reply.headers().forEach(exchange.getResponseHeaders()::add);
                // On a connection that stays open, Nagle's algorithm would delay each body.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(Item.of(reply.body()));
            }
        }
    }

    private Reply answer(Request request) {
        Optional<Reply> forAll = middleware;
        if (forAll.isPresent()) {
            intercepted.incrementAndGet();
            return forAll.get();
        } else if (!List.of("Bearer " + SECRET).equals(request.headers().get("Authorization"))) {
            return new Reply(401, "");
        } else if (request.body().equals("{\"probe\":true}")) {
            return DONE;
        }
        jobs.add(request);
        try {
            return handler.answer(request);
        } catch (Exception e) {
            return new Reply(500, e.toString());
        }
    }

    @Override
    public void close() {
        stopListening();
        threads.shutdownNow();
    }
}
