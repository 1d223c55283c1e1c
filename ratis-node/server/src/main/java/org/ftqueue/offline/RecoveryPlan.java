package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.node.HaltReport;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.SnapshotTrial;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.view.QueueContents;
import org.ftqueue.text.StackTraces;

/**
 * A {@link Recovery} that changes the state, to get past a bug: it ends before an entry, or empties queues. Creating the
 * plan rehearses the changes in memory. It holds one state at a time, and so replays the log several times. For one thread.
 */
public final class RecoveryPlan {
    static final String EXPORTED = "exported-";

    private final Recovery recovery;
    private final Changes changes;
    private final List<String> doubts = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final Map<SnapshotFile, Boolean> readable = new HashMap<>();
    private final Map<Label, Set<Timer>> failedTimers = new HashMap<>();
    private Optional<BrokenState> failure = Optional.empty();
    private Optional<String> obstacle = Optional.empty();
    private List<ChunkName> lostChunks = List.of();

    /**
     * How the new cluster differs from the old one.
     *
     * @param before the index of the first entry to drop
     * @param emptied the queues whose jobs go to files, each once
     * @param paused whether all queues begin paused; if it is empty, they do when confirmed requests may be lost
     */
    public record Changes(OptionalLong before, List<Label> emptied, Optional<Boolean> paused) {
        /** Returns whether they remove what triggers a bug, which a majority of the old nodes cannot do. */
        public boolean avoidBug() {
            return before.isPresent() || !emptied.isEmpty();
        }
    }

    /** The new cluster, and lines about the exported files. */
    public record Applied(Recovery.Recovered cluster, List<String> lines) {}

    /**
     * Makes the plan, and changes no file.
     *
     * @param stateNotes returns lines about the state, and is told whether its queues are about to be paused
     * @throws NodeStartException if the entry or a queue does not exist
     * @throws IOException one line, if the state cannot be rebuilt
     */
    public RecoveryPlan(Recovery recovery, Changes changes, BiFunction<Replica, Boolean, List<String>> stateNotes)
            throws IOException {
        this.recovery = recovery;
        this.changes = changes;
        Optional<OrderedEntry> failed = changes.before().isPresent()
                ? Optional.of(examine(changes.before().getAsLong()))
                : Optional.empty();
        RunningMembers.among(recovery.newest().log().members())
                .forEach(member -> doubts.add(
                        member.id() + " still runs at " + member.endpoints().raft()));
        recovery.lost().forEach(id -> doubts.add("the directory of " + id + " was not given"));
        recovery.survivors().stream()
                .filter(survivor ->
                        survivor.hasForgottenEntries() || survivor.log().tail().isPresent())
                .forEach(survivor ->
                        doubts.add("the log of " + survivor.id() + " is damaged, or conflicts with the others"));
        if (!doubts.isEmpty() && !changes.emptied().isEmpty()) {
            lines.add("Warning: any exported job may have run already, in whichever file it is.");
        }
        failure.ifPresent(this::noteTimer);
        // An entry ends at its first exception, so each rehearsal shows only one more timer.
        int commonLines = lines.size();
        while (rehearse(failed, stateNotes).filter(this::noteTimer).isPresent()) {
            lines.subList(commonLines, lines.size()).clear();
        }
    }

    /** Notes the failed timer for the queues that are emptied. Returns whether it is new for one of them. */
    private boolean noteTimer(BrokenState broken) {
        boolean added = false;
        for (Label label : broken.queues()) {
            if (broken.timer().isPresent() && changes.emptied().contains(label)) {
                added |= failedTimers
                        .computeIfAbsent(label, any -> EnumSet.noneOf(Timer.class))
                        .add(broken.timer().get());
            }
        }
        return added;
    }

    private OrderedEntry examine(long index) throws IOException {
        DroppedEntries dropped = new DroppedEntries(recovery, index);
        OrderedEntry entry = dropped.first();
        doubts.addAll(dropped.doubts());
        failure = bugAt(entry, replay(new ReplayedChunks()));
        if (failure.filter(broken -> broken.cause() instanceof OutOfMemoryError).isPresent()) {
            lines.add("Entry " + index + " exhausts the heap, though " + recovery.requireAmpleHeap(index, this::loads)
                    + ".");
        }
        lines.add("The new cluster starts from the state before entry " + index + ", in "
                + recovery.newest().directory() + ".");
        failure.ifPresentOrElse(
                this::explain, () -> doubts.add("this version applies entry " + index + " without an error"));
        lines.addAll(dropped.lines());
        return entry;
    }

    private void explain(BrokenState broken) {
        HaltReport report = new HaltReport(broken);
        lines.add("That entry fails in " + report.work() + "; queues: " + report.queues() + ".");
        if (!broken.isBug()) {
            doubts.add("entry " + broken.index() + " may fail only for lack of memory or in a damaged installation");
        }
        broken.request().ifPresent(request -> {
            if (request.kind() == Envelope.Kind.SCHEDULE) {
                lines.add("Warning: " + report.caller()
                        + " is removed, since it would run again at once. Add it again when the bug is fixed.");
            } else if (request.kind() == Envelope.Kind.BACKLOG) {
                lines.add(
                        "Warning: the new leader can move the same items between heap and disk, and halt again. To prevent that, give "
                                + (broken.queues().isEmpty() ? "--empty-queue for their queue" : report.emptyOptions())
                                + ".");
            } else if (!request.kind().isOfLeader()) {
                lines.add(
                        "Stop its caller before you start the cluster: " + report.caller()
                                + ". The session ends, and the outcome stays unknown to the caller. But a relay, an SDK or a repeated job can send the request anew.");
            }
        });
    }

    private static Optional<BrokenState> bugAt(OrderedEntry entry, Replica state) {
        try {
            state.deliver(entry, ReplicatedStateMachine.Answers.IGNORED);
        } catch (RuntimeException | Error e) {
            if (state.broken()
                    .filter(broken -> broken.isBug() || e instanceof Error)
                    .isEmpty()) {
                throw e;
            }
        }
        return state.broken();
    }

    /** Returns how the timers of the failed entry still fail. */
    private Optional<BrokenState> rehearse(
            Optional<OrderedEntry> failed, BiFunction<Replica, Boolean, List<String>> stateNotes) throws IOException {
        ReplayedChunks chunks = new ReplayedChunks();
        Replica state = replay(chunks);
        lostChunks = recovery.lostChunksOf(state, chunks);
        state.raiseRestored();
        state.restoredQueues().withUniqueKeys().stream()
                .filter(label -> !doubts.isEmpty() && !changes.emptied().contains(label))
                .forEach(label -> lines.add("The waiting jobs of queue '" + label + "' lose their unique keys."));
        lines.addAll(emptyQueues(state));
        lines.addAll(stateNotes.apply(state, pauses()));
        if (pauses()) {
            state.restoredQueues().pauseAll();
        }
        Optional<BrokenState> again = failed.map(entry ->
                        new OrderedEntry(entry.index(), entry.stampNanos(), entry.dayMillis(), List.of(), entry.crc()))
                .flatMap(onlyTime -> bugAt(onlyTime, state));
        obstacle = again.map(this::haltsAgain).or(() -> snapshotBug(state));
        return again;
    }

    private boolean pauses() {
        return changes.paused().orElse(!doubts.isEmpty());
    }

    private String haltsAgain(BrokenState broken) {
        HaltReport report = new HaltReport(broken);
        return "the new cluster would halt again, in " + report.work() + "; "
                + (changes.emptied().containsAll(broken.queues())
                        ? "use a version without the bug"
                        : "add " + report.emptyOptions());
    }

    private static Optional<String> snapshotBug(Replica state) {
        try {
            state.freeze().contentDigest();
            return Optional.empty();
        } catch (RuntimeException bug) {
            return Optional.of("the new state cannot be written (" + StackTraces.origin(bug)
                    + "); empty another queue, or use a version without the bug");
        }
    }

    /** Once the failure is known, the state lacks the session or schedule that has caused it. */
    private Replica replay(Chunks chunks) throws IOException {
        Replica state = recovery.replay(chunks, changes.before().orElse(Long.MAX_VALUE), this::loads);
        failure.flatMap(BrokenState::request).ifPresent(state::endSourceOf);
        return state;
    }

    private boolean loads(SnapshotFile snapshot) {
        return readable.computeIfAbsent(snapshot, SnapshotTrial::loads);
    }

    /** Returns lines about the emptied queues. */
    private List<String> emptyQueues(Replica state) {
        List<String> notes = new ArrayList<>();
        for (Label label : changes.emptied()) {
            notes.add("Queue '" + label + "' stays, empty and paused. Jobs that go to files: "
                    + contents(state, label).size() + ".");
            notes.add("New jobs will be ahead of these. If their order matters, as in groups, stop the producers of '"
                    + label + "' before you start the cluster, until the import has ended.");
            Set<Timer> timers = failedTimers.getOrDefault(label, Set.of());
            if (timers.contains(Timer.KEY)) {
                notes.add("It forgets its push keys, so a repeated push is stored again.");
            }
            if (timers.contains(Timer.DONE)) {
                notes.add("Its done items are deleted, with their results.");
            }
            if (timers.contains(Timer.SQS)) {
                notes.add("If it has a running SQS move task, that task is cancelled.");
            }
            state.restoredQueues()
                    .empty(label, timers)
                    .forEach(batch -> notes.add("Batch '" + batch
                            + "' counts its jobs in that queue as failed, so only 'always' lets its follow-up run."));
        }
        return notes;
    }

    private static QueueContents contents(Replica state, Label label) {
        return state.restoredQueues()
                .contents(label)
                .orElseThrow(() ->
                        new NodeStartException("there is no queue '" + label + "'; check the label of --empty-queue"));
    }

    /** Returns what the plan does, for an operator. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Returns each reason why the new cluster may lack confirmed requests; none if it has them all. */
    public List<String> doubts() {
        return List.copyOf(doubts);
    }

    /** Returns cause and remedy if the new cluster would still meet the bug. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** Returns the chunks of which no directory has a good copy. */
    public List<ChunkName> lostChunks() {
        return lostChunks;
    }

    /**
     * Carries the plan out, despite its doubts and lost chunks.
     *
     * @param origin random
     * @param line returns a job as a line of an export
     */
    public Applied apply(UUID origin, Function<QueueContents.Job, byte[]> line) throws IOException {
        Application application = new Application(origin, line);
        Recovery.Recovered cluster = recovery.apply(origin, !lostChunks.isEmpty(), application);
        List<String> notes = new ArrayList<>();
        for (ExportedQueue queue : application.queues) {
            notes.addAll(queue.lines(application.exported, "recovery-" + cluster.index(), doubts.isEmpty()));
        }
        if (!notes.isEmpty() && !application.exported.endsWith(EXPORTED + 1)) {
            notes.add(
                    "Warning: the other " + EXPORTED + "* directories are from earlier attempts or recoveries, and can"
                            + " have the same jobs. Import only the files above.");
        }
        return new Applied(cluster, notes);
    }

    private final class Application implements Recovery.Steps {
        private final UUID origin;
        private final Function<QueueContents.Job, byte[]> line;
        private final Path directory = recovery.newest().directory().toAbsolutePath();
        private final Path exported = Recovery.unused(directory, EXPORTED);
        private final List<ExportedQueue> queues = new ArrayList<>();

        Application(UUID origin, Function<QueueContents.Job, byte[]> line) {
            this.origin = origin;
            this.line = line;
        }

        @Override
        public Replica replay(Chunks chunks) throws IOException {
            return RecoveryPlan.this.replay(chunks);
        }

        @Override
        public void change(Replica state, Chunks chunks, Path work) throws IOException {
            FileAccess.createDirectory(work.resolve(EXPORTED));
            for (Label label : changes.emptied()) {
                queues.add(new ExportedQueue(label, contents(state, label), chunks, line, work.resolve(EXPORTED)));
            }
            emptyQueues(state);
            if (pauses()) {
                state.restoredQueues().pauseAll();
            }
            if (doubts.isEmpty()) {
                state.keepUniqueKeys((int) origin.getLeastSignificantBits());
            }
        }

        /** The files are durable before the cluster that lacks their jobs exists. */
        @Override
        public void finish(Path prepared, Path work) throws IOException {
            for (RaftDirectory log : RaftDirectory.in(prepared.resolve("raft"))) {
                if (!SnapshotTrial.loads(log.newestSnapshot().orElseThrow())) {
                    throw new IOException(
                            "the new state cannot be read back, so nothing was changed; empty another queue, or use a version without the bug");
                }
            }
            if (!queues.isEmpty()) {
                FileAccess.give(work.resolve(EXPORTED), directory);
                DurableFiles.forceDirectory(work.resolve(EXPORTED));
                Files.move(work.resolve(EXPORTED), exported, StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.forceDirectory(directory);
            }
        }
    }
}
