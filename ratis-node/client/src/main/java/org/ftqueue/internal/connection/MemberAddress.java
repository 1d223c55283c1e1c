package org.ftqueue.internal.connection;

import java.net.InetSocketAddress;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.NameResolver;

/** Where datagrams for a member of a group go: to each address that its name stands for. Confined to one thread. */
final class MemberAddress {
    private final NodeAddress address;
    private List<InetSocketAddress> sockets = List.of();

    MemberAddress(NodeAddress address) {
        this.address = address;
    }

    /** Empty until the name was looked up; what is not sent is a datagram that got lost. */
    List<InetSocketAddress> sockets() {
        if (sockets.isEmpty()) {
            sockets = NameResolver.system().known(address.host()).stream()
                    .map(host -> new InetSocketAddress(host, address.port()))
                    .toList();
        }
        return sockets;
    }
}
