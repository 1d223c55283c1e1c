package org.ftqueue.env;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import org.ftqueue.internal.env.UserCheck;

/** Gives each accepted connection its {@link UserCheck}. It is a handler of the listening channel, ahead of the one that registers connections. */
final class UserGate extends ChannelInboundHandlerAdapter {
    private final LocalUsers.Port users;

    UserGate(LocalUsers.Port users) {
        this.users = users;
    }

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        Channel connection = (Channel) accepted;
        SocketAddress local = connection.localAddress();
        SocketAddress remote = connection.remoteAddress();
        if (local == null || remote == null) {
            // A channel without an event loop cannot be closed in another way.
            connection.unsafe().closeForcibly();
            return;
        }
        connection.attr(UserCheck.KEY).set(users.check(local, remote));
        port.fireChannelRead(connection);
    }
}
