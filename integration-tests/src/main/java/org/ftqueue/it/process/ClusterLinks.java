package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.link.Links;

/** The links of one cluster, and the names under which its nodes find each other over them. */
record ClusterLinks(Links links) implements AutoCloseable {

    static ClusterLinks of(ClusterConfig config) {
        Links links = new Links();
        for (NodeConfig to : config.nodes()) {
            List<Integer> ports = new ArrayList<>(List.of(
                    to.raftPort(),
                    to.binaryPort(),
                    to.grpcPort().orElseThrow(),
                    to.linePort().orElseThrow(),
                    to.httpPort().orElseThrow()));
            to.sqsPort().ifPresent(ports::add);
            links.open(new Link(Link.CLIENTS, to.id().number()), ports);
            for (NodeConfig from : config.nodes()) {
                if (!from.id().equals(to.id())) {
                    links.open(new Link(from.id().number(), to.id().number()), ports);
                }
            }
        }
        return new ClusterLinks(links);
    }

    /**
     * Writes what a node believes of names.
     *
     * @return the JVM option that makes it believe that
     */
    static String writeHosts(Path directory, NodeId node, int nodes) {
        Path file = hostsFile(directory, node);
        try {
            Files.write(file, hosts(node.number(), nodes, Links::address));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "-Djdk.net.hosts.file=" + file;
    }

    static Path hostsFile(Path directory, NodeId node) {
        return directory.resolve(node + ".hosts");
    }

    static List<String> hosts(int from, int nodes, Function<Link, String> addresses) throws IOException {
        // With such a file a JVM knows no other names, and some libraries ask for that of their own machine.
        String self = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        return IntStream.rangeClosed(0, nodes)
                .mapToObj(to -> to == 0
                        ? "127.0.0.1 localhost " + self
                        : addresses.apply(new Link(from, to)) + " " + Links.name(to))
                .toList();
    }

    @Override
    public void close() {
        links.close();
    }
}
