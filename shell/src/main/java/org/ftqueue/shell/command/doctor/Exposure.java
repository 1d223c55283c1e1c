package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.Loopback;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Who can reach a cluster, and what protects it.
 *
 * @param beyondLoopback whether a node listens where other machines can connect
 * @param accessControl  whether it is on; empty if no leader has said so
 */
record Exposure(boolean beyondLoopback, boolean tls, Optional<Boolean> accessControl) {
    /** Asks the leader of a cluster with TLS, and the name service. Blocks. */
    static Exposure of(ClusterChoice cluster, Optional<ClusterConfig> file, ClusterView view, Duration timeout) {
        Stream<String> reported = view.members().stream()
                .flatMap(member -> member.endpoints().stream())
                .map(endpoints -> HostAndPort.parse(endpoints.binary()).host());
        Stream<String> bound =
                file.stream().flatMap(config -> config.nodes().stream()).map(NodeConfig::bind);
        // A node with a loopback host and the bind 0.0.0.0, as in a container, is known only by the address at which it
        // answers.
        Stream<String> reached =
                view.answering().stream().map(node -> view.addressOf(node).host());
        boolean tls = cluster.nodes().get(0).tls().isPresent();
        return new Exposure(
                !Stream.of(reported, bound, reached).flatMap(hosts -> hosts).allMatch(Loopback::is),
                tls,
                view.leader()
                        .flatMap(leader -> tls ? accessControl(view.addressOf(leader), timeout) : Optional.of(false)));
    }

    private static Optional<Boolean> accessControl(NodeAddress leader, Duration timeout) {
        return NodeProbe.accessRules(leader, timeout)
                .handle((rules, unanswered) -> Optional.ofNullable(rules))
                .join()
                .map(AccessRules::enabled);
    }
}
