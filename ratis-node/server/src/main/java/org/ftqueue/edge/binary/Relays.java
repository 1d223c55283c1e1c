package org.ftqueue.edge.binary;

import java.net.InetAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.env.Sockets;

/** Opens and counts the {@link Relay relays} of a node. A relay leads only to the binary port of a node of this cluster. Thread-safe. */
final class Relays {
    private static final int CONNECT_MILLIS = 1_000;

    /** Most addresses of one name that are greeted. */
    private static final int MAX_ADDRESSES = 4;

    private final Sockets sockets;
    private final NodeDirectory node;
    private final RelayCounts counts = new RelayCounts();

    /**
     * Creates the relays of a node.
     *
     * @param sockets on whose threads the clients' connections live, secured as this node
     */
    Relays(Sockets sockets, NodeDirectory node) {
        this.sockets = sockets;
        this.node = node;
    }

    /** Tells whether this is the binary address of a member, exactly as the cluster reports it. */
    boolean isMember(HostAndPort address) {
        return node.membership().members().stream()
                .anyMatch(member -> member.endpoints().binary().equals(address.toString()));
    }

    /**
     * Connects the relay, or makes it fail. Call it on the relay's thread.
     *
     * @param admin whether the caller may also reach a node of this cluster that is no member, such as one that waits to be added
     */
    void open(Relay relay, Identity caller, boolean admin) {
        if (!counts.acquire(caller, admin)) {
            relay.fail(
                    Reason.BUSY,
                    "node " + node.self() + " relays at most " + RelayCounts.MAX_RELAYS + " connections, and "
                            + RelayCounts.MAX_OF_IDENTITY + " for one client name; close some, or try again later");
            return;
        }
        relay.onEnd(() -> counts.release(caller));
        if (isMember(relay.target())) {
            connect(relay, relay.target());
        } else if (admin) {
            var unused = NameResolver.system()
                    .addresses(relay.target().host())
                    .exceptionally(unknown -> List.of())
                    .thenAcceptAsync(
                            found -> greetNext(
                                    relay, found.stream().limit(MAX_ADDRESSES).iterator()),
                            relay.client().thread());
        } else {
            refuse(relay);
        }
    }

    /** Relays to the very IP address that answered the greeting: the name could lead to another server a moment later. */
    private void greetNext(Relay relay, Iterator<InetAddress> addresses) {
        if (!addresses.hasNext()) {
            refuse(relay);
            return;
        }
        HostAndPort address = new HostAndPort(
                addresses.next().getHostAddress(), relay.target().port());
        ClusterGreeting.send(sockets, relay.client().thread(), address, node.clusterId(), ours -> {
            if (ours) {
                connect(relay, address);
            } else {
                greetNext(relay, addresses);
            }
        });
    }

    private void refuse(Relay relay) {
        relay.fail(Reason.WRONG_CLUSTER, "no node of cluster " + node.cluster() + " answers at " + relay.target());
    }

    private void connect(Relay relay, HostAndPort target) {
        sockets.with(Optional.empty())
                .connect(relay.client().thread(), target.host(), target.port(), CONNECT_MILLIS, relay);
    }
}
