package org.ftqueue.internal.env;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.ftqueue.tls.Tls;

/** One connection to a node with TLS, until that node has proved who it is. A connection whose handshake fails is closed. */
final class SecuredLink extends ChannelInboundHandlerAdapter {
    private final Tls tls;
    private final ChannelBridge bridge;
    private final Runnable withoutTls;
    private final Runnable again;
    private SslHandler security;

    /**
     * @param withoutTls connects again, for the same handler, to a node that has no TLS yet
     * @param again      connects again, for the same handler, with TLS
     */
    SecuredLink(Tls tls, ChannelBridge bridge, Runnable withoutTls, Runnable again) {
        this.tls = tls;
        this.bridge = bridge;
        this.withoutTls = withoutTls;
        this.again = again;
    }

    void addTo(Channel channel) {
        security = new SslHandler(TlsEngines.toNode(tls, channel.alloc()));
        security.setHandshakeTimeoutMillis(ChannelBridge.HANDSHAKE_MILLIS);
        security.setCloseNotifyFlushTimeoutMillis(ChannelBridge.CLOSE_MILLIS);
        channel.pipeline().addLast(new Listener(), security, this, bridge);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        // So far only the socket is.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent completion)) {
            context.fireUserEventTriggered(event);
        } else if (completion.isSuccess()) {
            try {
                SSLSession session = security.engine().getSession();
                bridge.identify(tls.callerOf(session), Tls.chain(session).get(0));
                context.fireChannelActive();
                context.pipeline().remove(this);
                context.pipeline().remove(Listener.class);
            } catch (CertificateException e) {
                // It was good a moment ago.
                context.close();
                bridge.fail(Optional.of(e.getMessage()));
            }
        } else if (tls.isOptional() && completion.cause() instanceof NotSslRecordException) {
            withoutTls.run();
        } else if (security.engine() instanceof ReferenceCountedOpenSslEngine
                && TlsFailure.isAlert(completion.cause())) {
            tls.fallBackToJdk();
            again.run();
        } else {
            bridge.fail(TlsFailure.seenByClient(completion.cause()));
        }
    }

    /** Sees the handshake as it comes. */
    private final class Listener extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            bridge.heard();
            context.fireChannelRead(message);
        }
    }
}
