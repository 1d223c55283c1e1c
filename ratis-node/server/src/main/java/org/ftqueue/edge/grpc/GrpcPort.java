package org.ftqueue.edge.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AsciiString;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.SecuredPort;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Caller;

/**
 * Lets gRPC begin on a connection when it is known who calls. One that is not let in gets gRPC as well, since
 * only so can it be told: {@link CallerCheck} refuses its calls.
 */
final class GrpcPort implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final long REFUSED_SECONDS = 10;

    /** In which callers without a certificate have to make a call with a good access key, or with the user's secret. */
    private static final long KEY_SECONDS = 10;

    private final ServerSockets sockets;

    GrpcPort(ServerSockets sockets) {
        this.sockets = sockets;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(sockets.tls().isPresent() ? "https" : "http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return sockets.tls().isPresent() ? new Negotiation(sockets, connection) : new Plain(connection);
    }

    @Override
    public void close() {
        // Holds nothing.
    }

    private static final class Negotiation extends SecuredPort {
        private final GrpcHttp2ConnectionHandler connection;
        private final boolean optional;

        Negotiation(ServerSockets sockets, GrpcHttp2ConnectionHandler connection) {
            super(sockets, true, "h2");
            this.connection = connection;
            this.optional = sockets.tls().orElseThrow().isOptional();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            // gRPC says that it could begin.
            if (!(event instanceof ProtocolNegotiationEvent)) {
                super.userEventTriggered(context, event);
            }
        }

        @Override
        protected boolean takesKeys() {
            return true;
        }

        @Override
        protected void admitted(ChannelHandlerContext context, Caller caller) {
            Attributes.Builder known = Attributes.newBuilder()
                    .set(CallerCheck.CALLER, caller)
                    .set(CallerCheck.COUNT, client -> countFor(context.channel(), client));
            if (caller.equals(Caller.ANONYMOUS) && !optional) {
                Future<?> end =
                        context.executor().schedule(() -> context.channel().close(), KEY_SECONDS, TimeUnit.SECONDS);
                known.set(CallerCheck.IDENTIFIED, () -> {
                    end.cancel(false);
                    identified(context.channel());
                });
            }
            admit(context, connection, known);
        }

        @Override
        protected void refused(ChannelHandlerContext context, String why) {
            refuse(context, connection, why);
        }
    }

    /** Waits for gRPC's signal that it could begin. */
    private static final class Plain extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler connection;

        Plain(GrpcHttp2ConnectionHandler connection) {
            this.connection = connection;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ProtocolNegotiationEvent) {
                admit(context, connection, Attributes.newBuilder());
            }
        }
    }

    /** Lets the caller in. If users are checked, {@link CallerCheck} does so for each call. */
    private static void admit(
            ChannelHandlerContext context, GrpcHttp2ConnectionHandler connection, Attributes.Builder known) {
        Channel channel = context.channel();
        UserCheck user = channel.attr(UserCheck.KEY).get();
        if (user != null) {
            Future<?> end =
                    context.executor().schedule(() -> closeUnlessServed(channel, user), KEY_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> end.cancel(false));
            known.set(CallerCheck.USER, new CallerCheck.User(user, channel.eventLoop(), () -> end.cancel(false)));
        }
        begin(context, connection, known);
    }

    private static void closeUnlessServed(Channel channel, UserCheck user) {
        var unused = user.refusal("").whenComplete((refusal, failure) -> {
            if (failure != null || refusal.isPresent()) {
                var unusedClose = channel.close();
            }
        });
    }

    private static void refuse(ChannelHandlerContext context, GrpcHttp2ConnectionHandler connection, String why) {
        begin(context, connection, Attributes.newBuilder().set(CallerCheck.REFUSAL, why));
        context.executor().schedule(() -> context.channel().close(), REFUSED_SECONDS, TimeUnit.SECONDS);
    }

    private static void begin(
            ChannelHandlerContext context, GrpcHttp2ConnectionHandler connection, Attributes.Builder known) {
        Attributes attributes = known.set(
                        Grpc.TRANSPORT_ATTR_REMOTE_ADDR, context.channel().remoteAddress())
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, context.channel().localAddress())
                .build();
        context.pipeline()
                .replace(context.handler(), null, InternalProtocolNegotiators.grpcNegotiationHandler(connection));
        context.pipeline()
                .fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(
                        InternalProtocolNegotiationEvent.getDefault(), attributes));
    }
}
