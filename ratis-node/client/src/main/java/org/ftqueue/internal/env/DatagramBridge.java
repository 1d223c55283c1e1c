package org.ftqueue.internal.env;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;

/** A Netty channel as a {@link DatagramEndpoint}. */
final class DatagramBridge extends ChannelInboundHandlerAdapter implements DatagramEndpoint {
    /** Asked for; the system may grant less. */
    private static final int BUFFER_BYTES = 4 << 20;

    private final Handler handler;
    private final byte[] arriving = new byte[MAX_BYTES];
    private Channel channel;

    private DatagramBridge(Handler handler) {
        this.handler = handler;
    }

    static void open(EventLoop loop, Class<? extends Channel> type, Handler handler) {
        new Bootstrap()
                .group(loop)
                .channel(type)
                .option(ChannelOption.SO_RCVBUF, BUFFER_BYTES)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(MAX_BYTES))
                .handler(new DatagramBridge(handler))
                .bind(0)
                .addListener(bound -> {
                    if (!bound.isSuccess()) {
                        loop.execute(() -> handler.failed(
                                "cannot open a UDP socket: " + bound.cause().getMessage()));
                    }
                });
    }

    @Override
    public void send(byte[] bytes, int offset, int count, InetSocketAddress to) {
        ByteBuf buffer = channel.alloc().directBuffer(count);
        buffer.writeBytes(bytes, offset, count);
        channel.writeAndFlush(new DatagramPacket(buffer, to), channel.voidPromise());
    }

    @Override
    public void close() {
        channel.close();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        handler.opened(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        DatagramPacket datagram = (DatagramPacket) message;
        try {
            int count = datagram.content().readableBytes();
            datagram.content().readBytes(arriving, 0, count);
            handler.received(arriving, count);
        } finally {
            datagram.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        handler.burstEnded();
    }

    /** A datagram that could not be sent, or a peer's "port unreachable", is a lost datagram and no more. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The sender tries again in any case.
    }
}
