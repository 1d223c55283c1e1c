package org.ftqueue.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A node that listens on loopback because its own name resolves to it, while other members are elsewhere. Debian and Ubuntu map the name
 * of a machine to 127.0.1.1.
 *
 * @param cause  one line with the name and its address
 * @param remedy one line
 */
public record LoopbackName(String cause, String remedy) {
    /** Returns the fault of a node that runs on this machine, if it has it. May ask the name service. */
    public static Optional<LoopbackName> of(ClusterConfig config, NodeConfig self) {
        if (!self.bind().equals(self.host()) || !Loopback.is(self.host())) {
            return Optional.empty();
        }
        List<NodeConfig> elsewhere = config.nodes().stream()
                .filter(node -> !Loopback.is(node.host()))
                .toList();
        if (elsewhere.isEmpty()) {
            return Optional.empty();
        }
        String unreached = ", so " + self.id() + " listens where "
                + elsewhere.stream().map(node -> node.id().value()).collect(Collectors.joining(", "))
                + " cannot reach it";
        String address = address(self.host());
        return Optional.of(
                address.equals(self.host())
                                || self.host().contains(":")
                                || self.host().equals("localhost")
                        ? new LoopbackName(
                                "the host " + self.host() + " is a loopback address" + unreached,
                                "set 'host' of " + self.id() + " to a name or address that the other machines reach")
                        : new LoopbackName(
                                "the name " + self.host() + " resolves to the loopback address " + address
                                        + " on this machine" + unreached,
                                "set 'bind: 0.0.0.0' for " + self.id()
                                        + " in the configuration, or correct the line of " + self.host()
                                        + " in /etc/hosts"));
    }

    private static String address(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException gone) {
            return host;
        }
    }

    /** Returns the cause and the remedy in one line. */
    public String line() {
        return cause + "; " + remedy;
    }
}
