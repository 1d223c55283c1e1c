package org.ftqueue.it.bench.peer;

import static org.ftqueue.it.bench.LinkedSystem.NODES;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.bench.Target;

/** Three members as the package installs them; each forces its log to the disk before it answers, by default. */
public final class EtcdSystem implements MeasuredSystem {
    private final ForeignServers servers = new ForeignServers("etcd");
    private final List<Integer> clientPorts;

    EtcdSystem() throws IOException {
        List<Integer> ports = ForeignServers.freePorts(2 * NODES);
        clientPorts = ports.subList(0, NODES);
        List<String> peers = IntStream.range(0, NODES)
                .mapToObj(node -> "http://127.0.0.1:" + ports.get(NODES + node))
                .toList();
        String cluster = IntStream.range(0, NODES)
                .mapToObj(node -> "e" + node + "=" + peers.get(node))
                .collect(Collectors.joining(","));
        for (int node = 0; node < NODES; node++) {
            String clients = "http://127.0.0.1:" + clientPorts.get(node);
            servers.start(
                    "etcd",
                    "--name=e" + node,
                    "--data-dir=" + servers.directory().resolve("data-" + node),
                    "--listen-client-urls=" + clients,
                    "--advertise-client-urls=" + clients,
                    "--listen-peer-urls=http://127.0.0.1:" + ports.get(NODES + node),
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
    public void close() {
        servers.close();
    }
}
