package org.ftqueue.it.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.campaign.Recorded.Judgement;
import org.ftqueue.it.check.Checks;
import org.ftqueue.it.check.HistoryText;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.chat.ChatChecks;
import org.ftqueue.it.check.work.WorkChecks;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.fault.OutliveLog;
import org.ftqueue.it.load.Drain;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.Workload;
import org.ftqueue.it.load.chat.ChatCrowd;
import org.ftqueue.it.load.chat.ChatRecorder;
import org.ftqueue.it.load.job.JobLoad;
import org.ftqueue.it.load.work.WorkDrain;
import org.ftqueue.it.load.work.WorkLoad;
import org.ftqueue.it.load.work.WorkRecorder;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.upgrade.Steps.Kind;

/**
 * Three nodes of the previous release under load, replaced one by one by the current build, on the same directories and ports. While both
 * versions are there, leaders of each die, and each sends a snapshot to the other. Then the way back, forward again, and the level
 * is raised, which ends the way back. To a release of the same level, the way back must stay open.
 */
final class RollingUpgrade implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** So that a node that is away for a while needs a snapshot. */
    private static final int SNAPSHOT_EVERY_ENTRIES = 500;

    private static final int ANSWERS_BETWEEN_STEPS = 200;
    private static final int USERS = 4;
    private static final int WORKERS = 4;

    /** Labels of queues whose items are in no history. */
    private static final int APPLICATION = 7;

    private static final String TYPED = "typed";

    /** What its directory says tells a node that it is too old, or, if it was stopped before that was written, its log. */
    private static final Set<Integer> REFUSED = Set.of(7, 74);

    private final Distribution release;
    private final Distribution current;
    private final long seed;
    private final Consumer<String> progress;
    private final Recorder recorder = new Recorder();
    private final ChatRecorder chatRecorder = new ChatRecorder(recorder::now);
    private final WorkRecorder workRecorder = new WorkRecorder(recorder::now);
    private final WorkRecorder jobRecorder = new WorkRecorder(recorder::now);
    private final Steps steps;
    private final List<Verdict> replicas = new ArrayList<>();
    private final TestCluster cluster;
    private final Operator operator;
    private final ClientOptions options;
    private final TypedCommands commands;
    private final EarlierFailures failures;

    /**
     * Starts the nodes of the release. Does not wait for them.
     *
     * @param release  the distribution of {@link Release#PREVIOUS}
     * @param progress told in a line what is being done
     */
    RollingUpgrade(Distribution release, Distribution current, long seed, Consumer<String> progress) {
        this.release = release;
        this.current = current;
        this.seed = seed;
        this.progress = progress;
        this.steps = new Steps(recorder::now, progress);
        this.cluster = TestCluster.start(release, ClusterSpec.ofThree().withSnapshotEvery(SNAPSHOT_EVERY_ENTRIES));
        this.operator = new Operator(cluster);
        this.options = ClientOptions.of(cluster.addresses()).withDeadline(DEADLINE);
        this.commands = new TypedCommands(cluster, TYPED);
        this.failures = new EarlierFailures(commands, options);
    }

    /** Enough that something is always on its way, and little enough that starting nodes have a processor. */
    private static Workload workload(long seed) {
        return new Workload(4, 2, 20, 4, seed);
    }

    /** Does all of it. */
    List<Judgement> run() throws InterruptedException {
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        createQueues();
        SplittableRandom random = new SplittableRandom(seed);
        try (Load load = Load.start(workload(random.nextLong()), options, recorder);
                ChatCrowd crowd = ChatCrowd.of(USERS, cluster.addresses(), options, chatRecorder, random.split());
                WorkLoad work = WorkLoad.start(WORKERS, options, workRecorder, recorder, random.nextLong());
                JobLoad jobs = startJobs()) {
            commands.run(current);
            failures.leave(release);
            besideApplications(this::replaceOneByOne);
            commands.run(release);
            besideApplications(() -> {
                replaceAllAtOnce(release);
                replaceAllAtOnce(current);
                if (Release.PREVIOUS.hasNewestLevel()) {
                    takeOneBack();
                } else {
                    raiseLevel();
                }
            });
            failures.finish(release, current);
            progress.accept("letting the clients finish");
            work.finish();
            load.finish();
            crowd.finish();
            jobs.finish();
        }
        return judge();
    }

    private JobLoad startJobs() {
        try (RecordingClient creator = new RecordingClient(options, recorder)) {
            return JobLoad.start(options, creator, jobRecorder, seed, Release.PREVIOUS.hasNewestLevel());
        }
    }

    /** The history has to know every queue there is. */
    private void createQueues() {
        try (RecordingClient client = new RecordingClient(options, recorder)) {
            client.perform(new Operation.Create(Integer.toString(APPLICATION))).join();
            Stream.of(TYPED, "java.jobs", "java.results", "python.jobs", "python.results")
                    .forEach(client::create);
            EarlierFailures.QUEUES.forEach(client::create);
        }
    }

    /** Does it while two programs work, each with a client and a worker of the release's library. */
    private void besideApplications(Steps.Action action) throws InterruptedException {
        try (ReleasedClient java = new ReleasedClient(release, cluster.addresses(), APPLICATION);
                ReleasedClient python = ReleasedClient.inPython(release, cluster.addresses())) {
            action.run();
            progress.accept("on the Java library of the release: " + java.finish());
            progress.accept("on the Python library of the release: " + python.finish());
        }
    }

    private void replaceOneByOne() throws InterruptedException {
        List<NodeId> nodes = cluster.nodes();
        replace(nodes.get(0), nodes);
        mixed(nodes.get(0));
        replace(nodes.get(1), nodes.subList(1, 3));
        mixed(nodes.get(2));
        requireWorkOfEveryKind();
        // The manual replaces the leader last.
        operator.admin().handOver(Optional.of(nodes.get(2)));
        replace(nodes.get(2), nodes.subList(2, 3));
        compareReplicas();
    }

    /** Equal replicas say nothing about leases, keys and dead letters unless there were some. */
    private void requireWorkOfEveryKind() {
        List<WorkEvent> applied = workRecorder.history().events().stream()
                .filter(WorkEvent::isApplied)
                .toList();
        long leases = applied.stream()
                .filter(event -> event.operation() instanceof WorkOperation.Take)
                .count();
        long keys = applied.stream()
                .filter(event -> event.operation() instanceof WorkOperation.Push push
                        && push.key().isPresent())
                .count();
        long deadLetters = applied.stream()
                .filter(event -> event.operation() instanceof WorkOperation.Reject)
                .count();
        String counts = leases + " takes, " + keys + " pushes with a key and " + deadLetters + " rejected items";
        if (leases == 0 || keys == 0 || deadLetters == 0) {
            throw new IllegalStateException("the workers did too little before the last node was replaced: " + counts);
        }
        progress.accept("replicas of both versions were compared after " + counts);
    }

    /** As an operator does it. @param old all nodes of the release that are left */
    private void replace(NodeId node, List<NodeId> old) throws InterruptedException {
        if (!Release.PREVIOUS.hasNewestLevel()) {
            commands.requireNoUpgrade(current, old);
        }
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
        steps.take(Kind.REPLACE, node + " is replaced by the current build", () -> drainAndInstall(node, current));
    }

    private void drainAndInstall(NodeId node, Distribution version) throws InterruptedException {
        operator.drain(node);
        cluster.terminate(node);
        cluster.install(node, version);
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
    }

    /** @param single the only node of its version */
    private void mixed(NodeId single) throws InterruptedException {
        NodeId other = cluster.nodes().stream()
                .filter(node -> !node.equals(single))
                .findFirst()
                .orElseThrow();
        for (NodeId leader : List.of(single, other)) {
            operator.admin().handOver(Optional.of(leader));
            recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
            Fault kill = new Fault.KillNode(cluster, leader);
            steps.take(Kind.KILL_LEADER, leader + " leads and is killed", () -> {
                kill.inject();
                cluster.awaitLeader();
                recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
            });
            kill.heal();
        }
        Fault absence = new OutliveLog(cluster, single);
        steps.take(Kind.OTHER, absence + ", and gets a snapshot of the other version", () -> {
            absence.inject();
            absence.heal();
        });
        compareReplicas();
    }

    /** Under load. A node of the release that is started afterwards ends by itself, and nobody misses it. */
    private void raiseLevel() throws InterruptedException {
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
        steps.take(Kind.OTHER, "the level is raised", () -> commands.upgrade(current));
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
        startOneOfTheRelease();
    }

    private void startOneOfTheRelease() throws InterruptedException {
        NodeId late = cluster.followers().get(0);
        steps.take(Kind.OTHER, late + " is started as a node of the release again, and has to end", () -> {
            cluster.terminate(late);
            cluster.install(late, release);
            cluster.restart(late);
            int code = cluster.awaitEnded(late);
            if (!REFUSED.contains(code)) {
                throw new IllegalStateException(late + " of the release ended with code " + code);
            }
            cluster.install(late, current);
            cluster.restart(late);
            cluster.awaitCaughtUp(late);
        });
        compareReplicas();
    }

    /** Without a new level, {@code cluster upgrade} changes nothing: a node of the release still joins the others. */
    private void takeOneBack() throws InterruptedException {
        commands.upgrade(current);
        NodeId node = cluster.awaitLeader();
        steps.take(
                Kind.OTHER,
                node + " goes back to the release after 'cluster upgrade'",
                () -> drainAndInstall(node, release));
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
        compareReplicas();
    }

    private void replaceAllAtOnce(Distribution by) throws InterruptedException {
        recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_STEPS);
        String version = by == release ? "back to the release" : "and to the current build again";
        steps.take(Kind.OTHER, version + ", with all nodes at once", () -> {
            cluster.nodes().forEach(cluster::terminate);
            cluster.nodes().forEach(node -> cluster.install(node, by));
            cluster.nodes().forEach(cluster::restart);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
        });
        compareReplicas();
    }

    private void compareReplicas() {
        try (FtqClient client = FtqClient.connect(options)) {
            replicas.add(Replicas.verdict(cluster, client));
        }
    }

    private List<Judgement> judge() throws InterruptedException {
        cluster.heal();
        List<Judgement> judgements = new ArrayList<>();
        WorkDrain.all(options, workRecorder);
        WorkChecks.verdictsOfUpgrade(workRecorder.history())
                .forEach((claim, verdict) -> judgements.add(new Judgement(claim, verdict)));
        judgements.addAll(Judgement.ofJobs(jobRecorder.history()));
        try (RecordingClient client = new RecordingClient(options, recorder)) {
            Drain.all(client, recorder);
        }
        compareReplicas();
        judgements.addAll(List.of(
                new Judgement(
                        "Queues are linearizable, each request was executed once, nothing acknowledged is lost",
                        Checks.verdict(recorder.history())),
                new Judgement(
                        "Every message was delivered in order, and none again that was acknowledged",
                        ChatChecks.verdict(chatRecorder.history())),
                new Judgement(
                        "Nodes of both versions had the same state at the same position, " + replicas.size() + " times",
                        Verdict.worst(replicas)),
                new Judgement(
                        "No node ended by itself, or was taken for an older copy", Verdict.of(cluster.incidents()))));
        return judgements;
    }

    /** What was done, and for how long a client had no answer meanwhile, in lines. */
    List<String> silences() {
        return steps.silences(recorder.history());
    }

    /** Kills all nodes and copies what they have left, and what clients saw. */
    void keepEvidence(Path directory) throws IOException {
        cluster.killAll();
        cluster.keepEvidence(directory.resolve("cluster"));
        Files.writeString(directory.resolve("history.txt"), HistoryText.write(recorder.history()));
        Files.writeString(directory.resolve("work.txt"), WorkHistoryText.write(workRecorder.history()));
        Files.writeString(directory.resolve("jobs.txt"), WorkHistoryText.write(jobRecorder.history()));
    }

    /** Kills all nodes and deletes what they left. */
    @Override
    public void close() {
        cluster.close();
    }
}
