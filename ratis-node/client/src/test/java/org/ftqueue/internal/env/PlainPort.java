package org.ftqueue.internal.env;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.function.Supplier;

/** A TCP port without TLS for tests of the client, which has no server code. */
public final class PlainPort {
    private PlainPort() {}

    /** Listens on a thread of its own, and returns the task that closes the port and all its connections. */
    public static Runnable open(String host, int port, Supplier<Connection.Handler> handlers) {
        Sockets sockets = Sockets.forClient(1, "plain-port");
        var unused = new ServerBootstrap()
                .group(sockets.eventLoops())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new Sockets.Initializer(
                        channel -> channel.pipeline().addLast(new ChannelBridge(channel, handlers.get()))))
                .bind(host, port)
                .syncUninterruptibly();
        return sockets::close;
    }
}
