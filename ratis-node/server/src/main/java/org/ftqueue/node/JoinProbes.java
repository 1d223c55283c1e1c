package org.ftqueue.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.edge.http.ProbeServer;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.observe.Health;

/** Answers on the HTTP port while a node with an empty directory waits for its cluster, so that no supervisor kills it. */
final class JoinProbes {
    private static final List<Health.Check> WAITING = List.of(
            new Health.Check(
                    "cluster",
                    Optional.of(
                            "the data directory is empty, and no member of the cluster answers; if all nodes have lost their data, stop them and restore a backup")));

    private JoinProbes() {}

    /**
     * Runs {@code join} on this thread, and returns its result. The port is free again afterwards.
     *
     * @throws IOException if the port cannot be bound
     */
    static NodeIdentity during(Supplier<NodeIdentity> join, NodeConfig self, ServerSockets sockets) throws IOException {
        if (self.httpPort().isEmpty()) {
            return join.get();
        }
        try (ProbeServer probes = new ProbeServer(
                () -> WAITING, () -> "ftqueue_live 1\nftqueue_ready 0\n", sockets.tls(), sockets.users())) {
            ServerSockets.Listening port =
                    probes.listen(self.bind(), self.httpPort().getAsInt());
            try (port) {
                return join.get();
            }
        }
    }
}
