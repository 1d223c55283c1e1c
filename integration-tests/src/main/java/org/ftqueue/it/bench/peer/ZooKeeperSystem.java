package org.ftqueue.it.bench.peer;

import static org.ftqueue.it.bench.LinkedSystem.NODES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.process.Distribution;

/** Three servers with the JVM options of our nodes; each forces its log to the disk before it answers, by default. */
public final class ZooKeeperSystem implements MeasuredSystem {
    private final ForeignServers servers = new ForeignServers("zookeeper");
    private final List<Integer> clientPorts;

    ZooKeeperSystem(Distribution distribution) throws IOException {
        List<Integer> ports = ForeignServers.freePorts(3 * NODES);
        clientPorts = ports.subList(0, NODES);
        for (int node = 0; node < NODES; node++) {
            Path data = Files.createDirectory(servers.directory().resolve("data-" + node));
            Files.writeString(data.resolve("myid"), Integer.toString(node + 1));
            Path config =
                    Files.writeString(servers.directory().resolve("zoo-" + node + ".cfg"), config(data, ports, node));
            servers.startJava(
                    distribution,
                    List.of("-Dzookeeper.jmx.log4j.disable=true"),
                    QuorumPeerMain.class,
                    config.toString());
        }
        clientPorts.forEach(servers::awaitListening);
    }

    private String config(Path data, List<Integer> ports, int self) {
        StringBuilder config = new StringBuilder();
        config.append("tickTime=2000\ninitLimit=10\nsyncLimit=5\nmaxClientCnxns=0\nadmin.enableServer=false\n");
        config.append("dataDir=").append(data).append('\n');
        config.append("clientPortAddress=127.0.0.1\nclientPort=")
                .append(ports.get(self))
                .append('\n');
        for (int node = 0; node < NODES; node++) {
            config.append("server.").append(node + 1).append("=127.0.0.1:");
            config.append(ports.get(NODES + node))
                    .append(':')
                    .append(ports.get(2 * NODES + node))
                    .append('\n');
        }
        return config.toString();
    }

    @Override
    public Target connect(int connections) throws IOException {
        return new ZooKeeperTarget(addresses(clientPorts), connections);
    }

    private static String addresses(List<Integer> ports) {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        servers.close();
    }
}
