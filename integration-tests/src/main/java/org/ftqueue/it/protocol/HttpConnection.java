package org.ftqueue.it.protocol;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.NodeAddress;

/**
 * One HTTP/1.1 connection with at most one request in flight. Futures complete on a daemon thread that all connections share, so
 * callbacks must not block.
 */
public final class HttpConnection implements AutoCloseable {
    private static final int MOST_ANSWER_BYTES = 1 << 20;
    private static final EventLoopGroup THREAD = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("http-client", true), NioIoHandler.newFactory());

    private final Answers answers = new Answers();
    private final ChannelFuture connected;

    /** An HTTP status and the body. */
    public record Response(int status, String body) {
        /** Returns the body, or throws {@link IllegalStateException} if the status is not 200. */
        public String orThrow() {
            if (status != 200) {
                throw new IllegalStateException("HTTP status " + status + ": " + body);
            }
            return body;
        }
    }

    /** Begins to connect, over TLS if the address has an identity. A failure is reported by the first call. */
    public HttpConnection(NodeAddress server) {
        connected = new Bootstrap()
                .group(THREAD)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        server.tls().ifPresent(tls -> channel.pipeline().addLast(new SslHandler(tls.clientEngine())));
                        channel.pipeline()
                                .addLast(
                                        new HttpResponseDecoder(),
                                        new HttpObjectAggregator(MOST_ANSWER_BYTES),
                                        answers);
                    }
                })
                .connect(server.host(), server.port());
    }

    /** Sends a complete request, which is ASCII. The future fails if the connection does; it has no timeout. */
    public CompletableFuture<Response> send(String request) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        answers.next = answer;
        Channel channel = connected.channel();
        connected.addListener(ready -> channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), request))
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        answer.completeExceptionally(written.cause());
                    }
                }));
        return answer;
    }

    /** Begins to close the connection, which fails a request in flight. */
    @Override
    public void close() {
        var unused = connected.channel().close();
    }

    private static final class Answers extends SimpleChannelInboundHandler<FullHttpResponse> {
        private volatile CompletableFuture<Response> next = new CompletableFuture<>();

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            if (response.decoderResult().isFailure()) {
                next.completeExceptionally(response.decoderResult().cause());
            } else {
                next.complete(new Response(
                        response.status().code(), response.content().toString(StandardCharsets.UTF_8)));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            next.completeExceptionally(new IOException("the connection was closed"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            next.completeExceptionally(cause);
        }
    }
}
