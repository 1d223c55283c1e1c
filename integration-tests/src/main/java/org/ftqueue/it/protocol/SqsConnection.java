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
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.NodeAddress;

/**
 * One HTTP connection that speaks the JSON encoding of SQS, for loads that cannot afford the CPU time of an SDK. It has one request
 * in flight at most, and its signature is a dummy. Futures complete on a daemon thread that all connections share, so callbacks must
 * not block.
 */
public final class SqsConnection implements AutoCloseable {
    private static final int MOST_ANSWER_BYTES = 1 << 20;
    private static final EventLoopGroup THREAD =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("sqs-client", true), NioIoHandler.newFactory());

    private final Answers answers = new Answers();
    private final ChannelFuture connected;
    private final String headers;

    /** An HTTP status and the body. */
    public record Response(int status, String json) {
        /** Returns the body, or throws {@link IllegalStateException} if the status is not 200. */
        public String orThrow() {
            if (status != 200) {
                throw new IllegalStateException("HTTP status " + status + ": " + json);
            }
            return json;
        }
    }

    /** Begins to connect, over TLS if the address has an identity. A failure is reported by the first call. */
    public SqsConnection(NodeAddress server) {
        headers = "POST / HTTP/1.1\r\nHost: " + server.host() + ":" + server.port()
                + "\r\nContent-Type: application/x-amz-json-1.0\r\nX-Amz-Date: 20260101T000000Z"
                + "\r\nAuthorization: AWS4-HMAC-SHA256 Credential=dummy/20260101/us-east-1/sqs/aws4_request,"
                + " SignedHeaders=host;x-amz-date, Signature=" + "0".repeat(64);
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

    /** Sends a request whose {@code json} is ASCII. The future fails if the connection does; it has no timeout. */
    public CompletableFuture<Response> call(String action, String json, UUID invocationId) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        answers.next = answer;
        String request = headers + "\r\nX-Amz-Target: AmazonSQS." + action + "\r\namz-sdk-invocation-id: "
                + invocationId + "\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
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
