package org.ftqueue.it.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.link.Links;

/**
 * What kind of cluster a scenario wants.
 *
 * @param own           what every node has to itself
 * @param diskMebibytes every node has a {@link SmallDisk} of this size; 0: none
 * @param heapMebibytes of every node; 0: as {@code ftq local} has it
 * @param embedded      whether the nodes run in this JVM, and not as processes
 */
public record ClusterSpec(
        int nodes, RaftConfig raft, Set<Own> own, int diskMebibytes, int heapMebibytes, boolean embedded) {

    /** What a node can have to itself. Only the superuser can make disks and hosts. */
    public enum Own {
        /**
         * Every connection goes through {@link Links}. The JVM that starts the cluster, and those of its clients, must know the
         * names of its nodes ({@code integration-tests/hosts}).
         */
        LINKS,
        /** A disk whose power can be cut, and that can fail. */
        DISK,
        /** A host on the network that can be unplugged. Not with links. */
        HOST,
        /** A certificate, and every connection is over TLS. */
        CERTIFICATE,
        /** With a certificate: it is of an intermediate CA, the only trusted one, and in the files of cert-manager. */
        INTERMEDIATE_CA,
        /** The JVM of a container with one core and {@link #CONTAINER_MEBIBYTES}, started by {@code bin/ftq}. Nothing enforces the limit. */
        CONTAINER,
        /** The collector of a service, instead of the serial one of {@code ftq local}. */
        G1,
        /** A JDWP port on loopback, for {@link Debugger}. */
        DEBUG_PORT,
        /** Fsyncs that {@link SlowFsyncs} can delay. Needs gcc. */
        SLOW_FSYNCS,
        /** A time of day that {@link NodeClock} can set. Needs gcc. Not with slow fsyncs. */
        CLOCK,
        /** A port for the SQS protocol. Releases before 0.3.0 refuse its configuration key. */
        SQS_PORT
    }

    /** The memory of {@link Own#CONTAINER}. */
    public static final int CONTAINER_MEBIBYTES = 512;

    private static final Set<Own> OF_EMBEDDED_NODES = Set.of(Own.CERTIFICATE, Own.INTERMEDIATE_CA, Own.SQS_PORT);
    private static final String LOOPBACK = "127.0.0.1";

    public ClusterSpec {
        Objects.requireNonNull(raft, "raft");
        own = Set.copyOf(own);
        if (nodes < 1) {
            throw new IllegalArgumentException("no cluster has " + nodes + " nodes");
        }
        if (embedded && (heapMebibytes > 0 || !OF_EMBEDDED_NODES.containsAll(own))) {
            throw new IllegalArgumentException(
                    "nodes in one JVM share their heap, and can only have " + OF_EMBEDDED_NODES);
        }
    }

    /** A cluster of processes. */
    public ClusterSpec(int nodes, RaftConfig raft, Set<Own> own, int diskMebibytes, int heapMebibytes) {
        this(nodes, raft, own, diskMebibytes, heapMebibytes, false);
    }

    /** Nodes in this JVM, which cannot be killed or paused. Several elect so slowly that a busy machine keeps its leader. */
    public static ClusterSpec inThisJvm(int nodes) {
        ClusterSpec spec = new ClusterSpec(nodes, RaftConfig.DEFAULT, Set.of(), 0, 0, true);
        return nodes == 1 ? spec : spec.withElectionTimeout(2_000);
    }

    public static ClusterSpec ofThree() {
        return new ClusterSpec(3, RaftConfig.DEFAULT, Set.of(), 0, 0);
    }

    /** As {@code conf/raft-5.yaml}: five nodes on one small machine. */
    public static ClusterSpec ofFive() {
        return new ClusterSpec(5, RaftConfig.PATIENT, Set.of(), 0, 0);
    }

    /** With a snapshot after this many log entries. */
    public ClusterSpec withSnapshotEvery(int entries) {
        return with(raft.electionTimeoutMinMillis(), entries, raft.throughGrpc());
    }

    /** Where the nodes talk to each other through gRPC. */
    public ClusterSpec throughGrpc() {
        return with(raft.electionTimeoutMinMillis(), raft.snapshotEveryEntries(), true);
    }

    /** Where followers wait so long for a silent leader, and up to twice as long. */
    public ClusterSpec withElectionTimeout(int millis) {
        return with(millis, raft.snapshotEveryEntries(), raft.throughGrpc());
    }

    private ClusterSpec with(int electionTimeoutMillis, int snapshotEveryEntries, boolean throughGrpc) {
        RaftConfig otherwise = new RaftConfig(
                electionTimeoutMillis,
                2 * electionTimeoutMillis,
                raft.entriesInFlight(),
                snapshotEveryEntries,
                raft.snapshotEveryMebibytes(),
                raft.snapshotEverySeconds(),
                raft.keepFreeMebibytes(),
                throughGrpc,
                raft.itemMemoryKibibytes());
        return new ClusterSpec(nodes, otherwise, own, diskMebibytes, heapMebibytes, embedded);
    }

    /** Where items go to disk when they take more heap than this; never if it is 0. */
    public ClusterSpec withItemMemory(int kibibytes) {
        return new ClusterSpec(nodes, raft.withItemMemory(kibibytes), own, diskMebibytes, heapMebibytes, embedded);
    }

    /** Where each node has these to itself. */
    public ClusterSpec with(Own... things) {
        return new ClusterSpec(nodes, raft, Set.of(things), diskMebibytes, heapMebibytes, embedded);
    }

    /** With disks that can be filled. */
    public ClusterSpec withSmallDisks(int mebibytes) {
        return new ClusterSpec(nodes, raft, own, mebibytes, heapMebibytes, embedded);
    }

    /** With heaps that can be filled. */
    public ClusterSpec withSmallHeaps(int mebibytes) {
        return new ClusterSpec(nodes, raft, own, diskMebibytes, mebibytes, embedded);
    }

    /** What of this only the superuser can make, and this machine does not let us. */
    public List<String> impossible() {
        List<String> impossible = new ArrayList<>();
        if (has(Own.DISK) && !Disk.isPossible()) {
            impossible.add("a disk for each node");
        }
        if (diskMebibytes > 0 && !SmallDisk.isPossible()) {
            impossible.add("a small disk for each node");
        }
        if (has(Own.HOST) && !Hosts.isPossible()) {
            impossible.add("a host for each node");
        }
        return impossible;
    }

    boolean has(Own thing) {
        return own.contains(thing);
    }

    /**
     * How one of its nodes is started.
     *
     * @param program   what the node runs
     * @param directory of the cluster
     * @param file      its configuration
     */
    List<String> nodeCommand(Distribution program, Path directory, Path file, NodeId id) {
        List<String> options = new ArrayList<>();
        if (has(Own.LINKS)) {
            options.add(ClusterLinks.writeHosts(directory, id, nodes));
        }
        if (has(Own.DEBUG_PORT)) {
            options.add(Debugger.JVM_OPTION);
        }
        if (has(Own.G1)) {
            options.addAll(List.of("-XX:-UseSerialGC", "-XX:+UseG1GC"));
        }
        if (heapMebibytes > 0) {
            options.add("-Xmx" + heapMebibytes + "m");
        }
        if (has(Own.CONTAINER)) {
            options.addAll(List.of("-XX:MaxRAM=" + CONTAINER_MEBIBYTES + "m", "-XX:ActiveProcessorCount=1"));
            String ftq = program.home().resolve("bin/ftq").toString();
            String variable = "FTQ_NODE_OPTS=" + String.join(" ", options);
            return List.of(
                    "env",
                    variable,
                    "FTQ_CDS=use",
                    ftq,
                    "node",
                    "start",
                    "--config",
                    file.toString(),
                    "--id",
                    id.value());
        }
        List<String> command = new ArrayList<>(has(Own.HOST) ? Hosts.at(id) : List.of());
        if (has(Own.SLOW_FSYNCS)) {
            command.addAll(SlowFsyncs.prefix(directory, id));
        }
        if (has(Own.CLOCK)) {
            command.addAll(NodeClock.prefix(directory, id));
        }
        command.addAll(program.nodeCommand(options, "--config", file.toString(), "--id", id.value()));
        if (has(Own.HOST)) {
            // Beyond loopback, and still only on this machine.
            command.add("--insecure");
        }
        return command;
    }

    /** A configuration on ports that are free now. */
    ClusterConfig configIn(Path directory) {
        Deque<Integer> ports = FreePorts.take(5 * nodes);
        List<NodeConfig> configs = new ArrayList<>();
        for (int number = 1; number <= nodes; number++) {
            configs.add(node(new NodeId("n" + number), ports));
        }
        return new ClusterConfig("it", directory.resolve("data"), configs, raft, QueueLimits.DEFAULT);
    }

    /** A node on the next five of these ports. */
    NodeConfig node(NodeId id, Deque<Integer> ports) {
        boolean linked = has(Own.LINKS);
        String home = has(Own.HOST) ? Hosts.address(id) : linked ? Links.home(id.number()) : LOOPBACK;
        NodeConfig node = new NodeConfig(
                id,
                linked ? Links.name(id.number()) : home,
                home,
                ports.remove(),
                ports.remove(),
                OptionalInt.of(ports.remove()),
                OptionalInt.of(ports.remove()),
                OptionalInt.of(ports.remove()));
        return has(Own.SQS_PORT) ? node.withSqs(FreePorts.take(1).remove()) : node;
    }
}
