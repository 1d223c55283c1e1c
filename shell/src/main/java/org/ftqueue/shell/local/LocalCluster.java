package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.node.FtqNode;
import org.ftqueue.offline.StoredClusterId;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;

/** A cluster whose nodes are processes of this machine. */
public final class LocalCluster extends LocalProcesses<NodeId> {
    private final LocalDirectory directory;
    private final ClusterConfig config;

    private LocalCluster(LocalDirectory directory, ClusterConfig config) {
        super(TargetKind.CLUSTER, "node", directory.root());
        this.directory = directory;
        this.config = config;
    }

    public static boolean existsIn(LocalDirectory directory) {
        return Files.exists(directory.clusterFile());
    }

    public static LocalCluster open(LocalDirectory directory) {
        if (!existsIn(directory)) {
            if (TargetKind.GROUP.isIn(directory.root())) {
                throw Failure.configuration(directory.root()
                        + " holds a sequencer group, not a Raft cluster; its commands are those of 'ftq sequencer'");
            }
            throw Failure.configuration("there is no cluster in " + directory.root() + "; 'ftq local start --dir "
                    + ShellWord.of(directory.root()) + "' makes one");
        }
        return new LocalCluster(directory, ClusterConfigFile.read(directory.clusterFile()));
    }

    public LocalDirectory directory() {
        return directory;
    }

    @Override
    public List<NodeId> ids() {
        return config.nodes().stream().map(NodeConfig::id).toList();
    }

    @Override
    public LocalProcess process(NodeId id) {
        return directory.process(id);
    }

    @Override
    public String name(NodeId id) {
        return id.value();
    }

    public ClusterChoice choice() {
        return ClusterChoice.ofDirectory(ClusterChoice.Source.DIR_OPTION, root(), config);
    }

    public ClusterView view() {
        return ClusterView.of(choice(), PROBE_TIMEOUT);
    }

    @Override
    protected List<String> arguments(NodeId id) {
        return arguments(id, !directory.founded() && directory.isNew(id) ? List.of("--bootstrap") : List.of());
    }

    /**
     * The log of a halted node ends with a stack trace. A node without any data names flags of {@code ftq node start}, which
     * {@code ftq local} does not have.
     */
    @Override
    Failure ended(NodeId id, Process process) throws IOException {
        if (process.exitValue() == FtqNode.EXIT_HALTED && Files.exists(directory.haltReport(id))) {
            return Failure.configuration(id + " has halted with code " + process.exitValue()
                    + "; the cause and the next step are in " + directory.haltReport(id));
        }
        String last = String.join("", logTail(id, 1));
        if (last.endsWith(" on an empty one with --join")) {
            return ofAnotherCluster(id, process, last);
        }
        int remedyAt = last.indexOf("; start " + id + " with --bootstrap");
        if (remedyAt < 0) {
            return super.ended(id, process);
        }
        String cause = last.substring(0, remedyAt).replaceFirst("^ftq: ", "");
        String remedy = ids().size() < 3
                ? "restore its data, or start a new cluster in another --dir"
                : "while a majority of the nodes runs, replace it with 'ftq local add --dir " + ShellWord.of(root())
                        + "' and then 'ftq local remove " + ShellWord.of(id.value()) + " --dir " + ShellWord.of(root())
                        + "'";
        return Failure.configuration(id + " exited with code " + process.exitValue() + ": " + cause + "; " + remedy
                + "; see " + directory.log(id));
    }

    /** Explains a node whose data is of the cluster before a recovery or a restore. */
    private Failure ofAnotherCluster(NodeId id, Process process, String lastLine) {
        String cause = lastLine.replaceFirst("^ftq: ", "").replaceFirst("(; otherwise|;) keep the directory, .*", "");
        return Failure.configuration(id + " exited with code " + process.exitValue() + ": " + cause
                + "; if you no longer need its data, run 'ftq local remove " + ShellWord.of(id.value()) + " --dir "
                + ShellWord.of(root())
                + "' and then 'ftq local add --dir " + ShellWord.of(root()) + "'; see " + directory.log(id));
    }

    private List<String> arguments(NodeId id, List<String> more) {
        List<String> arguments = new ArrayList<>(List.of("node", "start"));
        arguments.addAll(List.of("--config", directory.clusterFile().toString(), "--id", id.value()));
        arguments.addAll(List.of("--links", directory.links(id).path().toString()));
        arguments.addAll(more);
        return arguments;
    }

    /** Starts a node that the file knows and the cluster does not; returns when it waits to be added. */
    public void startJoining(NodeId id, Environment environment) throws IOException, InterruptedException {
        new IsolatedPrograms(directory).extendToNewNode();
        Process started = process(id).start(arguments(id, List.of("--join")), this::isSetting, environment);
        await(
                Map.of(id, started),
                late -> NodeProbe.status(address(id), PROBE_TIMEOUT)
                        .handle((status, silence) -> Optional.ofNullable(status))
                        .join(),
                id + " does not answer",
                () -> "see " + directory.log(id));
    }

    public NodeAddress address(NodeId id) {
        NodeConfig node = config.node(id).orElseThrow();
        return choice().nodes().get(0).another(node.binaryAddress());
    }

    /** The same cluster, whose file has one node more, with the next free id. Starts nothing. */
    public LocalCluster withOneMore() throws IOException {
        int number = ids().stream().mapToInt(NodeId::number).max().orElse(0) + 1;
        while (!directory.isNew(NodeId.parse(Integer.toString(number)))) {
            number++;
        }
        List<NodeConfig> nodes = new ArrayList<>(config.nodes());

        nodes.add(NewCluster.node(NodeId.parse(Integer.toString(number)), NewCluster.ports(1)));
        return rewritten(nodes, config.tls());
    }

    /** The node does not belong to the cluster any more. */
    public LocalCluster forget(NodeId id) throws IOException {
        return rewritten(
                config.nodes().stream().filter(node -> !node.id().equals(id)).toList(), config.tls());
    }

    /** Whether its nodes have certificates. */
    public boolean hasTls() {
        return config.tls().isPresent();
    }

    /** Whether those are in {@link LocalDirectory#certificates}, and not somewhere else that its file names. */
    public boolean keepsCertificates() {
        return config.tls()
                .flatMap(tls -> tls.files().certificate().path())
                .equals(Optional.of(directory.certificates()));
    }

    /**
     * The same cluster, whose nodes speak TLS when they are started.
     *
     * @throws Failure if one runs, since it would not
     */
    public LocalCluster withTls() throws IOException {
        if (!running().isEmpty()) {
            throw Failure.configuration("the nodes in " + root() + " run without TLS; first 'ftq local stop --dir "
                    + ShellWord.of(root()) + "', or choose another --dir for another cluster");
        }
        return rewritten(config.nodes(), Optional.of(new TlsConfig(directory.certificates(), TlsConfig.Mode.REQUIRED)));
    }

    /**
     * Returns the same cluster with these values in its file.
     *
     * @throws Failure if a value changes while a node runs
     */
    public LocalCluster with(LocalSettings settings) throws IOException {
        ClusterConfig changed = directory.founded() ? settings.applyToFounded(config) : settings.applyTo(config);
        if (changed.equals(config)) {
            return this;
        }
        if (!running().isEmpty()) {
            throw Failure.configuration(
                    "the nodes in " + root() + " run with other settings; first 'ftq local stop --dir "
                            + ShellWord.of(root()) + "', or choose another --dir for another cluster");
        }
        return new LocalCluster(directory, changed).rewritten(changed.nodes(), changed.tls());
    }

    /** Throws a {@link Failure} if the nodes' data is of several clusters, as after a recovery. Both could accept jobs. */
    public void requireOneCluster() {
        if (StoredClusterId.all(config).size() > 1) {
            throw Failure.configuration(
                    "the nodes in " + root() + " have the data of different clusters; start only the recovered or"
                            + " restored one with 'ftq local restart ID', and replace the others with 'ftq local add' and 'ftq local remove'");
        }
    }

    /** As its file has it. */
    public String name() {
        return config.name();
    }

    /** Where each node listens. */
    public Map<NodeId, String> hosts() {
        Map<NodeId, String> hosts = new TreeMap<>();
        config.nodes().forEach(node -> hosts.put(node.id(), node.host()));
        return hosts;
    }

    private LocalCluster rewritten(List<NodeConfig> nodes, Optional<TlsConfig> tls) throws IOException {
        // Relative to the file, so that the directory can be moved while nothing runs in it.
        Optional<TlsConfig> moving = tls.map(one -> new TlsConfig(
                one.files().withPaths(path -> path.startsWith(root()) ? root().relativize(path) : path), one.mode()));
        ClusterConfig changed = new ClusterConfig(
                config.name(),
                directory.relativeData(),
                nodes,
                moving,
                config.sqs(),
                config.raft(),
                config.limits(),
                config.users());
        byte[] text = ClusterConfigFile.write(changed).getBytes(StandardCharsets.UTF_8);
        DurableFiles.replace(
                directory.root().resolve("cluster.yaml.new"), directory.clusterFile(), out -> out.write(text));
        return open(directory);
    }

    /**
     * Returns when a leader serves and all nodes that were started have caught up. One that has not in time, perhaps because it
     * replays a long log or gets a large snapshot, is left to the caller to see.
     *
     * @throws Failure if a started node ends, or no leader serves in time
     */
    public ClusterView awaitLeader(Map<NodeId, Process> started) throws IOException, InterruptedException {
        boolean founding = !directory.founded();
        return await(
                started,
                late -> {
                    ClusterView view = view();
                    if (view.leader().filter(leader -> serves(leader, late)).isEmpty()) {
                        return Optional.empty();
                    }
                    // A node that is still empty needs --bootstrap again if this start is interrupted.
                    if (ids().stream().noneMatch(directory::isNew)) {
                        directory.markFounded();
                    }
                    // Nodes store the id a moment later, and all following commands must name the cluster alike.
                    boolean named = !founding || StoredClusterId.of(config).isPresent();
                    return late || named && allServe(view, started) && arePastHalts(started)
                            ? Optional.of(view)
                            : Optional.empty();
                },
                "no leader",
                this::whereLogsAre);
    }

    /** A node that has halted at an entry runs until it meets that entry again. It deletes its report once it is past it. */
    private boolean arePastHalts(Map<NodeId, Process> started) {
        return started.keySet().stream().map(directory::haltReport).noneMatch(Files::exists);
    }

    private static boolean serves(NodeStatus leader, boolean late) {
        return (leader.state().equals("running") || (late && isStarting(leader)))
                && leader.clusterId().isPresent();
    }

    /** Returns whether the node has not applied its log yet, so that its figures are incomplete. */
    public static boolean isStarting(NodeStatus node) {
        return node.state().equals("starting");
    }

    private static boolean allServe(ClusterView view, Map<NodeId, Process> started) {
        long serving = view.answering().stream()
                .filter(status -> started.containsKey(status.id()))
                .filter(status -> status.leader().isPresent() && status.state().equals("running"))
                .count();
        return serving == started.size();
    }

    /** Returns when the node has applied what the leader had applied when the node first answered. */
    public NodeStatus awaitCaughtUp(NodeId id, Process started) throws IOException, InterruptedException {
        AtomicLong goal = new AtomicLong(-1);
        return await(
                Map.of(id, started),
                late -> {
                    ClusterView view = view();
                    Optional<NodeStatus> own = view.status(id);
                    if (own.isPresent()) {
                        view.leader().ifPresent(leader -> goal.compareAndSet(-1, leader.appliedIndex()));
                    }
                    return own.filter(
                            status -> goal.get() >= 0 && !isStarting(status) && status.appliedIndex() >= goal.get());
                },
                id + " runs but has not caught up",
                () -> goal.get() < 0 ? "the cluster has no leader" : "it should be at index " + goal);
    }
}
