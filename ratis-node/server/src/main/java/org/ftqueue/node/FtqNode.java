package org.ftqueue.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.LoopbackName;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.LeaderSilence;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.StateCopies;
import org.ftqueue.edge.binary.BinaryServer;
import org.ftqueue.edge.binary.LeaderLinks;
import org.ftqueue.edge.binary.SlowDiskKeepAlive;
import org.ftqueue.edge.chat.ChatConnections;
import org.ftqueue.edge.chat.PasswordThread;
import org.ftqueue.edge.grpc.GrpcServer;
import org.ftqueue.edge.http.ConsoleAccess;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.edge.http.Figures;
import org.ftqueue.edge.http.HttpServer;
import org.ftqueue.edge.line.LineServer;
import org.ftqueue.edge.sqs.NodeCallers;
import org.ftqueue.edge.sqs.SqsServer;
import org.ftqueue.edge.sqs.action.SqsActions;
import org.ftqueue.env.FileErrors;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.env.LogOutput;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.LibraryVersions;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.node.Listeners.Stage;
import org.ftqueue.observe.EventLog;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.NodeMetrics;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.leader.ScheduleRunner;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.ordering.raft.Successors;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.tls.Tls;

/**
 * One node of a cluster, in this process: the replica, the Raft engine that drives it, the router and the servers before
 * it. Starts from the state outwards and stops from the servers inwards, so that no server is open without something behind
 * it.
 */
public final class FtqNode implements AutoCloseable {
    /** The process ended because its log or its state can no longer be trusted or written. */
    public static final int EXIT_HALTED = 74;

    /** Starting it again would not help: it runs under the wrong version, directory or configuration. */
    public static final int EXIT_CANNOT_START = 7;

    private static final String VERSION = LibraryVersions.ofClient().orElseThrow();
    private static final int EVENT_THREADS = 2;

    /** Less than supervisors wait before they kill a process, and more than it takes to write and close everything. */
    private static final int CLOSE_SECONDS = 20;

    /** Together with the time to close, less than the 30 s that the shipped unit allows. */
    private static final int HAND_OVER_SECONDS = 8;

    private final ClusterConfig config;
    private final NodeConfig self;
    private final Path directory;
    private final OwnIdentity identity;
    private final DirectoryLock lock;
    private final Storage storage;
    private final EventLog events;
    private final BugGuard bugs;
    private final Halts halts;
    private final NodeMetrics metrics;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Integer> stopped = new CompletableFuture<>();
    private final ServerSockets sockets;
    private final EventThread timer;
    private final ExecutorService background = Executors.newSingleThreadExecutor(DaemonThreads.named("background"));
    private final PasswordThread passwords = new PasswordThread(new PasswordHashing(Randomness.system()));
    private final RaftEngine engine;
    private final KnownMembers known;
    private final Reinstatements reinstatements;
    private final Optional<CertificateGuard> guard;
    private final StateCopies copies;
    private final BackupTimes backups;
    private final NodeView view;
    private final BinaryServer binary;
    private final CertificateRecorder certificates;
    private final ClusterOperator operator;
    private final ClusterFounder founder;
    private final QueueWatch queues;
    private final ScheduleRunner schedules;
    private final ConsoleToken consoleToken = ConsoleToken.random(Randomness.system());
    private final Listeners listeners;

    /** Why it ends by itself; null if somebody stops it. */
    private final AtomicReference<NodeStartException> dismissal = new AtomicReference<>();

    /** Version of the product. */
    public static String version() {
        return VERSION;
    }

    /**
     * Starts a node; returns when its servers are open, whether or not there is a leader yet. If its directory is empty, that
     * may take as long as the other nodes take to answer.
     *
     * @param waiting told, in one line each time, what the node waits for before it can start
     * @throws NodeStartException with one line for the operator
     */
    public static FtqNode start(ClusterConfig config, NodeId id, StartMode startMode, Consumer<String> waiting) {
        return start(config, id, startMode, waiting, Clock.system(), code -> {
            LogOutput.standard().drain();
            Runtime.getRuntime().halt(code);
        });
    }

    /**
     * Starts a node that shares its JVM with a test.
     *
     * @param machine stands in for the clock of the machine
     * @param exit gets the exit code if the node must halt, on any thread; it must not return normally
     */
    public static FtqNode start(
            ClusterConfig config,
            NodeId id,
            StartMode startMode,
            Consumer<String> waiting,
            Clock machine,
            IntConsumer exit) {
        MajorityClock clock = new MajorityClock(id, machine);
        NodeConfig self = config.node(id)
                .orElseThrow(() -> new NodeStartException("the configuration has no node " + id + "; it has "
                        + config.nodes().stream()
                                .map(node -> node.id().value())
                                .reduce((a, b) -> a + ", " + b)
                                .orElse("none")));
        Path directory = config.dataOf(id);
        Optional<NodeIdentity> found = NodeIdentity.find(directory, config.name(), id);
        if (found.isEmpty() && startMode == StartMode.REFUSE) {
            throw new NodeStartException(directory + " is empty; start " + id + " with --bootstrap to create cluster "
                    + config.name() + ", or with --join if the cluster exists and " + id
                    + " is new or lost its disk");
        }
        UnguardedPort.check(config, found);
        UnguardedPort.checkFounding(config, found, startMode);
        EventLog events = new EventLog(id, exit);
        Optional<Tls> tls = config.tls().map(file -> tls(config.name(), id, file, events));
        tls.ifPresent(own -> own.alsoAcceptAt(clock::correctedTime));
        LoopbackName.of(config, self).map(LoopbackName::line).ifPresent(line -> {
            events.warning(line);
            waiting.accept(line);
        });
        LocalUsers users = users(config, id, events);
        DirectoryLock lock = DirectoryLock.take(directory);
        ServerSockets sockets =
                ServerSockets.forNode(EVENT_THREADS, "edge").with(tls).serving(users);
        FtqNode node = null;
        try {
            // Ratis would end the process.
            ServerSockets.requireFree(self.bind(), self.raftPort());
            tls.ifPresent(own -> found.ifPresent(stored -> CertificateGuard.refuseRevoked(own, stored)));
            PeerDiscovery discovery = PeerDiscovery.of(config, id, sockets);
            StartupMembershipCheck startupCheck =
                    new StartupMembershipCheck(config, self, discovery, discovery.ask(), clock, line -> {
                        events.notice(line);
                        waiting.accept(line);
                    });
            NodeIdentity identity = found.isEmpty() && startMode == StartMode.JOIN
                    ? join(startupCheck, self, sockets)
                    : found.orElseGet(() -> NodeIdentity.founder(config.name(), id, config.nodes()));
            OwnIdentity own = new OwnIdentity(directory, identity, found.isPresent());
            node = new FtqNode(config, self, own, lock, sockets, events, clock);
            node.open(startupCheck);
            if (!identity.member()) {
                waiting.accept(events.waitsToBeAdded(self.binaryAddress()));
            }
            return node;
        } catch (IOException | RuntimeException e) {
            Optional<String> bug = node == null ? Optional.empty() : node.halts.explainFailedStart(e);
            release(node, lock, sockets);
            throw e instanceof NodeStartException refusal
                    ? refusal
                    : new NodeStartException(
                            "node " + id + " cannot start: " + bug.orElseGet(() -> FileErrors.line(e)), e);
        }
    }

    private static LocalUsers users(ClusterConfig config, NodeId id, EventLog events) {
        try {
            return config.isSecured() || config.users().everybody()
                    ? LocalUsers.EVERYBODY
                    : LocalUsers.of("node " + id, config.users().names(), events::warning);
        } catch (IOException e) {
            throw new NodeStartException("node " + id + " cannot start: " + e.getMessage(), e);
        }
    }

    private static NodeIdentity join(StartupMembershipCheck startupCheck, NodeConfig self, ServerSockets sockets)
            throws IOException {
        try (RevokedNewcomer revoked = new RevokedNewcomer(self, sockets)) {
            return JoinProbes.during(() -> startupCheck.join(revoked::hear), self, sockets);
        }
    }

    private static Tls tls(String cluster, NodeId id, TlsConfig config, EventLog events) {
        try {
            return Tls.ofNode(
                    config.filesOf(id),
                    cluster,
                    id.value(),
                    config.mode() == TlsConfig.Mode.OPTIONAL,
                    events::notice,
                    events::warning);
        } catch (IOException e) {
            throw new NodeStartException("node " + id + " cannot start: " + e.getMessage(), e);
        }
    }

    private FtqNode(
            ClusterConfig config,
            NodeConfig self,
            OwnIdentity identity,
            DirectoryLock lock,
            ServerSockets sockets,
            EventLog events,
            MajorityClock clock)
            throws IOException {
        this.config = config;
        this.self = self;
        this.directory = config.dataOf(self.id());
        this.identity = identity;
        this.lock = lock;
        this.sockets = sockets;
        this.timer = sockets.nextThread();
        this.events = events;
        this.storage = new Storage(directory, identity.get());
        ChunkStore chunks = ChunkStore.at(storage.raftDirectory().chunks(), events, this::halt);
        Replica replica = new Replica(background, clock::monotonicNanos, chunks);
        this.bugs = new BugGuard(events.bugs()::report);
        this.halts = new Halts(directory, replica, events);
        replica.confineBugs(bugs);
        this.metrics = new NodeMetrics(directory);
        this.engine = new RaftEngine(
                config.raft(),
                self,
                identity.get().raftMember(config.nodes()),
                // Asked for each request between nodes; the state is locked, and knows it before the file does.
                () -> identity.get().clusterId().or(() -> replica.figures().clusterId()),
                () -> identity.get()
                        .clusterId()
                        .or(() -> replica.figures().clusterId())
                        .or(identity::loggedClusterId),
                new PeerSecurity(sockets.tls(), sockets.users()),
                directory.resolve("raft"),
                replica,
                chunks,
                clock,
                this::standingOf,
                background,
                this::halt,
                metrics.raft(),
                events);
        this.known = new KnownMembers(config, identity, engine::membership);
        this.reinstatements = new Reinstatements(sockets);
        this.guard = sockets.tls()
                .map(tls -> CertificateGuard.install(
                        tls, engine, replica, identity, known, reinstatements, timer, background, this::halt));
        this.copies = new StateCopies(directory, replica::freeze, () -> new StoreHold(chunks));
        this.backups = new BackupTimes(directory, clock::timeOfDayMillis, events::notice);
        copies.onBackup(backups::completed);
        LeaderSilence silence = new LeaderSilence(clock, events::warning);
        this.view = new NodeView(config, self, engine, replica, copies, backups, identity, silence, sockets, clock);
        LeaderLinks links = new LeaderLinks(sockets, view::binaryAddress, view);
        Duration patience = Duration.ofMillis(3L * config.raft().electionTimeoutMaxMillis());
        RequestRouter router = new RequestRouter(
                engine,
                self.id(),
                silence.watch(links),
                clock,
                timer,
                patience,
                metrics.requests(),
                replica::level,
                replica::isAccessControlled);
        KeyCheck keys = new KeyCheck(view, router);
        this.binary = new BinaryServer(view, router, this::carryOut, keys);
        this.certificates = new CertificateRecorder(engine, replica, identity, sockets, timer, events::warning);
        this.operator = new ClusterOperator(
                view, engine.changes(), new LevelChange(view, engine, sockets), certificates, binary, sockets);
        this.founder = new ClusterFounder(engine, view, config);
        ChatConnections chats = new ChatConnections(router, replica, passwords, Randomness.system(), clock);
        this.queues = new QueueWatch(view, replica, patience, clock, timer, background, bugs);
        this.schedules = new ScheduleRunner(engine, replica::schedules, clock, events::warning);
        HttpServer http = new HttpServer(
                () -> Health.of(view.state(), patience).waitingFor(founder.waitsFor()),
                new Figures(queues::hasCaughtUp, metrics::text, queues::console, queues::history),
                new ConsoleAccess(view, router, keys, consoleToken));
        this.listeners = new Listeners(sockets, self.bind(), metrics);
        listeners.add(http, self.httpPort(), Stage.FIRST);
        NodeCallers sqsCallers = new NodeCallers(view, self.binaryAddress(), router, keys, clock);
        listeners.add(
                new SqsServer(config.sqs(), sqsCallers, SqsActions::answer, CertificateGuard.connectionsPerClient()),
                self.sqsPort(),
                Stage.WITH_ENGINE);
        listeners.add(binary, OptionalInt.of(self.binaryPort()), Stage.LAST);
        listeners.add(new GrpcServer(view, router, passwords, keys), self.grpcPort(), Stage.WITH_ENGINE);
        listeners.add(new LineServer(view, chats, keys), self.linePort(), Stage.WITH_ENGINE);
        metrics.show(view::state, patience);
        metrics.showDroppedLines(LogOutput.standard()::dropped);
        metrics.showClock(clock::ownOffsetMillis, clock::spreadMillis);
        metrics.showBugs(events.bugs());
        metrics.showQueues(queues::counted);
        metrics.showJobTimes(replica.jobMeter()::histograms, replica.jobMeter()::heldBytes);
        metrics.showHistory(queues::historyBytes);
        sockets.tls()
                .ifPresent(tls ->
                        metrics.showCredentials(new NodeCredentials(tls, replica, self.id(), clock, events::warning)));
        metrics.showBackup(() -> copies.lastBackupMillis(clock.timeOfDayMillis()));
        engine.onLeadershipChange(this::leadershipChanged);
        new SlowDiskKeepAlive(
                        () -> view.disk().fsyncMillis(), () -> view.status().appliedIndex(), binary::keepAlive)
                .start(timer);
        engine.onRemoval(new End()::removed);
    }

    /** The server needs the operator, which carries changes out, and the operator needs the server. */
    private CompletableFuture<Outcome> carryOut(ClusterChange change) {
        return operator.carryOut(change);
    }

    private CompletableFuture<Successors.Standing> standingOf(Member other) {
        return view.standingOf(other);
    }

    private void open(StartupMembershipCheck startupCheck) throws IOException {
        founder.asked(startupCheck);
        listeners.open(Stage.FIRST);
        boolean founding = identity.isFounding();
        if (founding) {
            // The others ask this node while it asks them.
            listeners.open(Stage.LAST);
            startupCheck.awaitFounders();
        } else {
            startupCheck.requireNoOlderMember(identity.get(), storage);
            startupCheck.requireSameCluster(identity.get(), storage);
        }
        identity.claimDirectory();
        storage.prepare(events);
        writeConsoleToken();
        backups.begin();
        if (!founding && identity.get().clusterId().isEmpty()) {
            identity.recall(storage.stopped());
        }
        halts.begin();
        engine.start();
        guard.ifPresent(CertificateGuard::begin);
        compareAddresses();
        listeners.open(Stage.WITH_ENGINE);
        listeners.open(Stage.LAST);
        view.portsAreOpen();
        certificates.begin();
        queues.begin();
        schedules.start(bugs);
        events.started(
                config.name(),
                self.endpoints(),
                self.sqsAddress(),
                config.raft().transport());
        new MembershipMonitor(
                        config,
                        sockets,
                        timer,
                        background,
                        engine,
                        view,
                        identity,
                        known,
                        reinstatements,
                        events,
                        new End(),
                        () -> guard.map(CertificateGuard::isBehind).orElse(false))
                .begin();
    }

    /** A full disk must not keep the node from starting: pops are how space is freed. */
    private void writeConsoleToken() {
        try {
            if (self.httpPort().isPresent()) {
                consoleToken.write(directory);
            }
        } catch (IOException e) {
            events.notice("the console has no token until the next start: " + FileErrors.line(e));
        }
    }

    private void compareAddresses() {
        Membership log = engine.membership();
        if (log.index() >= 0) {
            AddressCheck check = AddressCheck.of(config, self.id(), log);
            check.refusal().ifPresent(refusal -> {
                throw new NodeStartException(refusal);
            });
            check.notices().forEach(events::notice);
        }
    }

    private void leadershipChanged() {
        events.leadership(engine.leadership(), engine.accepting());
        binary.leadershipChanged();
        founder.foundIfFirst();
    }

    private final class End implements MembershipMonitor.End {
        /** Ends in order, on a thread that nothing waits for. */
        @Override
        public void removed() {
            // The directory knows it a moment later.
            String what = identity.get().member() || engine.belonged()
                    ? " was removed from cluster " + config.name()
                            + "; to add it again, start it on an empty directory with --join"
                    : " was not added to cluster " + config.name()
                            + " after all; start it again, and it waits to be added";
            misplaced(self.id() + what);
        }

        @Override
        public void misplaced(String why) {
            if (dismissal.compareAndSet(null, new NodeStartException(why))) {
                events.notice(why);
                new Thread(FtqNode.this::close, "misplaced").start();
            }
        }

        @Override
        public void halted(String why, Throwable cause) {
            halt(why, cause);
        }
    }

    private void halt(String why, Throwable cause) {
        halts.halt(why, cause);
    }

    /** Leaves nothing of a node behind that did not start. */
    private static void release(FtqNode node, DirectoryLock lock, ServerSockets sockets) {
        try {
            if (node != null) {
                node.close();
            } else {
                sockets.close();
                lock.close();
            }
        } catch (UncheckedIOException e) {
            // Why it did not start is what the operator needs to hear.
        }
    }

    /**
     * Blocks until the node has stopped; returns the exit code of the process.
     *
     * @throws NodeStartException if it was removed from its cluster
     */
    public int awaitStopped() throws InterruptedException {
        try {
            return stopped.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NodeStartException removed) {
                throw removed;
            }
            throw new IllegalStateException(e);
        }
    }

    /** Hands over the leadership if this node has it, for at most {@link #HAND_OVER_SECONDS}, and then {@linkplain #close closes}. */
    public void stop() {
        // On a thread of its own, since Ratis' locks are held while a disk hangs.
        FutureTask<Void> handOver = new FutureTask<>(this::handOverBeforeStop, null);
        DaemonThreads.start("hand-over", handOver);
        try {
            handOver.get(HAND_OVER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            events.notice("node " + self.id() + " stops before another node has taken over");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    private void handOverBeforeStop() {
        if (view.leads() && engine.membership().members().size() > 1) {
            events.notice("node " + self.id() + " hands over its leadership before it stops");
            if (!(engine.changes().handOverBeforeStop().join() instanceof Outcome.Applied)) {
                events.notice("no other node has taken over from " + self.id());
            }
        }
    }

    /**
     * Closes the servers, then stops taking part; returns when that is done, also if another thread does it. A disk may hang, and
     * Ratis waits for its threads without end: after {@link #CLOSE_SECONDS} this returns as if the process had been killed.
     */
    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            FutureTask<Void> closer = new FutureTask<>(this::closeInOrder, null);
            Thread thread = DaemonThreads.start("close", closer);
            awaitClosed(closer, thread);
        }
        stopped.handle((code, removed) -> code).join();
    }

    private void awaitClosed(FutureTask<Void> closer, Thread thread) {
        try {
            closer.get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            events.leftClosing(CLOSE_SECONDS, thread.getStackTrace());
            declareStopped();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UncheckedIOException failure
                    ? failure
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeInOrder() {
        listeners.close();
        queues.close();
        schedules.close();
        passwords.close();
        copies.close();
        try (lock;
                identity;
                storage;
                engine) {
            // The engine stops first, and each of them whatever happens to the others.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            metrics.close();
            background.shutdownNow();
            sockets.close();
            events.stopped();
            declareStopped();
        }
    }

    private void declareStopped() {
        LogOutput.standard().drain();
        if (dismissal.get() == null) {
            stopped.complete(0);
        } else {
            stopped.completeExceptionally(dismissal.get());
        }
    }
}
