package org.ftqueue.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.text.AddressList;
import org.ftqueue.tls.Tls;
import org.jspecify.annotations.Nullable;

/**
 * Host and port of a node's binary port, {@code 127.0.0.1:7201}, or of a member of a sequencer group,
 * {@code udp://127.0.0.1:9000}.
 *
 * @param tls       as whom to connect there; empty for a node that speaks no TLS, and for a group
 * @param clusterId the cluster that a node there must belong to, or else it counts as unreachable; empty for any
 * @param relay     the node through which the connection goes; empty for a direct one
 */
public record NodeAddress(
        Protocol protocol, String host, int port, Optional<Tls> tls, Optional<UUID> clusterId, Optional<Relay> relay) {
    private static final String UDP = "udp://";

    /** A name, or an IPv6 address. A URL, quotes or two addresses must not pass for a host that cannot be reached. */
    private static final Pattern HOST =
            Pattern.compile("[\\p{L}\\p{M}\\p{N}._-]+|(?=.*:.*:)[0-9A-Fa-f:.]+(%[\\w.-]+)?");

    /** What is spoken there. */
    public enum Protocol {
        /** The binary protocol of Raft nodes, over TCP. */
        BINARY,
        /** Datagrams of a sequencer group. */
        UDP
    }

    /**
     * The way to a node whose own address cannot be reached from here: another node of its cluster passes the bytes on.
     *
     * @param entry where any node of the cluster answers, for example a load balancer
     * @param node  the node that is wanted, if it is known; nothing is relayed if this one answers at the entry
     */
    public record Relay(HostAndPort entry, Optional<NodeId> node) {}

    public NodeAddress {
        Objects.requireNonNull(protocol, "protocol");
        Objects.requireNonNull(host, "host");
        if (host.isEmpty() || port < 1 || port > 65535) {
            throw notAnAddress(host + ":" + port);
        }
    }

    public NodeAddress(Protocol protocol, String host, int port) {
        this(protocol, host, port, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A node's binary port. */
    public NodeAddress(String host, int port) {
        this(Protocol.BINARY, host, port);
    }

    /** The same, to be connected to as this one. */
    public NodeAddress as(Optional<Tls> identity) {
        return protocol == Protocol.UDP || identity.equals(tls)
                ? this
                : new NodeAddress(protocol, host, port, identity, clusterId, relay);
    }

    /** The same, where only a node of this cluster will do. */
    public NodeAddress inCluster(Optional<UUID> id) {
        return new NodeAddress(protocol, host, port, tls, id, relay);
    }

    /**
     * The same, reached through whichever node answers at the entry.
     *
     * @hidden
     */
    public NodeAddress through(NodeAddress entry, Optional<NodeId> node) {
        Relay way = new Relay(new HostAndPort(entry.host, entry.port), node);
        return new NodeAddress(protocol, host, port, tls, clusterId, Optional.of(way));
    }

    /** Another node of the same cluster, which is reached in the same way. */
    public NodeAddress another(String hostAndPort) {
        return parse(hostAndPort).as(tls).inCluster(clusterId);
    }

    /** Parses {@code host:port}, with {@code udp://} in front for a member of a group; an IPv6 host stands in brackets. */
    public static NodeAddress parse(String text) {
        return text.startsWith(UDP)
                ? parse(Protocol.UDP, text, text.substring(UDP.length()))
                : parse(Protocol.BINARY, text, text);
    }

    private static NodeAddress parse(Protocol protocol, String text, String hostAndPort) {
        try {
            HostAndPort parsed = HostAndPort.parse(hostAndPort);
            if (HOST.matcher(parsed.host()).matches()) {
                return new NodeAddress(protocol, parsed.host(), parsed.port());
            }
        } catch (IllegalArgumentException notAnAddress) {
            // falls through to the one message for every wrong form
        }
        throw notAnAddress(text);
    }

    private static IllegalArgumentException notAnAddress(String text) {
        return new IllegalArgumentException("'" + text
                + "' is not an address; one looks like 127.0.0.1:7201, that of a sequencer group like"
                + " udp://127.0.0.1:9000");
    }

    /**
     * Parses addresses separated by commas, semicolons or white space. All of them are of one kind; {@code udp://} in front of
     * the first is enough.
     */
    public static List<NodeAddress> parseList(String text) {
        List<NodeAddress> addresses = new ArrayList<>();
        for (String part : AddressList.split(text)) {
            NodeAddress address = parse(part);
            boolean udp = address.protocol == Protocol.UDP;
            boolean first = addresses.isEmpty();
            if (udp && !first && addresses.get(0).protocol != Protocol.UDP) {
                throw new IllegalArgumentException("'" + text + "' mixes a Raft cluster and a sequencer group (" + UDP
                        + "); give the addresses of only one of them");
            }
            addresses.add(first ? address : new NodeAddress(addresses.get(0).protocol, address.host, address.port));
        }
        return List.copyOf(addresses);
    }

    /** What {@link #parseList} reads. */
    public static String join(List<NodeAddress> addresses) {
        return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(", "));
    }

    /** Without the protocol. */
    public String hostAndPort() {
        return new HostAndPort(host, port).toString();
    }

    /** Written out, like {@link #hashCode}: the first call of the generated one slows the start of each command. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeAddress that
                && protocol == that.protocol
                && host.equals(that.host)
                && port == that.port
                && tls.equals(that.tls)
                && clusterId.equals(that.clusterId)
                && relay.equals(that.relay);
    }

    @Override
    public int hashCode() {
        return Objects.hash(protocol, host, port, tls, clusterId, relay);
    }

    @Override
    public String toString() {
        return (protocol == Protocol.UDP ? UDP : "") + hostAndPort();
    }
}
