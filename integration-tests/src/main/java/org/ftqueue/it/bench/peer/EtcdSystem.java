package org.ftqueue.it.bench.peer;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.LinkedSystem;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.link.Links;

/** Three members as the package installs them; each forces its log to the disk before it answers, by default. */
public final class EtcdSystem implements LinkedSystem {
    private final ForeignServers servers = new ForeignServers("etcd");
    private final List<Integer> clientPorts;
    private final PeerNetwork network;

    EtcdSystem(PeerNetwork network) throws IOException {
        this.network = network;
        List<Integer> ports = ForeignServers.freePorts(2 * NODES);
        clientPorts = ports.subList(0, NODES);
        List<String> peers = IntStream.range(0, NODES)
                .mapToObj(node -> "http://" + network.advertised(node) + ":" + ports.get(NODES + node))
                .toList();
        String cluster = IntStream.range(0, NODES)
                .mapToObj(node -> "e" + node + "=" + peers.get(node))
                .collect(Collectors.joining(","));
        for (int node = 0; node < NODES; node++) {
            String clients = "http://127.0.0.1:" + clientPorts.get(node);
            network.open(node, ports.get(NODES + node));
            servers.start(
                    "etcd",
                    "--name=e" + node,
                    "--data-dir=" + servers.directory().resolve("data-" + node),
                    "--listen-client-urls=" + clients,
                    "--advertise-client-urls=" + clients,
                    "--listen-peer-urls=http://" + network.home(node) + ":" + ports.get(NODES + node),
                    "--initial-advertise-peer-urls=" + peers.get(node),
                    "--initial-cluster=" + cluster,
                    "--quota-backend-bytes=8000000000");
        }
        clientPorts.forEach(servers::awaitListening);
    }

    @Override
    public Target connect(int connections) {
        return new EtcdTarget(clientPorts, connections);
    }

    @Override
    public Links links() {
        return network.links();
    }

    @Override
    public int leader() {
        return ForeignServers.awaitLeader(clientPorts, port -> {
            URI metrics = URI.create("http://127.0.0.1:" + port + "/metrics");
            try (InputStream text =
                    metrics.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                return new String(text.readAllBytes(), StandardCharsets.UTF_8).contains("\netcd_server_is_leader 1");
            }
        });
    }

    @Override
    public Target.Purgeable connectTo(int node, int connections) {
        return new EtcdTarget(List.of(clientPorts.get(node)), connections);
    }

    @Override
    public void close() {
        servers.close();
        network.close();
    }
}
