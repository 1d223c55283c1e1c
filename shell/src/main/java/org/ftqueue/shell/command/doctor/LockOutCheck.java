package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.Loopback;
import org.ftqueue.env.SocketTable;
import org.ftqueue.env.UserIds;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Says whom the upgrade to 0.10.0 will lock out, as far as that can be seen: other users at a node without TLS, and a scrape of the metrics
 * without a key. {@link AccessCheck} reports TLS without access control.
 *
 * @param allowed the users that the cluster's file allows already
 */
record LockOutCheck(Supplier<ClusterView> look, Supplier<Exposure> exposure, List<String> allowed, Sockets sockets)
        implements Check {
    private static final String ALLOW = "before you upgrade the node, give it the variable FTQ_ALLOW_USERS=";

    /** Lists the TCP sockets of this machine. */
    @FunctionalInterface
    interface Sockets {
        List<SocketTable.Row> rows() throws IOException;
    }

    @Override
    public String name() {
        return "upgrade";
    }

    @Override
    public List<Finding> examine() throws IOException {
        ClusterView view = look.get();
        List<Finding> findings = new ArrayList<>();
        for (NodeStatus node : view.answering()) {
            if (!node.levels().node().isAtLeast(Level.NINTH) && !exposure.get().tls()) {
                otherUsers(node.id(), ports(view, node.id())).ifPresent(findings::add);
            }
        }
        boolean beforeRaise = view.leader()
                .filter(leader -> !leader.levels().cluster().isAtLeast(Level.NINTH))
                .isPresent();
        boolean hasMetrics = view.members().stream()
                .anyMatch(member -> member.endpoints().flatMap(Endpoints::http).isPresent());
        if (beforeRaise && hasMetrics && exposure.get().tls()) {
            findings.add(warning(
                    "with access control at level 9, /metrics and the console answer no caller without an access key",
                    "before 'ftq cluster upgrade', give Prometheus a key, as the change log says"));
        }
        return findings;
    }

    /** Returns the ports of a node that only its own machine can reach; none for another node. */
    private static Set<Integer> ports(ClusterView view, NodeId node) {
        Stream<String> addresses = view.members().stream()
                .filter(member -> member.id().equals(Optional.of(node)))
                .flatMap(member -> member.endpoints().stream())
                .flatMap(ends -> Stream.concat(
                        Stream.of(ends.raft(), ends.binary()),
                        Stream.of(ends.grpc(), ends.line(), ends.http(), view.sqsAddress(node))
                                .flatMap(Optional::stream)));
        return addresses
                .map(HostAndPort::parse)
                .filter(address -> Loopback.is(address.host()))
                .map(HostAndPort::port)
                .collect(Collectors.toSet());
    }

    /** A node that listens beyond loopback runs with {@code --insecure}, and so goes on serving everybody. */
    private Optional<Finding> otherUsers(NodeId node, Set<Integer> ports) throws IOException {
        List<SocketTable.Row> rows = ports.isEmpty() ? List.of() : sockets.rows();
        List<SocketTable.Row> listening = rows.stream()
                .filter(row -> row.listens() && isOneOf(ports, row.ends().local()))
                .toList();
        if (listening.isEmpty()) {
            return Optional.empty();
        }
        long own = listening.get(0).user();
        Set<Long> served = new HashSet<>(List.of(UserIds.ROOT));
        served.add(own);
        for (String user : allowed) {
            served.add(UserIds.of(user));
        }
        String others = rows.stream()
                .filter(row -> row.live() && isOneOf(ports, row.ends().remote()))
                .map(SocketTable.Row::user)
                .filter(user -> !served.contains(user))
                .distinct()
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        String rule = "from 0.10.0 on, it serves only its own user (id " + own + ") and root";
        return Optional.of(
                others.isEmpty()
                        ? note(
                                node.value(),
                                rule + "; no other user is connected now, but short connections are not seen",
                                "if other users run clients or Prometheus: " + ALLOW + "NAME,…")
                        : warning(
                                node.value(),
                                rule + ", and users with these ids are connected now: " + others,
                                ALLOW + others));
    }

    private static boolean isOneOf(Set<Integer> ports, InetSocketAddress address) {
        return ports.contains(address.getPort()) && address.getAddress().isLoopbackAddress();
    }
}
