package org.ftqueue.env;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.ftqueue.internal.env.ChannelBridge;
import org.ftqueue.internal.env.TlsEngines;
import org.ftqueue.internal.env.TlsFailure;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.tls.Tls;

/**
 * One connection to a port with TLS, until it is known who calls. The first byte tells whether the caller speaks TLS. Only then
 * does this connection cost more than its socket, and {@link Handshakes} bounds how many such there are.
 */
public abstract class SecuredPort extends ChannelInboundHandlerAdapter {
    private final Tls tls;
    private final Handshakes handshakes;
    private final boolean certified;
    private final String[] protocols;
    private Optional<Future<?>> silence = Optional.empty();
    private Optional<SslHandler> security = Optional.empty();
    private Optional<Handshakes.Begun> begun = Optional.empty();
    private boolean refused;

    /** Who calls, or that it does not matter. */
    private boolean known;

    /**
     * @param sockets   which have TLS
     * @param certified whether callers need a certificate
     * @param protocols spoken here, for callers that ask in the handshake; none to leave that open
     */
    protected SecuredPort(ServerSockets sockets, boolean certified, String... protocols) {
        this.tls = sockets.tls().orElseThrow();
        this.handshakes = sockets.handshakes();
        this.certified = certified;
        this.protocols = protocols;
    }

    /** Whether callers without a certificate are admitted all the same, because they may have an access key. */
    protected boolean takesKeys() {
        return false;
    }

    /** To be called when a caller without a certificate has shown a good access key. Any thread. */
    public static void identified(Channel channel) {
        ChannelBridge.identified(channel);
    }

    /** Counts the connection for the holder of its access key, and returns the refusal if that has too many. Any thread. */
    public static Optional<String> countFor(Channel channel, String client) {
        return ChannelBridge.countFor(channel, client);
    }

    /** Takes the place of this handler; what the caller has sent follows. */
    protected abstract void admitted(ChannelHandlerContext context, Caller caller);

    /** Tells the caller why, and closes; what it sends comes here and is dropped unless something takes this place. */
    protected abstract void refused(ChannelHandlerContext context, String why);

    @Override
    public void channelActive(ChannelHandlerContext context) {
        silence = Optional.of(context.executor()
                .schedule(() -> silent(context), ChannelBridge.HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Whoever speaks TLS begins at once; a person at a port that takes lines may think first. */
    private void silent(ChannelHandlerContext context) {
        if (tls.isOptional()) {
            admitted(context, Caller.PLAIN);
        } else {
            context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (refused || !bytes.isReadable()) {
            bytes.release();
            return;
        }
        if (Tls.isHandshake(bytes.getUnsignedByte(bytes.readerIndex()))) {
            begin(context, bytes);
        } else if (tls.isOptional()) {
            admitted(context, Caller.PLAIN);
            context.pipeline().fireChannelRead(bytes);
        } else {
            silence.ifPresent(timer -> timer.cancel(false));
            refuse(
                    context,
                    "this port speaks TLS only: connect over TLS"
                            + (certified
                                    ? ", with a certificate of this cluster" + (takesKeys() ? " or an access key" : "")
                                    : ""));
            context.pipeline().fireChannelRead(bytes);
        }
    }

    private void begin(ChannelHandlerContext context, ByteBuf bytes) {
        Channel channel = context.channel();
        begun = handshakes.begin(channel.remoteAddress());
        if (begun.isEmpty()) {
            bytes.release();
            tls.report("too many TLS connections have not authenticated yet; some are refused");
            context.close();
            return;
        }
        SslHandler handler = new SslHandler(engine(channel, bytes));
        handler.setHandshakeTimeoutMillis(ChannelBridge.HANDSHAKE_MILLIS);
        handler.setCloseNotifyFlushTimeoutMillis(ChannelBridge.CLOSE_MILLIS);
        security = Optional.of(handler);
        silence.ifPresent(timer -> timer.cancel(false));
        context.pipeline().addBefore(context.name(), null, handler);
        context.pipeline().fireChannelRead(bytes);
    }

    private SSLEngine engine(Channel channel, ByteBuf hello) {
        boolean halfOpen = channel.config().getOption(ChannelOption.ALLOW_HALF_CLOSURE);
        if (certified && protocols.length == 0 && !halfOpen && !TlsEngines.asksForJdk(hello)) {
            return TlsEngines.toCaller(tls, channel.alloc());
        }
        // BoringSSL ends both directions at once.
        SSLEngine engine = tls.serverEngine(certified);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent completion) {
            if (completion.isSuccess()) {
                judge(context);
            } else {
                tls.report(context.channel().remoteAddress(), TlsFailure.seenByServer(completion.cause()));
            }
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    private void judge(ChannelHandlerContext context) {
        try {
            Caller caller = admit(context.channel());
            if (certified && caller.equals(Caller.ANONYMOUS) && !takesKeys() && !tls.isOptional()) {
                throw new CertificateException("this port requires a certificate, and the caller presented none");
            }
            if (!caller.equals(Caller.ANONYMOUS)) {
                // In the mode 'optional', a certificate counts whichever user presents it.
                context.channel().attr(UserCheck.KEY).set(null);
            }
            known = !certified || !caller.equals(Caller.ANONYMOUS) || tls.isOptional();
            admitted(context, caller);
        } catch (CertificateException e) {
            refuse(context, e.getMessage());
        }
    }

    private Caller admit(Channel channel) throws CertificateException {
        // Past all handlers: gRPC would wait for its streams to end.
        ChannelHandlerContext socket = channel.pipeline().firstContext();
        Admission.Ticket ticket =
                tls.admission().atClientPort(security.orElseThrow().engine().getSession(), socket::close);
        channel.attr(ChannelBridge.TICKET).set(ticket);
        channel.closeFuture().addListener(closed -> ticket.close());
        return ticket.caller();
    }

    /** Once the caller is let in, or is told why not, or has gone. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        silence.ifPresent(timer -> timer.cancel(false));
        if (known) {
            begun.ifPresent(Handshakes.Begun::end);
        } else if (begun.isPresent()) {
            context.channel().attr(ChannelBridge.ON_IDENTIFIED).set(begun.get()::end);
            context.channel().closeFuture().addListener(closed -> identified(context.channel()));
        }
    }

    private void refuse(ChannelHandlerContext context, String why) {
        tls.report(context.channel().remoteAddress(), why);
        refused = true;
        refused(context, why);
    }
}
