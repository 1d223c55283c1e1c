package org.ftqueue.it.campaign;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.OrderCheck;
import org.ftqueue.it.check.ScheduleCheck;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.progress.Observation;
import org.ftqueue.it.check.work.Outage;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.fault.ViolationException;
import org.ftqueue.it.load.Incident;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.ChunkList;

/** One run of a plan: a cluster of its own, load on it, one fault after the other. */
public final class Campaign implements AutoCloseable {
    private static final Duration DEADLINE = OrderCheck.DEADLINE;

    /** So that there are snapshots to restart from, and a node that was away needs one. */
    private static final int SNAPSHOT_EVERY_ENTRIES = 500;

    /** Clients must have got somewhere before a fault can be said to have stopped them. */
    private static final int ANSWERS_BETWEEN_FAULTS = 200;

    /** So little that the short queues of the clients and workers go to disk, too. */
    private static final int ITEM_MEMORY_KIBIBYTES = 1;

    /** Between the nodes in the second half of a run: enough for the leader to keep several entries in flight. */
    private static final Duration DISTANCE = Duration.ofMillis(3);

    /** Progress must be seen after this long before the planned end of a fault, so a cluster that serves does not prolong it. */
    private static final int PROGRESS_MILLIS = 750;

    private final Plan plan;
    private final Consumer<String> progress;
    private final Recorder recorder;
    private final long electionTimeoutNanos;
    private final List<FaultInterval> strikes = new ArrayList<>();
    private final List<Incident> violations = new ArrayList<>();
    private final Queue<Observation> observations = new ConcurrentLinkedQueue<>();
    private final TestCluster cluster;
    private final Clients clients;
    private final ProcessorWatch processors;

    /**
     * Starts the cluster. Does not wait for it.
     *
     * @param progress told in a line what is being done
     */
    public Campaign(Plan plan, Distribution distribution, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
        ClusterSpec defaults = plan.nodes() < 5 ? ClusterSpec.ofThree() : ClusterSpec.ofFive();
        RaftConfig raft = (plan.transport() == Transport.GRPC ? defaults.throughGrpc() : defaults).raft();
        boolean disks = plan.kinds().stream().map(FaultChoice::kind).anyMatch(FaultKind::needsDisks);
        Set<Own> own = EnumSet.of(Own.LINKS, Own.SQS_PORT);
        if (disks) {
            own.add(Own.DISK);
        }
        if (plan.kinds().stream().anyMatch(FaultChoice::needsDebugger)) {
            own.add(Own.DEBUG_PORT);
        }
        if (plan.kinds().stream().map(FaultChoice::kind).anyMatch(FaultKind::needsSlowFsyncs)) {
            own.add(Own.SLOW_FSYNCS);
        }
        if (plan.tls()) {
            own.add(Own.CERTIFICATE);
        }
        if (plan.intermediateCa()) {
            own.add(Own.INTERMEDIATE_CA);
        }
        progress.accept("starting " + plan.nodes() + " nodes with the transport " + plan.transport());
        this.cluster = TestCluster.start(
                distribution,
                new ClusterSpec(plan.nodes(), raft, own, 0, plan.heapMebibytes())
                        .withSnapshotEvery(SNAPSHOT_EVERY_ENTRIES)
                        .withItemMemory(plan.itemsInHeap() ? 0 : ITEM_MEMORY_KIBIBYTES));
        this.clients = new Clients(plan, cluster, progress);
        this.recorder = clients.queues;
        this.processors = new ProcessorWatch(recorder::now);
        this.electionTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(raft.electionTimeoutMaxMillis());
    }

    /** Whose files are the evidence when something did not hold. */
    public TestCluster cluster() {
        return cluster;
    }

    /** Does everything that the plan says. */
    public Recorded run() throws InterruptedException {
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(DEADLINE);
        try (LeaderWatch leaders = new LeaderWatch(cluster, recorder::now);
                ProgressObserver observer =
                        new ProgressObserver(cluster, clients.start(), recorder::now, observations::add)) {
            awaitSnapshots();
            ChunkList atFirst = listedChunks();
            for (Plan.Step step : plan.steps()) {
                if (!clients.violations().isEmpty()) {
                    break;
                }
                if (strikes.size() == (plan.faults() + 1) / 2) {
                    progress.accept("from now on the nodes are " + DISTANCE.toMillis() + " ms apart");
                    cluster.links().setDistance(DISTANCE);
                }
                recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_FAULTS);
                // A second cluster gets the CPU time of the clients.
                clients.setIdle(step.kind().usesSecondCluster());
                try {
                    strike(step, observer);
                } catch (ViolationException e) {
                    violations.add(Incident.of(step.choice() + ": " + e.getMessage(), e));
                    break;
                } finally {
                    clients.setIdle(false);
                }
                TimeUnit.MILLISECONDS.sleep(step.restMillis());
                clients.reviewStalls();
            }
            if (!plan.itemsInHeap()
                    && violations.isEmpty()
                    && clients.violations().isEmpty()) {
                requireSpillsAndLoads(atFirst);
            }
            clients.finish();
            return conclude(options, leaders);
        } finally {
            clients.abort();
        }
    }

    /** Whoever is started again from now on begins with one, and with what the clients had done by then. */
    private void awaitSnapshots() {
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_FAULTS);
        long loaded = cluster.status(cluster.awaitLeader())
                .map(NodeStatus::appliedIndex)
                .orElseThrow();
        Awaitility.await("a snapshot on every node")
                .atMost(Duration.ofMinutes(1))
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> cluster.status(node)
                                .filter(status -> status.snapshotIndex() >= loaded)
                                .isPresent()));
    }

    private ChunkList listedChunks() {
        return new StoredChunks(cluster, cluster.awaitLeader()).listed();
    }

    /** A chunk of the standing backlog leaves the list only when its items were loaded. */
    private void requireSpillsAndLoads(ChunkList atFirst) {
        ChunkList atLast = Awaitility.await("a snapshot that shows that the run has spilled and loaded")
                .atMost(DEADLINE)
                .pollDelay(Duration.ZERO)
                .until(
                        this::listedChunks,
                        now -> now.lastNumber() > atFirst.lastNumber()
                                && !atFirst.names().stream().allMatch(now::contains));
        progress.accept(atFirst.names().size() + " chunks with " + atFirst.bytes() + " bytes at first, "
                + (atLast.lastNumber() - atFirst.lastNumber()) + " made since, "
                + atLast.names().size() + " left");
    }

    private void strike(Plan.Step step, ProgressObserver observer) throws InterruptedException {
        Fault fault = step.choice().on(cluster, recorder, step.random());
        progress.accept(strikes.size() + 1 + " of " + plan.faults() + ": " + fault);
        long begun = recorder.now();
        fault.inject();
        long there = recorder.now();
        TimeUnit.MILLISECONDS.sleep(step.millis() - PROGRESS_MILLIS);
        observer.awaitProgress();
        TimeUnit.NANOSECONDS.sleep(there + TimeUnit.MILLISECONDS.toNanos(step.millis()) - recorder.now());
        long healing = recorder.now();
        if (step.choice().stopsEveryNode() && healing > there + electionTimeoutNanos) {
            // Until then a leader that only stood still may still be one.
            clients.work.record(new Outage(there + electionTimeoutNanos, healing));
        }
        fault.heal();
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        strikes.add(new FaultInterval(step.choice(), fault.toString(), begun, there, healing, recorder.now()));
    }

    private Recorded conclude(ClientOptions options, LeaderWatch leaders) throws InterruptedException {
        progress.accept("comparing the nodes");
        cluster.heal();
        clients.drain(servedPushes());
        try (FtqClient asker = FtqClient.connect(options)) {
            Verdict replicas = Replicas.verdict(cluster, asker);
            return recorded(leaders.reigns(), replicas);
        }
    }

    /** What was seen until {@link #run} failed, and what can still be found out. */
    public Recorded soFar(RuntimeException why) throws InterruptedException {
        ClientOptions options = ClientOptions.of(cluster.addresses()).withDeadline(DEADLINE);
        Incident end = Incident.of("the run did not come to its end: " + why, why);
        Verdict replicas = new Verdict.Undecided(processors.verdict(end).toString());
        try {
            cluster.heal();
            clients.drain(servedPushes());
            try (FtqClient asker = FtqClient.connect(options)) {
                replicas = Verdict.worst(List.of(Replicas.verdict(cluster, asker), replicas));
            }
        } catch (RuntimeException e) {
            replicas = processors.verdict(Incident.of("the cluster did not come back: " + why + "; then " + e, e));
        }
        return recorded(List.of(), replicas);
    }

    private Recorded recorded(List<LeaderInterval> leaders, Verdict replicas) {
        clients.reviewStalls();
        List<String> incidents = new ArrayList<>();
        Stream.concat(violations.stream(), clients.violations().stream())
                .forEach(incident -> incidents.add(processors.verdict(incident).toString()));
        incidents.addAll(cluster.incidents());
        return new Recorded(
                plan,
                strikes,
                leaders,
                recorder.history(),
                clients.chat.history(),
                clients.work.history(),
                clients.jobHistory(),
                replicas,
                incidents,
                Optional.of(List.copyOf(observations)),
                processors.shortages());
    }

    /** Leaves out the times at which a debugger may have held the thread that runs schedules, and no other. */
    private List<ScheduleCheck.Served> servedPushes() {
        Instant start = Instant.now().minusNanos(recorder.now());
        List<FaultInterval> held =
                strikes.stream().filter(fault -> fault.kind().needsDebugger()).toList();
        return recorder.history().events().stream()
                .filter(event -> event.operation() instanceof Operation.Push && event.isAnswered())
                .filter(event -> held.stream()
                        .noneMatch(fault -> fault.begun() <= event.invoked() && event.invoked() <= fault.healed()))
                .map(event -> new ScheduleCheck.Served(
                        start.plusNanos(event.invoked()),
                        start.plusNanos(event.answer().returned())))
                .toList();
    }

    /** Kills all nodes and deletes what they left. */
    @Override
    public void close() {
        processors.close();
        clients.close();
        cluster.close();
    }
}
