package org.ftqueue.edge.grpc;

import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.Listener;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.chat.PasswordThread;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Clock;

/**
 * Listens for gRPC clients, on the event threads that all servers share. Only this class and {@link GrpcPort} know Netty
 * as {@link ServerSockets} does, because gRPC takes its event threads in that form.
 *
 * <p>Bounded: a connection has {@link #MAX_CALLS} calls open, each with a message of {@link #MAX_MESSAGE_BYTES}; a call
 * whose response the client does not read stays open.
 */
public final class GrpcServer implements Listener {
    /** Room for the largest push, and then some, so that one that is a little too large is refused with a reason. */
    static final int MAX_MESSAGE_BYTES = 2 << 20;

    /** As many as a session may have unanswered. */
    static final int MAX_CALLS = 256;

    private static final int FLOW_WINDOW_BYTES = 1 << 20;
    private static final int HANDSHAKE_SECONDS = 10;
    private static final int MOST_FREQUENT_PING_SECONDS = 10;
    private static final int PING_AFTER_SECONDS = 60;
    private static final int PING_TIMEOUT_SECONDS = 20;
    private static final long FAREWELL_MILLIS = 200;

    /** Held, because levels of loggers that nobody holds are forgotten. */
    private static final Logger LIBRARY = Logger.getLogger("io.grpc");

    static {
        // At lower levels it tells with stack traces what strangers send.
        LIBRARY.setLevel(Level.SEVERE);
    }

    private final NodeDirectory node;
    private final PasswordThread passwords;
    private final KeyCheck keys;
    private final OpenRequests requests;
    private final AtomicInteger connections = new AtomicInteger();
    private QueuesService queues;
    private ChatService chat;
    private EndWaits ends;
    private Server server;

    /** @param passwords not closed with the server */
    public GrpcServer(NodeDirectory node, RequestRouter router, PasswordThread passwords, KeyCheck keys) {
        this.node = node;
        this.keys = keys;
        this.passwords = passwords;
        this.requests = new OpenRequests(router);
    }

    @Override
    public String protocol() {
        return "grpc";
    }

    @Override
    public void listen(ServerSockets sockets, String host, int port) throws IOException {
        Calls calls = new Calls(node.local(), requests, sockets::nextThread);
        queues = new QueuesService(node, calls);
        ends = new EndWaits(node, calls, Clock.system());
        chat = new ChatService(node.local(), calls, passwords);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(host, port))
                .bossEventLoopGroup(sockets.eventLoops())
                .workerEventLoopGroup(sockets.eventLoops())
                .channelFactory(sockets::newPort)
                .withOption(ChannelOption.SO_BACKLOG, ServerSockets.BACKLOG)
                // Nothing behind this server blocks, so no other thread is needed.
                .directExecutor()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                // A client that vanished without a word is found out, and its waits end.
                .keepAliveTime(PING_AFTER_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(MOST_FREQUENT_PING_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addStreamTracerFactory(MessageProgress.factory(sockets))
                .addTransportFilter(new ConnectionCounter())
                .intercept(new CallOrigin(node, keys, sockets::currentThread))
                .addService(MessageGuard.before(queues))
                .addService(MessageGuard.before(new WorkService(calls, ends)))
                .addService(MessageGuard.before(chat))
                .addService(MessageGuard.before(ProtoReflectionServiceV1.newInstance()));
        if (sockets.tls().isPresent() || sockets.users().checks()) {
            builder.protocolNegotiator(new GrpcPort(sockets)).intercept(new CallerCheck());
        }
        server = builder.build();
        try {
            server.start();
        } catch (IOException e) {
            throw ServerSockets.cannotListen(host, port, e.getCause() == null ? e : e.getCause());
        }
    }

    /** How many clients are connected. Any thread. */
    @Override
    public int connectionCount() {
        return connections.get();
    }

    private final class ConnectionCounter extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes connection) {
            connections.incrementAndGet();
            return connection;
        }

        @Override
        public void transportTerminated(Attributes connection) {
            connections.decrementAndGet();
        }
    }

    /** Where it listens; another port than it was told if it was told 0. */
    int port() {
        return server.getPort();
    }

    /**
     * Accepts nobody any more, and gives what is on the way a moment to be answered. Then the answer is that the outcome
     * is unknown; calls that are open even after that are cut off.
     */
    @Override
    public void close() {
        if (server == null) {
            return;
        }
        server.shutdown();
        String stopping = "node " + node.self() + " is stopping";
        queues.endWaits(Status.UNAVAILABLE.withDescription(stopping));
        ends.endAll(Outcome.rejected(Reason.STOPPING, stopping));
        chat.endReceiving(Status.UNAVAILABLE.withDescription(stopping));
        try {
            if (!server.awaitTermination(FAREWELL_MILLIS, TimeUnit.MILLISECONDS)) {
                requests.answerAll(new Outcome.Unknown(stopping));
                server.awaitTermination(FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            server.shutdownNow();
        }
    }
}
