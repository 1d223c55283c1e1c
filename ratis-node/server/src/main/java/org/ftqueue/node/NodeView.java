package org.ftqueue.node;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.edge.LeaderSilence;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.StateCopies;
import org.ftqueue.edge.WorkerRoster;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.observe.BacklogFigures;
import org.ftqueue.observe.NodeState;
import org.ftqueue.observe.Progress;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.ordering.raft.RaftStatus;
import org.ftqueue.ordering.raft.Successors;
import org.ftqueue.report.Leadership;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.queue.view.SeenQueues;
import org.ftqueue.wire.BackupAges;
import org.ftqueue.wire.LogEnd;
import org.ftqueue.wire.WorkerList;

/** What this node tells about itself, gathered from its parts. */
final class NodeView implements NodeDirectory {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private final ClusterConfig config;
    private final NodeConfig self;
    private final RaftEngine engine;
    private final Replica replica;
    private final Supplier<NodeIdentity> identity;
    private final LeaderSilence silence;
    private final MajorityClock clock;
    private final StateCopies copies;
    private final BackupTimes backups;
    private final Sockets sockets;
    private final WorkerRoster workers;
    private final PerSight<SeenQueues> seen;
    private final long startedNanos;
    private volatile boolean portsOpen;
    private volatile boolean drained;

    NodeView(
            ClusterConfig config,
            NodeConfig self,
            RaftEngine engine,
            Replica replica,
            StateCopies copies,
            BackupTimes backups,
            Supplier<NodeIdentity> identity,
            LeaderSilence silence,
            Sockets sockets,
            MajorityClock clock) {
        this.config = config;
        this.self = self;
        this.engine = engine;
        this.replica = replica;
        this.copies = copies;
        this.backups = backups;
        this.identity = identity;
        this.silence = silence;
        this.clock = clock;
        this.sockets = sockets;
        this.workers = new WorkerRoster(clock::monotonicNanos);
        this.seen = new PerSight<>(clock, 0, replica::seenQueues);
        this.startedNanos = clock.monotonicNanos();
    }

    @Override
    public WorkerRoster workers() {
        return workers;
    }

    @Override
    public CompletableFuture<WorkerList> workersAt(Member other) {
        NodeAddress address = NodeAddress.parse(other.endpoints().binary()).inCluster(clusterId());
        return NodeProbe.workers(sockets, address, Optional.empty(), ANSWER_TIME);
    }

    /** Asks another member whether it could lead. Any thread. */
    CompletableFuture<Successors.Standing> standingOf(Member other) {
        NodeAddress address = NodeAddress.parse(other.endpoints().binary()).inCluster(clusterId());
        return NodeProbe.status(sockets, address, ANSWER_TIME).thenApply(status -> {
            if (!status.id().equals(other.id())) {
                throw new IllegalStateException(address + " is " + status.id() + ", not " + other.id());
            }
            return new Successors.Standing(status.state().equals("running"), status.appliedIndex());
        });
    }

    @Override
    public NodeId self() {
        return self.id();
    }

    @Override
    public String cluster() {
        return config.name();
    }

    /** From the log; after a restart from what was written down, until the log says it again. */
    @Override
    public Optional<UUID> clusterId() {
        return replica.figures().clusterId().or(() -> identity.get().clusterId());
    }

    @Override
    public NodeLevels levels() {
        return new NodeLevels(replica.level().orElse(Level.FIRST), Level.NEWEST);
    }

    /** By the log; empty until the cluster is founded. */
    Optional<Level> levelReached() {
        return replica.level();
    }

    /** Whether callers need rights, by the log. */
    boolean isAccessControlled() {
        return replica.isAccessControlled();
    }

    /** What the log says by now, not what was written down. */
    Optional<UUID> foundedAs() {
        return replica.figures().clusterId();
    }

    /** From now on this node says how it is. Until then it is starting, whatever Raft does already. */
    void portsAreOpen() {
        portsOpen = true;
    }

    @Override
    public NodeFrame.Leader leader() {
        Leadership leadership = engine.leadership();
        return new NodeFrame.Leader(
                leadership.term(),
                leadership.leader(),
                leadership
                        .leader()
                        .flatMap(engine.membership()::member)
                        .map(member -> member.endpoints().binary())
                        .orElse(""));
    }

    /** Where the binary port of a node of this cluster is. Any thread. */
    Optional<HostAndPort> binaryAddress(NodeId node) {
        return engine.membership()
                .member(node)
                .map(member -> HostAndPort.parse(member.endpoints().binary()));
    }

    @Override
    public boolean takesPlainConnections() {
        return config.tls().filter(tls -> tls.mode() == TlsConfig.Mode.REQUIRED).isEmpty();
    }

    @Override
    public LocalView local() {
        return replica;
    }

    @Override
    public StateCopies copies() {
        return copies;
    }

    @Override
    public NodeStatus status() {
        return status(Sight.ALL);
    }

    /** Returns the queues in a sight. Any thread. */
    SeenQueues seenQueues(Sight sight) {
        return seen.get(sight);
    }

    @Override
    public NodeStatus status(Sight sight) {
        RaftStatus raft = portsOpen ? engine.status() : RaftStatus.STARTING;
        Replica.Figures figures = replica.figures();
        Optional<SeenQueues> part = sight.isAll() ? Optional.empty() : Optional.of(seenQueues(sight));
        List<NodeStatus.Peer> peers = membership().members().stream()
                .map(member -> new NodeStatus.Peer(
                        member.id(),
                        member.endpoints(),
                        raft.lastHeardMillis().getOrDefault(member.id(), -1L),
                        config.node(member.id()).flatMap(NodeConfig::sqsAddress)))
                .toList();
        return new NodeStatus(
                config.name(),
                figures.clusterId(),
                self.id(),
                ProcessHandle.current().pid(),
                FtqNode.version(),
                state(raft),
                raft.role(),
                raft.term(),
                raft.leader(),
                raft.appliedIndex(),
                raft.committedIndex(),
                raft.snapshotIndex(),
                figures.sessions(),
                part.map(queues -> queues.ids().size()).orElse(figures.queues()),
                part.map(SeenQueues::items).orElse(figures.items()),
                engine.pending(),
                TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startedNanos),
                peers,
                levels());
    }

    private String state(RaftStatus raft) {
        if (!identity.get().member()) {
            return NodeStatus.WAITING;
        }
        if (engine.progress().stalled() && !raft.state().equals("closed")) {
            return NodeStatus.STALLED;
        }
        if (raft.state().equals("running") && engine.isReplaying()) {
            return RaftStatus.STARTING.state();
        }
        return drained() && raft.state().equals("running") ? "drained" : raft.state();
    }

    /** A node that waits to be added is among them, so that whoever adds it learns where it is. */
    @Override
    public Membership membership() {
        Membership known = engine.membership();
        NodeIdentity us = identity.get();
        List<Member> members = us.member()
                ? known.members()
                : Stream.concat(
                                known.members().stream()
                                        .filter(member -> !member.id().equals(us.id())),
                                Stream.of(new Member(us.id(), us.incarnation(), self.endpoints())))
                        .sorted(Comparator.comparing(Member::id))
                        .toList();
        Set<NodeId> awaited = members.stream()
                .filter(member -> member.incarnation() == 1)
                .map(Member::id)
                .filter(id -> us.awaited().contains(id) && !engine.hasSeenFounder(id))
                .collect(Collectors.toSet());
        return new Membership(known.group(), known.index(), known.changing(), members, awaited);
    }

    /** Whether requests are ordered here. Any thread. */
    boolean leads() {
        return engine.accepting();
    }

    /** Any thread. */
    void drain(boolean on) {
        drained = on;
    }

    /** A node that has come to lead again serves, because all others send their clients to it. */
    @Override
    public boolean drained() {
        return drained && !leads();
    }

    /** Any thread. */
    NodeState state() {
        return new NodeState(
                status(),
                engine.figures(),
                leads(),
                engine.shortage(),
                replica.memoryFigures(),
                engine.chunks().figures(),
                backlogFigures(),
                progress(),
                space(),
                disk());
    }

    @Override
    public NodeSpace space() {
        return engine.space();
    }

    @Override
    public RaftTransport transport() {
        return config.raft().transport();
    }

    @Override
    public NodeDisk disk() {
        return engine.diskSpeed();
    }

    @Override
    public BackupAges backups() {
        return backups.ages();
    }

    @Override
    public NodeClocks clocks() {
        return clock.offsets();
    }

    @Override
    public Optional<LogEnd> logEnd() {
        return engine.logEnd();
    }

    private Progress progress() {
        Progress raft = engine.progress();
        return new Progress(
                raft.diskWaitMillis(),
                raft.stalled(),
                raft.failure().or(() -> engine.leadership().leader().flatMap(silence::failure)));
    }

    private BacklogFigures backlogFigures() {
        Backlog backlog = replica.backlog();
        if (!backlog.memory().anyChunk()) {
            return BacklogFigures.NONE;
        }
        Backlog.Figures figures = backlog.view().figures();
        return new BacklogFigures(
                figures.items(),
                figures.bytes(),
                figures.stalledQueues(),
                figures.stalled(),
                figures.stoppedSearches());
    }
}
