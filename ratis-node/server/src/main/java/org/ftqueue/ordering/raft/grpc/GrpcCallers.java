package org.ftqueue.ordering.raft.grpc;

import java.io.Closeable;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNames;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.ftqueue.internal.env.InputBudget;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.ordering.raft.rpc.Newcomers;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RequestHeader;
import org.ftqueue.tls.Tls;

/**
 * Finds out who has called the Raft port before gRPC begins on the connection. A caller that is not admitted gets gRPC too, so that
 * {@link GrpcCallCheck} can tell it why. Thread-safe; each connection is handled on its event loop.
 */
final class GrpcCallers implements InternalProtocolNegotiator.ProtocolNegotiator {
    /** From a refusal until its connection is closed. The caller then connects again, perhaps with a new certificate. */
    private static final long REFUSED_MILLIS = 500;

    private final PeerSecurity security;
    private final Optional<Tls> tls;
    private final Newcomers newcomers = new Newcomers();

    /** @param security of a node that checks its callers */
    GrpcCallers(PeerSecurity security) {
        this.security = security;
        this.tls = security.tls();
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) throws IOException {
                Negotiation negotiation = new Negotiation(channel, grpc);
                channel.pipeline().addFirst(negotiation);
                newcomers.add(negotiation);
                Future<?> unused = channel.closeFuture().addListener(closed -> negotiation.endProof());
            }
        };
    }

    @Override
    public void close() {
        // gRPC closes the connections.
    }

    private final class Negotiation extends ChannelInboundHandlerAdapter implements Closeable {
        private final Channel channel;
        private final GrpcHttp2ConnectionHandler grpc;
        private final Future<?> deadline;

        Negotiation(Channel channel, GrpcHttp2ConnectionHandler grpc) {
            this.channel = channel;
            this.grpc = grpc;
            this.deadline = closeAfter(Newcomers.PROOF_MILLIS);
        }

        /** Gets the first bytes, which tell whether the caller speaks TLS. */
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (!bytes.isReadable() || channel.pipeline().get(SslHandler.class) != null) {
                bytes.release();
                return;
            }
            if (tls.isPresent() && Tls.isHandshake(bytes.getUnsignedByte(bytes.readerIndex()))) {
                SSLEngine engine = tls.get().serverEngine(true);
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {ApplicationProtocolNames.HTTP_2});
                engine.setSSLParameters(parameters);
                channel.pipeline().addFirst(new SslHandler(engine));
            } else if (tls.map(Tls::isOptional).orElse(true)) {
                beginPlain();
            } else {
                refuse(PeerSecurity.NO_TLS);
            }
            channel.pipeline().fireChannelRead(bytes);
        }

        /** The proof of the caller's user comes with its first request. Until then, the bytes count as an unfinished message. */
        private void beginPlain() {
            UserCheck user = security.userOf(channel.localAddress(), channel.remoteAddress());
            if (user.equals(UserCheck.NONE)) {
                endProof();
                beginGrpc(Attributes.newBuilder());
                return;
            }
            Unproved unproved = new Unproved(user, this);
            channel.pipeline().addFirst(unproved);
            beginGrpc(Attributes.newBuilder().set(GrpcCallCheck.USER, unproved));
        }

        /** Drops all other events, among them gRPC's signal to begin. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    admit(channel.pipeline().get(SslHandler.class).engine().getSession());
                } else {
                    security.handshakeFailed(channel.remoteAddress(), handshake.cause());
                }
            }
        }

        private void admit(SSLSession session) {
            try {
                Admission.Ticket ticket = tls.orElseThrow().admission().atRaftPort(session, this::close);
                Future<?> unused = channel.closeFuture().addListener(closed -> ticket.close());
                endProof();
                beginGrpc(Attributes.newBuilder()
                        .set(GrpcCallCheck.NODE, ticket.caller().name()));
            } catch (CertificateException e) {
                refuse(String.valueOf(e.getMessage()));
            }
        }

        private void refuse(String why) {
            tls.orElseThrow().report(channel.remoteAddress(), why);
            tell(why);
        }

        private void tell(String why) {
            CompletableFuture<Void> told = new CompletableFuture<>();
            Future<?> unused = told.thenRun(() -> {
                Future<?> unusedTimer = closeAfter(REFUSED_MILLIS);
            });
            beginGrpc(Attributes.newBuilder().set(GrpcCallCheck.REFUSAL, new GrpcCallCheck.Refusal(why, told)));
        }

        private void beginGrpc(Attributes.Builder caller) {
            channel.pipeline().replace(this, null, InternalProtocolNegotiators.grpcNegotiationHandler(grpc));
            channel.pipeline()
                    .fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(
                            InternalProtocolNegotiationEvent.getDefault(), caller.build()));
        }

        private void endProof() {
            deadline.cancel(false);
            newcomers.remove(this);
        }

        private Future<?> closeAfter(long millis) {
            return channel.eventLoop().schedule(this::close, millis, TimeUnit.MILLISECONDS);
        }

        /** Closes the socket past all handlers, since gRPC would wait for its streams to end. Any thread. */
        @Override
        public void close() {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) {
                Future<?> unused = first.close();
            }
        }
    }

    /** Is in the pipeline of a connection without TLS until the caller's user is served. */
    private static final class Unproved extends ChannelInboundHandlerAdapter implements GrpcCallCheck.User {
        private final UserCheck user;
        private final Negotiation connection;
        private final InputBudget.Share input;
        private final AtomicBoolean served = new AtomicBoolean();
        private int receivedBytes;

        Unproved(UserCheck user, Negotiation connection) {
            this.user = user;
            this.connection = connection;
            this.input = InputBudget.ofProcess().open(why -> connection.close());
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            receivedBytes = Math.addExact(receivedBytes, ((ByteBuf) message).readableBytes());
            input.received(receivedBytes);
            context.fireChannelRead(message);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            input.close();
        }

        @Override
        public Optional<String> refusal(Object request) throws IOException {
            if (served.get()) {
                return Optional.empty();
            }
            Optional<String> refusal = PeerSecurity.awaitVerdict(user, RequestHeader.proof(request));
            if (refusal.isPresent()) {
                Future<?> unused = connection.closeAfter(REFUSED_MILLIS);
            } else if (served.compareAndSet(false, true)) {
                connection.endProof();
                connection.channel.eventLoop().execute(this::leave);
            }
            return refusal;
        }

        /** A closed connection has no handlers any more. */
        private void leave() {
            if (connection.channel.pipeline().context(this) != null) {
                connection.channel.pipeline().remove(this);
            }
        }
    }
}
