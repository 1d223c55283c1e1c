package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.link.Links;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.tls.Tls;

/**
 * A cluster of nodes in a directory of its own. Verbs return when what they say has happened, and fail with
 * the end of a node's log when a node died that nobody killed.
 */
public final class TestCluster implements AutoCloseable {
    private final Distribution distribution;
    private final ClusterSpec spec;
    private final Path directory;
    private final Optional<ClusterLinks> links;
    private final Optional<Hosts> hosts;
    private final Map<NodeId, Disk> disks = new TreeMap<>();
    private final Map<NodeId, NodeProcess> processes = new ConcurrentSkipListMap<>();
    private final Map<NodeId, SmallDisk> smallDisks = new TreeMap<>();
    private final ClusterWatch watch = new ClusterWatch(this);
    private final Thread killAtExit = new Thread(this::end, "kill-test-cluster");
    private volatile boolean hasOlderCopy;

    private volatile ClusterConfig config;
    private volatile Optional<Tls> identity = Optional.empty();
    private int lastNumber;

    private TestCluster(Distribution distribution, ClusterSpec spec, Path directory, ClusterConfig config) {
        this.distribution = distribution;
        this.spec = spec;
        this.directory = directory;
        this.config = config;
        this.lastNumber = spec.nodes();
        this.links = spec.has(Own.LINKS) ? Optional.of(ClusterLinks.of(config)) : Optional.empty();
        this.hosts = spec.has(Own.HOST) ? Optional.of(new Hosts(spec.nodes())) : Optional.empty();
    }

    /** Starts all nodes with empty directories. Does not wait for them. */
    public static TestCluster start(Distribution distribution, ClusterSpec spec) {
        return start(distribution, spec, Optional.empty());
    }

    /** The same with TLS, if some is given; {@link #reachAs} then says as whom the nodes are asked. */
    public static TestCluster start(Distribution distribution, ClusterSpec spec, Optional<TlsConfig> tls) {
        try {
            Path directory = Files.createTempDirectory("ftq-it-");
            ClusterConfig config = secured(spec.configIn(directory), tls);
            TestCluster cluster = new TestCluster(distribution, spec, directory, config);
            Runtime.getRuntime().addShutdownHook(cluster.killAtExit);
            cluster.configure(config);
            if (spec.has(Own.CERTIFICATE)) {
                Identities identities = cluster.certify();
                cluster.secure(new TlsConfig(identities.directory(), TlsConfig.Mode.REQUIRED));
                cluster.reachAs(identities.client());
            }
            for (NodeConfig node : config.nodes()) {
                if (spec.diskMebibytes() > 0) {
                    Path data = config.dataOf(node.id());
                    cluster.smallDisks.put(node.id(), SmallDisk.mount(data, spec.diskMebibytes()));
                }
                cluster.processes.put(node.id(), cluster.processOf(node.id(), distribution));
                if (spec.has(Own.DISK)) {
                    cluster.disks.put(node.id(), new Disk(directory, config.dataOf(node.id()), spec.heapMebibytes()));
                }
            }
            cluster.processes.values().forEach(process -> process.start("--bootstrap"));
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NodeProcess processOf(NodeId id, Distribution program) {
        Path log = directory.resolve(id + ".log");
        return spec.embedded()
                ? new NodeProcess(flags -> EmbeddedNode.start(config, id, flags, log), log)
                : new NodeProcess(spec.nodeCommand(program, directory, file(), id), log);
    }

    /** Returns the specification that this cluster was started with. */
    public ClusterSpec spec() {
        return spec;
    }

    /** Returns the distribution that this cluster was started with. */
    public Distribution distribution() {
        return distribution;
    }

    public Path file() {
        return directory.resolve("cluster.yaml");
    }

    private static ClusterConfig secured(ClusterConfig config, Optional<TlsConfig> tls) {
        return new ClusterConfig(config.name(), config.data(), config.nodes(), tls, config.raft(), config.limits());
    }

    /** Certificates for all nodes, in the cluster's directory, and for clients. */
    public Identities certify() {
        return new Identities(config.name(), directory.resolve("certs"), nodes(), spec.has(Own.INTERMEDIATE_CA));
    }

    /** From its next start on, each node speaks TLS in this way. */
    public void secure(TlsConfig tls) {
        configure(secured(config, Optional.of(tls)));
    }

    /** From now on, nodes are reached over TLS, as this one. */
    public void reachAs(Tls client) {
        identity = Optional.of(client);
    }

    /** Nodes that run have read the file before. */
    private void configure(ClusterConfig changed) {
        try {
            Files.writeString(file(), ClusterConfigFile.write(changed));
            config = changed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void configure(List<NodeConfig> nodes) {
        configure(config.with(directory.resolve("data"), nodes));
    }

    /** Those that belong to it, or are about to. */
    public List<NodeId> nodes() {
        return config.nodes().stream().map(NodeConfig::id).toList();
    }

    /** Cluster file, data directories and logs. */
    public Path directory() {
        return directory;
    }

    /** Where clients find the binary port of the node. */
    public NodeAddress address(NodeId id) {
        NodeConfig node = config.node(id).orElseThrow();
        return new NodeAddress(node.host(), node.binaryPort()).as(identity);
    }

    /** Its binary port, past every link. */
    public NodeAddress home(NodeId id) {
        NodeConfig node = config.node(id).orElseThrow();
        return new NodeAddress(node.bind(), node.binaryPort()).as(identity);
    }

    /** @throws IllegalStateException if the cluster was not made with links */
    public Links links() {
        return links.orElseThrow(() -> new IllegalStateException("this cluster has no links"))
                .links();
    }

    /** {@code host:port} where the node's health and metrics are. */
    public String httpAddress(NodeId id) {
        return config.node(id).flatMap(NodeConfig::httpAddress).orElseThrow();
    }

    /** {@code host:port} of the node's gRPC service. */
    public String grpcAddress(NodeId id) {
        return config.node(id).flatMap(NodeConfig::grpcAddress).orElseThrow();
    }

    /** {@code host:port} where the node takes chat in lines. */
    public String lineAddress(NodeId id) {
        return config.node(id).flatMap(NodeConfig::lineAddress).orElseThrow();
    }

    /** Returns the node's SQS port, with the identity of the tests. The cluster needs {@link Own#SQS_PORT}. */
    public NodeAddress sqsAddress(NodeId id) {
        NodeConfig node = config.node(id).orElseThrow();
        return new NodeAddress(node.host(), node.sqsPort().orElseThrow()).as(identity);
    }

    public List<NodeAddress> addresses() {
        return nodes().stream().map(this::address).toList();
    }

    /** Waits for a leader that a majority follows. */
    public NodeId awaitLeader() {
        return watch.awaitLeader();
    }

    /** Waits for a leader; the other nodes, running or not. */
    public List<NodeId> followers() {
        NodeId leader = awaitLeader();
        return nodes().stream().filter(node -> !node.equals(leader)).toList();
    }

    /** Waits until the node has applied what the leader has committed by now. */
    public void awaitCaughtUp(NodeId id) {
        watch.awaitCaughtUp(id);
        process(id).finishStart();
    }

    /** What the node says of itself; empty if it is not running or does not answer in time. */
    public Optional<NodeStatus> status(NodeId id) {
        return isRunning(id) ? watch.status(id) : Optional.empty();
    }

    public boolean isRunning(NodeId id) {
        return process(id).state() == NodeProcess.State.RUNNING;
    }

    /** Returns whether the node has finished starting and runs, and its disk works. Any thread may call it; it asks no node. */
    public boolean isHealthy(NodeId id) {
        return process(id).isUp() && (!disks.containsKey(id) || disks.get(id).works());
    }

    /** Returns the id of the node's last process. */
    public long pid(NodeId id) {
        return process(id).pid();
    }

    /** Whether its process is gone, also when it ended by itself and nobody has noticed yet. */
    public boolean hasExited(NodeId id) {
        return process(id).hasExited();
    }

    /** SIGKILL. */
    public void kill(NodeId id) {
        process(id).kill();
    }

    /** SIGTERM; returns when the process has ended. */
    public void terminate(NodeId id) {
        process(id).terminate();
    }

    /** Sends SIGTERM and returns at once; {@link #awaitEnded} must follow. */
    public void beginTermination(NodeId id) {
        process(id).beginTermination();
    }

    /** SIGKILL to all, one right after the other. */
    public void killAll() {
        processes.values().forEach(NodeProcess::kill);
    }

    /** Ends all nodes for good, wherever they run, and keeps their files. */
    public void endNodes() {
        processes.values().forEach(NodeProcess::end);
    }

    /** Whether nodes can have disks of which {@link #cutPower} takes what was not forced to them. */
    public static boolean canCutPower() {
        return Disk.isPossible();
    }

    /** SIGKILL to these nodes, and whatever they had not forced to their disks is gone. */
    public void cutPower(List<NodeId> ids) {
        ids.forEach(this::kill);
        ids.forEach(id -> disks.get(id).cutPower());
    }

    /** Nothing can be written any more to the disk of this node. The node finds out at its next write. */
    public void failDisk(NodeId id) {
        disks.get(id).fail();
    }

    /** The disk that failed holds again what it held. */
    public void mendDisk(NodeId id) {
        disks.get(id).mend();
    }

    /** Whatever this node writes waits, until {@link #releaseDisk}. It can not be killed meanwhile. */
    public void stallDisk(NodeId id) {
        disks.get(id).stall();
    }

    /** Another program takes all free space on the disk of this node, until {@link #releaseDisk}. */
    public void fillDisk(NodeId id) {
        disks.get(id).fill();
    }

    /** The inverse of {@link #stallDisk} and of {@link #fillDisk}. */
    public void releaseDisk(NodeId id) {
        disks.get(id).release();
    }

    /** Packets to and from this node vanish, and nobody is told. */
    public void unplug(NodeId id) {
        hosts.orElseThrow().unplug(id);
    }

    /** The inverse of {@link #unplug}. */
    public void plugIn(NodeId id) {
        hosts.orElseThrow().plugIn(id);
    }

    /** SIGSTOP. */
    public void pause(NodeId id) {
        process(id).pause();
    }

    /** SIGCONT. */
    public void resume(NodeId id) {
        process(id).resume();
    }

    /** Starts a node that was killed, on what it left on disk. Does not wait for it. */
    public void restart(NodeId id) {
        process(id).start();
    }

    /** From its next start on, a node that is down runs this distribution, on the same directory and ports. */
    public void install(NodeId id, Distribution other) {
        process(id).expect(NodeProcess.State.DOWN);
        processes.put(id, processOf(id, other));
    }

    /** Starts one node more, which waits to be added. Does not wait for it; not for a cluster with links or disks. */
    public NodeId startOneMore() {
        // Not the id of one that was removed: its directory is still there.
        NodeId id = new NodeId("n" + ++lastNumber);
        List<NodeConfig> nodes = new ArrayList<>(config.nodes());
        nodes.add(spec.node(id, FreePorts.take(5)));
        configure(nodes);
        processes.put(id, processOf(id, distribution));
        process(id).start("--join");
        return id;
    }

    /** Where the node keeps its state. */
    public Path dataOf(NodeId id) {
        return config.dataOf(id);
    }

    /** SIGKILL to a node, and nothing is left of its state. */
    public void loseDisk(NodeId id) {
        kill(id);
        if (disks.containsKey(id)) {
            disks.get(id).replace();
        } else {
            FileTree.delete(config.dataOf(id));
        }
    }

    /** SIGKILL to a node, which then starts on an older copy of its directory. */
    public void restoreDisk(NodeId id, Path image) {
        hasOlderCopy = true;
        loseDisk(id);
        FileTree.copy(image, dataOf(id));
        restart(id);
    }

    /** SIGKILL to a node, and a new machine with an empty disk in its place, which waits to be added. */
    public void startAnew(NodeId id) {
        loseDisk(id);
        startWaiting(id);
    }

    /** SIGKILL to a node, and it begins a cluster again with others on empty disks, as if there had been none. */
    public void beginAnew(NodeId id) {
        loseDisk(id);
        process(id).start("--bootstrap");
    }

    /** Starts a node that has nothing, and waits to be added. */
    public void startWaiting(NodeId id) {
        process(id).start("--join");
    }

    /** Gives all nodes other ports, in the cluster's file. They are down; what they have on disk knows the old ones. */
    public void move() {
        Deque<Integer> ports = FreePorts.take(5 * nodes().size());
        configure(nodes().stream().map(id -> spec.node(id, ports)).toList());
    }

    /** The node was removed from the cluster; waits until its process has ended by itself. */
    public void forget(NodeId id) {
        process(id).awaitEnd();
        configure(config.nodes().stream().filter(node -> !node.id().equals(id)).toList());
        processes.remove(id);
    }

    /** Resumes what is paused, starts what is down, and waits until all have caught up with their leader. */
    public void heal() {
        disks.values().forEach(Disk::release);
        for (NodeProcess process : processes.values()) {
            switch (process.state()) {
                case DOWN -> process.start();
                case PAUSED -> process.resume();
                case RUNNING -> process.assertNotDead();
            }
        }
        awaitLeader();
        nodes().forEach(this::awaitCaughtUp);
    }

    /** @throws IllegalStateException if a node died that nobody killed */
    public void assertNoneDied() {
        processes.values().forEach(NodeProcess::assertNotDead);
    }

    /** Describes each unexpected exit of a node, and each log that reports an {@link OutOfMemoryError} or a false older copy. */
    public List<String> incidents() {
        List<String> incidents = new ArrayList<>();
        processes.forEach((id, process) -> {
            process.unexpectedExits().forEach(exit -> incidents.add(id + " " + exit));
            log(id).lines()
                    .filter(line -> line.contains(OutOfMemoryError.class.getSimpleName())
                            || (!hasOlderCopy && line.contains(" had committed entry ")))
                    .findFirst()
                    .ifPresent(line -> incidents.add(id + " logged: " + line));
        });
        return incidents;
    }

    /** The first entry that the log of this node still holds, from the names of its segments. */
    public long firstLogIndex(NodeId id) {
        return LogSegments.below(config.dataOf(id)).firstIndex();
    }

    /** The small disk that this node has to itself. */
    public SmallDisk smallDisk(NodeId id) {
        return smallDisks.get(id);
    }

    /** Waits until the node has ended by itself; it is down then, as if it had been killed. Its exit code. */
    public int awaitEnded(NodeId id) {
        return process(id).awaitEnd();
    }

    /** Everything that the node has printed since the cluster began. */
    public String log(NodeId id) {
        if (spec.embedded()) {
            throw new IllegalStateException("nodes in the test's JVM share one log; use a cluster of processes");
        }
        try {
            return Files.readString(directory.resolve(id + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies cluster file, data directories and logs. */
    public void keepEvidence(Path target) {
        FileTree.copy(directory, target);
    }

    /** Kills all nodes and deletes what they left. */
    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(killAtExit);
    }

    /** Also when this process is told to end in the middle of something: no node is started any more, and every step is tried. */
    private void end() {
        List<Runnable> steps = new ArrayList<>();
        // A process that waits for its disk does not end.
        disks.values().forEach(disk -> steps.add(disk::release));
        processes.values().forEach(process -> steps.add(process::end));
        disks.values().forEach(disk -> steps.add(disk::close));
        smallDisks.values().forEach(disk -> steps.add(disk::close));
        hosts.ifPresent(all -> steps.add(all::close));
        links.ifPresent(all -> steps.add(all::close));
        steps.add(() -> FileTree.delete(directory));
        RuntimeException failure = null;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private NodeProcess process(NodeId id) {
        NodeProcess process = processes.get(id);
        if (process == null) {
            throw new IllegalArgumentException("there is no node " + id);
        }
        return process;
    }
}
