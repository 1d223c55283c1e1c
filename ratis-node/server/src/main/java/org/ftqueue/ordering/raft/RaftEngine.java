package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.observe.EventLog;
import org.ftqueue.observe.Progress;
import org.ftqueue.observe.RaftFigures;
import org.ftqueue.observe.RaftMetrics;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.leader.Batch;
import org.ftqueue.ordering.leader.EntryBatcher;
import org.ftqueue.ordering.leader.LeaderLog;
import org.ftqueue.ordering.leader.LeaderRuntime;
import org.ftqueue.ordering.leader.LeaderServices;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.PurgedSegments;
import org.ftqueue.ordering.raft.guard.AppliedTerms;
import org.ftqueue.ordering.raft.guard.ForkGuard;
import org.ftqueue.ordering.raft.guard.OlderCopies;
import org.ftqueue.ordering.raft.guard.RatisInternals;
import org.ftqueue.ordering.raft.rpc.Participants;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.raft.tcp.RoundTrips;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.report.Leadership;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.wire.LogEnd;

/**
 * Orders envelopes by Raft: batches them into log entries, submits those in process while this node leads, and answers
 * when they are applied here. A request that was on its way when the leader lost its leadership is answered as unknown.
 */
public final class RaftEngine implements OrderingEngine, AutoCloseable {

    private static final long DISK_LOOK_MILLIS = 1_000;
    private static final long HEARD_WITHIN_TIMEOUTS = 3;

    /** Ratis' copy of gRPC tells java.util.logging about missing native metrics at each start; held, or it is collected. */
    private static final Logger SHADED_GRPC = Logger.getLogger("org.apache.ratis.thirdparty");

    static {
        SHADED_GRPC.setLevel(Level.SEVERE);
    }

    private final RaftMember raftMember;
    private final ReplicatedStateMachine stateMachine;
    private final BiConsumer<String, Throwable> fatal;
    private final RaftMetrics metrics;
    private final EventLog events;
    private final StorageMaintenance disk;
    private final EntryBatcher batcher;
    private final RatisStateMachine machine;
    private final RaftServer server;
    private final RaftGroup group;
    private final ClientId ownClient = ClientId.randomId();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-timer"));
    private final ScheduledExecutorService termsWriter =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-terms"));
    private final AppliedTerms terms = new AppliedTerms();
    private final OlderCopies copies;
    private final ExecutorService submitter = Executors.newSingleThreadExecutor(this::submitterThread);
    private final ExecutorService paging = Executors.newSingleThreadExecutor(DaemonThreads.named("pager"));
    private final AtomicBoolean closing = new AtomicBoolean();
    private final LeadershipWatch watch;
    private final EntrySubmission submission;
    private final LeaderStepDown stepDown;
    private final RatisAdmin admin;
    private final ProgressWatch progress;
    private final DiskWatch diskWatch;
    private final ClockWatch clocks;
    private final ChunkTransfers transfers;
    private final GroupChanges changes;
    private final Successors successors;
    private final StartupReplay replay = new StartupReplay();
    private final LeaderServices services;
    private final Participants participants;
    private final RoundTrips roundTrips = new RoundTrips();

    /** Timer thread only, as the next. */
    private final UnfitLeader unfit;

    private final ClosedDivision closed = new ClosedDivision();

    private volatile Runnable removal = () -> {};

    private volatile KnownMembers known;

    /** What a configuration of Ratis, which never changes, says. */
    private record KnownMembers(RaftConfiguration configuration, Membership membership) {}

    /** Written by the apply thread only. */
    private volatile boolean belonged;

    /**
     * Puts the engine together; {@link #start} starts it.
     *
     * @param clusterId  of the cluster that this node belongs to, once that is certain; any thread
     * @param signature  the same, or what the log says before it is certain; any thread
     * @param security   how nodes talk to each other, and who may call
     * @param directory  holds the log and the snapshots
     * @param chunks     of the state machine; the engine opens and closes them
     * @param clock      the engine keeps it right
     * @param probe      asks the candidates when this node hands over its leadership
     * @param background evaluates answers that take a while
     * @param fatal      told once when this node can no longer take part; must end the process
     */
    public RaftEngine(
            RaftConfig config,
            NodeConfig self,
            RaftMember raftMember,
            Supplier<Optional<UUID>> clusterId,
            Supplier<Optional<UUID>> signature,
            PeerSecurity security,
            Path directory,
            ReplicatedStateMachine stateMachine,
            ChunkStore chunks,
            MajorityClock clock,
            Successors.Probe probe,
            Executor background,
            BiConsumer<String, Throwable> fatal,
            RaftMetrics metrics,
            EventLog events)
            throws IOException {
        RatisVersion.require(RaftServer.class.getClassLoader());
        this.raftMember = raftMember;
        this.stateMachine = stateMachine;
        this.successors = new Successors(probe);
        this.fatal = fatal;
        this.metrics = metrics;
        this.unfit = new UnfitLeader(self.id(), clock, this::handOverTo, events);
        this.events = events;
        this.disk = new StorageMaintenance(
                directory,
                config,
                self.id(),
                stateMachine,
                chunks,
                this::refusesPushes,
                clock,
                metrics,
                events,
                this::halt);
        LeaderRuntime runtime = new LeaderRuntime(
                clock,
                submitter,
                paging,
                background,
                (task, nanos) -> timer.schedule(task, nanos, TimeUnit.NANOSECONDS),
                LockSupport::parkNanos,
                this::halt,
                new BugGuard(events.bugs()::report));
        this.services = new LeaderServices(
                self.id(),
                config,
                stateMachine,
                disk.disk(),
                HeapBudget.ofProcess(),
                OutputBudget.ofProcess(),
                this,
                new Log(),
                runtime,
                events);
        this.batcher = services.batcher();
        this.group = RatisSettings.group(raftMember);
        RaftPeerId ownId = RaftPeers.id(raftMember.node(), raftMember.incarnation());
        this.submission = new EntrySubmission(ownClient, ownId, group.getGroupId(), new Failures());
        RecipientCheck recipient = new RecipientCheck(ownId, clusterId, signature, events);
        this.participants = recipient.participants();
        Parameters parameters = recipient.parameters();
        security.addTo(parameters);
        roundTrips.addTo(parameters);
        this.progress = new ProgressWatch(raftMember.node(), clock, events);
        this.diskWatch = new DiskWatch(disk, progress, clock, events);
        diskWatch.pace().addTo(parameters);
        this.copies = new OlderCopies(events);
        this.transfers = new ChunkTransfers(
                raftMember,
                config.throughGrpc(),
                parameters,
                this::division,
                disk,
                progress,
                new ForkGuard(terms, why -> halt(why, null), events),
                copies,
                stateMachine::deliveredIndex,
                services::addedBytes,
                clock,
                events);
        this.clocks = new ClockWatch(clock, stateMachine, transfers.peers(), events);
        this.watch = new LeadershipWatch(
                this::openDivision, metrics, services.stamps(), stateMachine::stampNanos, clocks::isReady);
        this.machine = new RatisStateMachine(ownClient, stateMachine, disk.snapshots(), terms, batcher, new Events());
        this.server = RaftServer.newBuilder()
                .setServerId(ownId)
                .setGroup(group)
                .setStateMachine(machine)
                .setProperties(RatisSettings.properties(config, self, directory, disk.disk(), LogBudget.ofProcess()))
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        this.admin = new RatisAdmin(server, group.getGroupId(), diskWatch.pace());
        this.stepDown = new LeaderStepDown(raftMember.node(), this::division, watch, admin, events);
        Supplier<StoredIndices> indices =
                () -> division().map(StoredIndices::of).orElse(StoredIndices.UNKNOWN);
        this.changes = new GroupChanges(
                raftMember.node(),
                admin,
                successors,
                new LeaderContext(
                        this::membership, this::status, watch, batcher, () -> timer.execute(this::lookAfterPause)),
                new NewcomerCopy(transfers),
                new NewcomerPause(indices, submitter, clock, config.electionTimeoutMaxMillis(), events::warning),
                indices,
                timer,
                HEARD_WITHIN_TIMEOUTS * config.electionTimeoutMaxMillis());
        watch.onChange(batcher::sendSoon);
        watch.onChange(this::askFollowers);
    }

    /** After an exception on this thread, the node would lead and never order a request again. */
    private Thread submitterThread(Runnable tasks) {
        Thread thread = DaemonThreads.unstarted("raft-submit", tasks);
        thread.setUncaughtExceptionHandler((ended, cause) -> halt("it cannot order requests", cause));
        return thread;
    }

    private final class Log implements LeaderLog {
        @Override
        public void submit(Batch batch) {
            submission.submit(batch);
        }

        @Override
        public long roundTripNanos() {
            return roundTrips.toMajorityNanos();
        }

        @Override
        public long fsyncMillis() {
            return progress.disk().fsyncMillis();
        }

        @Override
        public MajoritySpace followers() {
            return transfers.followers();
        }

        @Override
        public CompletableFuture<SearchResult> search(ChunkName chunk) {
            return transfers.search(chunk);
        }
    }

    /** Opens the log, loads the newest snapshot and joins the group. */
    public void start() throws IOException {
        RatisInternals.require(server.getDivision(group.getGroupId()));
        disk.open();
        server.start();
        clocks.start();
        terms.open(server.getDivision(group.getGroupId()));
        new PeriodicTask("store its terms", terms::store, events::warning)
                .start(termsWriter, 0, ProgressWatch.LOOK_MILLIS);
        submission.open(RatisInternals.requests(server.getDivision(group.getGroupId())));
        disk.begin(machine, this::purgeLog, () -> timer.execute(this::lookAfterPause));
        timer.scheduleWithFixedDelay(this::lookOrHalt, 0, LeaderServices.LOG_LOOK_MILLIS, TimeUnit.MILLISECONDS);
        new PeriodicTask("check its disk", this::lookAtDisk, events::warning)
                .start(timer, DISK_LOOK_MILLIS, DISK_LOOK_MILLIS);
        new PeriodicTask("hand over its leadership", this::handOverIfUnfit, events::warning)
                .start(timer, DISK_LOOK_MILLIS, DISK_LOOK_MILLIS);
        new PeriodicTask("start its pager", services::page, events::warning)
                .start(timer, 0, LeaderServices.PAGE_MILLIS);
        new PeriodicTask("close idle sessions", services::expireSessions, events::warning)
                .start(timer, LeaderServices.EXPIRY_MILLIS, LeaderServices.EXPIRY_MILLIS);
        transfers.begin(timer, this::leadsAtLevelThree);
        RaftServer.Division division = server.getDivision(group.getGroupId());
        new PeriodicTask("store the commits of its peers", () -> copies.store(division), events::warning)
                .start(termsWriter, 0, ProgressWatch.LOOK_MILLIS);
        StalledLeader stalled =
                new StalledLeader(division, transfers.messages(), admin, successors, this::membership, events);
        diskWatch.start(division, machine::installing, transfers.messages(), stalled, this::handOverTo, this::hear);
    }

    private void hear(Leadership leader) {
        watch.hear(leader);
        timer.execute(watch::announce);
    }

    private boolean leadsAtLevelThree() {
        return watch.leads() && stateMachine.takesTimeOfDay();
    }

    /** A new leader knows nothing of the followers' disks, and takes pushes at once. Timer thread. */
    private void askFollowers() {
        if (!closing.get()) {
            transfers.look(leadsAtLevelThree());
        }
    }

    // ---- OrderingEngine

    @Override
    public void submit(Envelope envelope, Consumer<Outcome> answer) {
        services.submit(envelope, answer);
    }

    @Override
    public Leadership leadership() {
        return watch.leadership();
    }

    @Override
    public boolean accepting() {
        return watch.accepting();
    }

    @Override
    public void onLeadershipChange(Runnable listener) {
        watch.onChange(listener);
    }

    /**
     * Told once when this node was removed from the group and Ratis takes part no more.
     *
     * @param listener must not block
     */
    public void onRemoval(Runnable listener) {
        removal = listener;
    }

    @Override
    public int pending() {
        return batcher.pending();
    }

    // ---- entries that fail

    private final class Failures implements EntrySubmission.Listener {
        @Override
        public void failed(Throwable cause) {
            // Nothing is submitted while this node hands over, but for an empty entry.
            if (cause instanceof LeaderSteppingDownException && !changes.handingOver()) {
                watch.refuse();
            } else {
                watch.doubt();
            }
        }

        @Override
        public void finished(Batch batch) {
            batcher.finished(batch);
        }
    }

    // ---- looking

    /** The timer would never look again after an exception, and nobody would notice. */
    private void lookOrHalt() {
        try {
            look();
        } catch (RuntimeException e) {
            halt("it can no longer maintain its log", e);
        }
    }

    private void look() {
        division().map(RaftServer.Division::getInfo).ifPresent(this::requireOpen);
        watch.refresh();
        lookAtReplay();
        stepDown.look();
        changes.helpNewcomer();
        if (changes.lostMajority()) {
            stepDown.because("it hears no majority of the members");
        }
        progress.ifCaughtUp(stateMachine::caughtUp);
        // With a slow disk StalledLeader decides, which knows whether an election would help.
        boolean begins = watch.begins() && !progress.isDiskSlow();
        if (!services.keepLogMoving(changes.needEntries(), watch.leads(), begins)) {
            stepDown.because("its first entry is not committed");
        }
    }

    private void lookAtDisk() {
        services.lookAtSpace();
        disk.look();
    }

    private boolean refusesPushes() {
        return services.shortage().isPresent();
    }

    private void handOverIfUnfit() {
        unfit.look(watch.accepting(), membership(), services.isDiskFull());
    }

    private void handOverTo(NodeId successor) {
        changes.handOver(successor, why -> events.warning("the leader could not hand over: " + why));
    }

    private void requireOpen(DivisionInfo division) {
        if (closed.look(division.getLifeCycleState())) {
            halt("Ratis closed its log unexpectedly; its earlier log lines say why", null);
        }
    }

    /** A leader that failed to hand over may find that Ratis takes nothing from it any more: better now than with a request. */
    private void lookAfterPause() {
        watch.refresh();
        if (watch.accepting()) {
            services.addEmptyEntry();
        }
    }

    private void halt(String why, Throwable cause) {
        if (closing.compareAndSet(false, true)) {
            fatal.accept(why, cause);
        }
    }

    // ---- events from Ratis

    private final class Events implements RatisStateMachine.Listener {
        @Override
        public void applied(int requests, int entryBytes) {
            metrics.entryApplied(requests, entryBytes);
            disk.applied(entryBytes);
            services.applied(requests);
        }

        @Override
        public void leadershipChanged() {
            if (!closing.get()) {
                timer.execute(watch::refresh);
            }
        }

        @Override
        public void membersChanged(List<RaftPeerId> members) {
            belonged |= members.contains(server.getId());
            if (!closing.get()) {
                timer.execute(watch::announce);
            }
        }

        @Override
        public void removed() {
            if (closing.compareAndSet(false, true)) {
                removal.run();
            }
        }

        @Override
        public void fatal(String why, Throwable cause) {
            disk.requireDirectory();
            halt(why, cause);
        }
    }

    /** Empty until entries can be submitted: Ratis may elect this node earlier, and the founding entry is sent only once. */
    private Optional<DivisionInfo> openDivision() {
        return division().filter(any -> submission.isOpen()).map(RaftServer.Division::getInfo);
    }

    Optional<RaftServer.Division> division() {
        try {
            return Optional.of(server.getDivision(group.getGroupId()));
        } catch (IOException | RuntimeException e) {
            // While the server starts or closes there is no division to ask.
            return Optional.empty();
        }
    }

    private void purgeLog(long through) {
        try {
            RaftLog log = server.getDivision(group.getGroupId()).getRaftLog();
            long limit = transfers.purgeLimit(through);
            PurgedSegments.freeInBackground(machine.directory(), limit, () -> log.purge(limit));
        } catch (IOException | RuntimeException closed) {
            // What is left goes with the next snapshot.
        }
    }

    // ---- status

    public RaftStatus status() {
        return !submission.isOpen()
                ? RaftStatus.STARTING
                : RaftStatus.of(
                        server,
                        group.getGroupId(),
                        raftMember.node(),
                        disk.snapshots().latestIndex());
    }

    /** Returns whether this node has not caught up with a leader since its start. Any thread; never blocks. */
    public boolean isReplaying() {
        lookAtReplay();
        return !replay.isDone();
    }

    private void lookAtReplay() {
        if (replay.isDone()) {
            return;
        }
        try {
            division()
                    .filter(open -> open.getInfo().getLeaderId() != null)
                    .ifPresent(open -> replay.look(
                            open.getInfo().getLastAppliedIndex(),
                            Math.max(open.getRaftLog().getFlushIndex(), RatisFigures.knownCommittedIndex(open))));
        } catch (IllegalStateException closed) {
            // Ratis refuses to speak of a closed log.
        }
    }

    /** The index of the last entry in the log or its snapshot, -1 if there is none; empty while it is not open. Any thread. */
    public Optional<Long> lastLogIndex() {
        return division()
                .filter(open -> submission.isOpen())
                .map(open -> open.getRaftLog().getNextIndex() - 1);
    }

    /** Returns the last entry of the log, or else of the snapshot; empty if there is none, or the log is not open. Any thread. */
    public Optional<LogEnd> logEnd() {
        return division().filter(open -> submission.isOpen()).flatMap(LastEntry::of);
    }

    /** Who belongs to the cluster: by the log, and before there is one by what the founders were told. Any thread. */
    public Membership membership() {
        return division()
                .map(division -> membership(division.getRaftConf()))
                .orElseGet(() -> new Membership(raftMember.group(), -1, false, raftMember.founders()));
    }

    /** All connections are told of a new leader at once, while the processors are needed for its election. */
    private Membership membership(RaftConfiguration configuration) {
        KnownMembers latest = known;
        if (latest == null || latest.configuration != configuration) {
            latest = new KnownMembers(configuration, RaftPeers.membership(configuration, raftMember));
            known = latest;
        }
        return latest.membership;
    }

    /** Returns the chunks on this node's disk; they are open once the engine has started. */
    public ChunkStore chunks() {
        return disk.chunks();
    }

    /** To change who belongs to the cluster and who leads it. */
    public GroupChanges changes() {
        return changes;
    }

    /** Returns whether the leader is copying the backlog to that node in order to add it. Any thread. */
    public boolean isBeingAdded(NodeId node) {
        return transfers.isBeingAdded(node);
    }

    /** Whether this node has belonged to the group since it was started. Any thread. */
    public boolean belonged() {
        return belonged;
    }

    /** Returns whether this node has seen that founder take part in Raft since it was started. Any thread. */
    public boolean hasSeenFounder(NodeId founder) {
        return participants.contains(RaftPeers.id(founder, 1));
    }

    /** What Raft counts besides. Any thread. */
    public RaftFigures figures() {
        return !submission.isOpen() ? RaftFigures.NONE : RatisFigures.of(server, group.getGroupId());
    }

    /** Returns whether this node gets its work done. Any thread; never blocks. */
    public Progress progress() {
        return progress.progress();
    }

    /** Returns how fast this node's disk is. Any thread; never blocks. */
    public NodeDisk diskSpeed() {
        return progress.disk();
    }

    /** What this node has too little of to catch up, or to order what adds to the state, in one line. Any thread. */
    public Optional<String> shortage() {
        return transfers.shortage().or(services::shortage);
    }

    /** Returns how full heap and disk are. Any thread. */
    public NodeSpace space() {
        return services.space(disk.chunks().bytes());
    }

    @Override
    public void close() throws IOException {
        closing.set(true);
        watch.pause();
        progress.close();
        timer.shutdownNow();
        paging.shutdownNow();
        diskWatch.close();
        clocks.close();
        termsWriter.shutdown();
        batcher.sendSoon();
        transfers.close();

        server.close();
        submitter.shutdown();
        terms.close();
        disk.close();
    }
}
