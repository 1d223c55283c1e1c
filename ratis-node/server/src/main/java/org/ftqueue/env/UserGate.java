package org.ftqueue.env;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.ftqueue.internal.env.UserRefusal;

/**
 * Holds each accepted connection until {@link LocalUsers} has judged its caller. It is a handler of the listening channel, ahead of the one
 * that registers connections. So nothing is read from a connection that waits, and an open connection has no further handler.
 */
final class UserGate extends ChannelInboundHandlerAdapter {
    private final LocalUsers users;

    UserGate(LocalUsers users) {
        this.users = users;
    }

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        Channel connection = (Channel) accepted;
        SocketAddress local = connection.localAddress();
        SocketAddress remote = connection.remoteAddress();
        if (local == null || remote == null) {
            discard(connection);
            return;
        }
        var unused = users.check(local, remote).whenComplete((verdict, failure) -> {
            if (failure == null) {
                passOn(port, connection, verdict);
            } else {
                discard(connection);
            }
        });
    }

    private static void passOn(ChannelHandlerContext port, Channel connection, Optional<UserRefusal> verdict) {
        verdict.ifPresent(connection.attr(UserRefusal.KEY)::set);
        try {
            port.executor().execute(() -> {
                if (port.channel().isOpen()) {
                    port.fireChannelRead(connection);
                } else {
                    discard(connection);
                }
            });
        } catch (RejectedExecutionException stopped) {
            discard(connection);
        }
    }

    /** A channel without an event loop cannot be closed in another way. */
    private static void discard(Channel connection) {
        connection.unsafe().closeForcibly();
    }
}
