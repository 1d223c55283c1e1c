package org.ftqueue.config;

import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;

/**
 * Where one node listens, and how it is reached.
 *
 * @param host       the address that the other nodes and the clients use
 * @param bind       the address that the node listens on; another one than {@code host} behind a translated address, or
 *                   a wildcard ({@code 0.0.0.0}, {@code ::}) for all of the machine's
 * @param raftPort   for the other nodes
 * @param binaryPort for clients, and for nodes that forward for theirs
 * @param grpcPort   for clients that speak gRPC; empty if that port stays shut
 * @param linePort   for lines of chat, which a person can type; empty if that port stays shut
 * @param httpPort   for those who watch: health and metrics; empty if that port stays shut
 * @param sqsPort    for programs written for Amazon SQS; empty if that port stays shut
 */
public record NodeConfig(
        NodeId id,
        String host,
        String bind,
        int raftPort,
        int binaryPort,
        OptionalInt grpcPort,
        OptionalInt linePort,
        OptionalInt httpPort,
        OptionalInt sqsPort) {

    /** Creates one without an SQS port. */
    public NodeConfig(
            NodeId id,
            String host,
            String bind,
            int raftPort,
            int binaryPort,
            OptionalInt grpcPort,
            OptionalInt linePort,
            OptionalInt httpPort) {
        this(id, host, bind, raftPort, binaryPort, grpcPort, linePort, httpPort, OptionalInt.empty());
    }

    /** Listens where it is reached, and has only the ports that every node has. */
    public NodeConfig(NodeId id, String host, int raftPort, int binaryPort) {
        this(id, host, host, raftPort, binaryPort, OptionalInt.empty(), OptionalInt.empty(), OptionalInt.empty());
    }

    public NodeConfig withGrpc(int port) {
        return new NodeConfig(id, host, bind, raftPort, binaryPort, OptionalInt.of(port), linePort, httpPort, sqsPort);
    }

    public NodeConfig withLine(int port) {
        return new NodeConfig(id, host, bind, raftPort, binaryPort, grpcPort, OptionalInt.of(port), httpPort, sqsPort);
    }

    public NodeConfig withHttp(int port) {
        return new NodeConfig(id, host, bind, raftPort, binaryPort, grpcPort, linePort, OptionalInt.of(port), sqsPort);
    }

    /** Returns the same node with this SQS port. */
    public NodeConfig withSqs(int port) {
        return new NodeConfig(id, host, bind, raftPort, binaryPort, grpcPort, linePort, httpPort, OptionalInt.of(port));
    }

    public String raftAddress() {
        return address(raftPort);
    }

    public String binaryAddress() {
        return address(binaryPort);
    }

    public Optional<String> grpcAddress() {
        return address(grpcPort);
    }

    public Optional<String> lineAddress() {
        return address(linePort);
    }

    public Optional<String> httpAddress() {
        return address(httpPort);
    }

    /** Returns {@code host:port}. It is not among the {@link #endpoints}, which the log keeps, so that it can be added at any restart. */
    public Optional<String> sqsAddress() {
        return address(sqsPort);
    }

    public Endpoints endpoints() {
        return new Endpoints(raftAddress(), binaryAddress(), grpcAddress(), lineAddress(), httpAddress());
    }

    private Optional<String> address(OptionalInt port) {
        return port.isPresent() ? Optional.of(address(port.getAsInt())) : Optional.empty();
    }

    private String address(int port) {
        return new HostAndPort(host, port).toString();
    }
}
