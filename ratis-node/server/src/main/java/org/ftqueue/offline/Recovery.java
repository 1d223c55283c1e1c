package org.ftqueue.offline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.env.FileErrors;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.node.DirectoryLock;
import org.ftqueue.node.HaltFile;
import org.ftqueue.node.HaltReport;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.RecoveryLeftovers;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.raft.StoppedLog;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.text.StackTraces;

/**
 * What can be done when a majority of a cluster is lost for good: one of the survivors becomes a new cluster. Holds the
 * survivors' directories until it is closed, so that none of them starts meanwhile.
 */
public final class Recovery implements AutoCloseable {
    private static final String KEPT = "before-recovery-";
    private static final String RAFT = "raft";

    private final List<DirectoryLock> locks = new ArrayList<>();
    private final List<Survivor> survivors = new ArrayList<>();
    private final List<Path> chunkSources = new ArrayList<>();
    private Optional<Survivor> chosen = Optional.empty();

    /**
     * A directory that is there, and how far its node had come.
     *
     * @param damage one line on why the node would refuse to start; empty if it would start
     */
    public record Survivor(
            Path directory,
            String cluster,
            NodeId id,
            int incarnation,
            UUID clusterId,
            StoppedLog log,
            Optional<String> damage) {
        /** Returns whether its node has exited because the others had forgotten entries that it had applied. */
        public boolean hasForgottenEntries() {
            return log.forgotten();
        }

        private boolean knowsLossOf(Survivor other) {
            return log.knowsLossOf(other.id, other.incarnation, other.log);
        }
    }

    /**
     * A cluster that was made out of a survivor.
     *
     * @param kept       holds what the directory held
     * @param lostChunks that it needs, and of which no survivor has a good copy
     */
    public record Recovered(UUID clusterId, long index, Path kept, List<ChunkName> lostChunks) {}

    /** An entry fails in the replay. The message is one line, with the index and the remedy. */
    public static final class FailingEntryException extends IOException {
        private static final long serialVersionUID = 1;

        FailingEntryException(String message) {
            super(message);
        }
    }

    /** Makes the state of the new cluster. */
    interface Steps {
        /** Replays the log into a new state. */
        Replica replay(Chunks chunks) throws IOException;

        /** Changes that state, whose chunks can be read now. The directory {@code work} is deleted at the end. */
        default void change(Replica state, Chunks chunks, Path work) throws IOException {}

        /** Runs last before the new data directory {@code prepared} replaces the old data. */
        default void finish(Path prepared, Path work) throws IOException {}
    }

    private Recovery() {}

    /**
     * Looks at data directories of one cluster, and changes nothing.
     *
     * @throws NodeStartException if one is in use, or not a node's, or of another cluster than the others
     * @throws IOException if one is damaged, with the place
     */
    public static Recovery of(List<Path> directories) throws IOException {
        return of(directories, List.of());
    }

    /**
     * As {@link #of(List)}.
     *
     * @param chunksFrom data directories or directories of chunk files, of which only chunks are read
     */
    public static Recovery of(List<Path> directories, List<Path> chunksFrom) throws IOException {
        Recovery recovery = new Recovery();
        try {
            for (Path directory : chunksFrom) {
                recovery.chunkSources.addAll(ChunkSources.in(directory));
            }
            for (Path directory : directories) {
                recovery.add(directory);
            }
            return recovery;
        } catch (IOException | RuntimeException e) {
            recovery.close();
            throw e;
        }
    }

    private void add(Path directory) throws IOException {
        if (!Files.exists(directory.resolve("node.json"))) {
            throw new NodeStartException(directory + " is not the data directory of a node: it has no node.json");
        }
        NodeIdentity identity = NodeIdentity.read(directory);
        for (Survivor other : survivors) {
            if (Files.isSameFile(other.directory(), directory)) {
                throw new NodeStartException(directory + " is given twice; give the directory of each node once");
            }
        }
        locks.add(DirectoryLock.take(directory));
        StoppedLog log;
        try {
            log = StoppedLog.of(directory.resolve(RAFT), identity.group());
        } catch (IOException e) {
            throw unusable(directory, e);
        }
        UUID clusterId = clusterIdOf(identity, log)
                .orElseThrow(() -> new NodeStartException(
                        directory + " belongs to a cluster that was never founded; there is nothing to recover"));
        Survivor survivor = new Survivor(
                directory,
                identity.cluster(),
                identity.id(),
                identity.incarnation(),
                clusterId,
                log,
                damageOf(log, identity));
        for (Survivor other : survivors) {
            if (!other.clusterId().equals(clusterId)) {
                requireNotRecoveredFrom(clusterId, other);
                throw new NodeStartException(directory + " belongs to cluster " + clusterId + ", and "
                        + other.directory() + " to cluster " + other.clusterId());
            }
            if (other.id().equals(identity.id())) {
                throw new NodeStartException(directory + " and " + other.directory() + " both belong to "
                        + identity.id() + "; give the one that was used last, and the other with --chunks-from");
            }
        }
        survivors.add(survivor);
    }

    /** A node stores the id a moment after the founding, and can confirm requests before that. */
    private static Optional<UUID> clusterIdOf(NodeIdentity identity, StoppedLog log) throws IOException {
        return identity.clusterId().isPresent()
                ? identity.clusterId()
                : log.found().map(StoppedLog.Found::clusterId);
    }

    private static void requireNotRecoveredFrom(UUID clusterId, Survivor survivor) throws IOException {
        for (int number = 1; Files.exists(survivor.directory().resolve(KEPT + number)); number++) {
            Path kept = survivor.directory().resolve(KEPT + number);
            if (Files.exists(kept.resolve(NodeIdentity.FILE))
                    && NodeIdentity.read(kept).clusterId().equals(Optional.of(clusterId))) {
                throw new NodeStartException(survivor.id() + " is already recovered from that cluster; start it, and"
                        + " add the other nodes with empty directories. The jobs of emptied queues are in the last "
                        + survivor.directory().resolve(RecoveryPlan.EXPORTED + "N"));
            }
        }
    }

    private static Optional<String> damageOf(StoppedLog log, NodeIdentity identity) {
        try {
            StorageVerifier.examine(log.directory(), identity.member());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(FileErrors.line(e));
        }
    }

    private static IOException unusable(Path directory, IOException cause) {
        return new IOException(
                FileErrors.line(cause) + "; recover from another node and add '--chunks-from " + ShellWord.of(directory)
                        + "', which loses the entries that only this log has",
                cause);
    }

    /** In the order in which they were given. */
    public List<Survivor> survivors() {
        return List.copyOf(survivors);
    }

    /** Returns the survivors whose logs count: only those with entries that the others have forgotten, if there are any. */
    private Stream<Survivor> trusted() {
        boolean forked = survivors.stream().anyMatch(Survivor::hasForgottenEntries);
        return survivors.stream().filter(survivor -> !forked || survivor.hasForgottenEntries());
    }

    /** The one to go on with. By Raft's rule no other trusted one can have an acknowledged entry that this one lacks. */
    public Survivor newest() {
        return chosen.orElseGet(this::withNewestLog);
    }

    /** Goes on with this survivor, because the entries that it lacks are dropped anyway. */
    void choose(Survivor survivor) {
        chosen = Optional.of(survivor);
    }

    Survivor withNewestLog() {
        return trusted()
                .max(Comparator.comparingLong(
                                (Survivor survivor) -> survivor.log().term())
                        .thenComparingLong(survivor -> survivor.log().index())
                        .thenComparing(survivor -> survivor.damage().isEmpty()))
                .orElseThrow();
    }

    /** Who belonged to the cluster, as the newest survivor knows it. */
    private List<NodeId> members() {
        return newest().log().members().stream().map(Member::id).toList();
    }

    /** Returns whether the newest survivor knows this one as a member; one that was removed or replaced is none. */
    public boolean isMember(Survivor survivor) {
        return newest().log().members().stream()
                .anyMatch(
                        member -> member.id().equals(survivor.id()) && member.incarnation() == survivor.incarnation());
    }

    /** Returns the members that can be started as they are. */
    public List<NodeId> startable() {
        return survivors.stream()
                .filter(survivor -> isMember(survivor) && survivor.damage().isEmpty())
                .map(Survivor::id)
                .toList();
    }

    /** Members of whom no directory was given. */
    public List<NodeId> lost() {
        TreeSet<NodeId> lost = new TreeSet<>(members());
        survivors.stream().filter(this::isMember).forEach(survivor -> lost.remove(survivor.id()));
        return List.copyOf(lost);
    }

    /** Returns the members that the new cluster will not have. */
    public List<NodeId> abandoned() {
        return members().stream().filter(id -> !id.equals(newest().id())).toList();
    }

    /** Whether the survivors can decide without those that are lost. Then they only have to be started. */
    public boolean majority() {
        return !newest().hasForgottenEntries() && survivors.stream().anyMatch(this::canBeElected);
    }

    /** Returns whether another survivor knows that this one has lost committed entries, so that its vote does not count. */
    public boolean isOlderCopy(Survivor survivor) {
        return survivors.stream().anyMatch(other -> other.knowsLossOf(survivor));
    }

    private boolean canBeElected(Survivor candidate) {
        List<Survivor> willing = survivors.stream()
                .filter(voter -> !voter.log().isAheadOf(candidate.log()) && !voter.knowsLossOf(candidate))
                .filter(voter -> startable().contains(voter.id()))
                .toList();
        boolean allVote = willing.size() == candidate.log().members().size();
        Set<NodeId> voters = willing.stream()
                .filter(voter -> allVote || !candidate.knowsLossOf(voter))
                .map(Survivor::id)
                .collect(Collectors.toSet());
        return voters.contains(candidate.id()) && candidate.log().group().elect(candidate.id(), voters);
    }

    /**
     * Returns the chunks that {@link #apply} would lack. Replays the log and reads the whole backlog, but changes nothing.
     *
     * @throws IOException one line, if the state cannot be rebuilt
     */
    public List<ChunkName> findLostChunks() throws IOException {
        ReplayedChunks replayed = new ReplayedChunks();
        return lostChunksOf(replay(replayed), replayed);
    }

    List<ChunkName> lostChunksOf(Replica state, ReplayedChunks replayed) throws IOException {
        List<ChunkName> stored = state.freeze().chunks().names().stream()
                .filter(name -> !replayed.contains(name))
                .toList();
        List<Path> directories = new ArrayList<>(List.of(chunksOf(newest())));
        directories.addAll(otherChunks());
        return ChunkSources.copy(stored, directories, (name, bytes) -> {});
    }

    private Replica replay(Chunks chunks) throws IOException {
        return replay(chunks, Long.MAX_VALUE, SnapshotFile::isIntact);
    }

    /**
     * Replays the newest log, and changes nothing. This finds an entry at which the nodes end without a {@link HaltFile}.
     *
     * @throws FailingEntryException if an entry meets a bug or exhausts the heap
     * @throws IOException one line, if the state cannot be rebuilt for another reason
     */
    public void tryReplay() throws IOException {
        replay(new ReplayedChunks());
    }

    Replica replay(Chunks chunks, long before, Predicate<SnapshotFile> usable) throws IOException {
        AtomicReference<BrokenState> broken = new AtomicReference<>();
        try {
            return replay(chunks, before, usable, broken::set);
        } catch (OutOfMemoryError full) {
            // The half-changed state is garbage now.
            BrokenState entry = broken.get();
            if (entry == null) {
                throw new IOException(HeapBeforeEntry.tooSmall());
            }
            HaltReport report = new HaltReport(entry);
            throw new FailingEntryException("entry " + entry.index() + " exhausts the heap in " + report.work()
                    + " (queues: " + report.queues() + "), though " + requireAmpleHeap(entry.index(), usable)
                    + "; if the nodes run out of memory at each start, give '--before " + entry.index() + "'");
        }
    }

    /**
     * Replays the log up to an entry that has run out of memory, and returns the heap that the entry had. The caller holds no state.
     *
     * @throws IOException if that heap is too small to blame the entry
     */
    HeapBeforeEntry requireAmpleHeap(long index, Predicate<SnapshotFile> usable) throws IOException {
        try {
            HeapBeforeEntry heap = HeapBeforeEntry.holding(replay(new ReplayedChunks(), index, usable, broken -> {}));
            if (heap.isAmple()) {
                return heap;
            }
        } catch (OutOfMemoryError evenEarlier) {
            // The same remedy applies.
        }
        throw new IOException(HeapBeforeEntry.tooSmall());
    }

    private Replica replay(
            Chunks chunks, long before, Predicate<SnapshotFile> usable, Consumer<BrokenState> outOfMemory)
            throws IOException {
        Replica state = new Replica(task -> {}, () -> 0, chunks);
        state.reserveHeapForFailure();
        // The nodes have survived and reported the reads that throw.
        state.confineBugs(new BugGuard((work, bug) -> {}));
        try {
            newest().log()
                    .replay(
                            state,
                            trusted()
                                    .filter(other -> !other.equals(newest()))
                                    .map(Survivor::log)
                                    .toList(),
                            before,
                            usable);
        } catch (IOException e) {
            throw newest().damage().isPresent() ? unusable(newest().directory(), e) : e;
        } catch (OutOfMemoryError e) {
            state.broken().ifPresent(outOfMemory);
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | ExceptionInInitializerError e) {
            BrokenState broken = state.broken().filter(BrokenState::isBug).orElse(null);
            if (broken == null) {
                throw e;
            }
            String bug = " meets a bug in FTQueue (" + StackTraces.origin(e) + "); use a version without the bug";
            throw broken.index() == BrokenState.NO_ENTRY
                    ? new IOException("reading the snapshot" + bug)
                    : new FailingEntryException(
                            "entry " + broken.index() + bug + ", or give '--before " + broken.index() + "'");
        }
        return state;
    }

    private Stream<Survivor> others() {
        return survivors.stream().filter(other -> !other.equals(newest()));
    }

    private List<Path> otherChunks() {
        return Stream.concat(others().map(Recovery::chunksOf), chunkSources.stream())
                .toList();
    }

    /** Up to here every entry was committed. What stands behind was perhaps acknowledged and perhaps not. */
    public long committedIndex() {
        return trusted()
                .mapToLong(survivor -> survivor.log().committedIndex())
                .max()
                .orElseThrow();
    }

    /**
     * Makes the newest survivor the only member of a new cluster with everything that it has. What its directory held is kept
     * inside.
     *
     * @param origin random
     * @throws LostChunksException if the new cluster would lack chunks
     */
    public Recovered apply(UUID origin) throws IOException {
        return apply(origin, false, this::replay);
    }

    /**
     * As {@link #apply(UUID)}, but {@code change} gets the state before it is written.
     *
     * @param mayLoseChunks whether to go on without the chunks of which no survivor has a good copy
     */
    public Recovered applyChanged(UUID origin, boolean mayLoseChunks, Consumer<Replica> change) throws IOException {
        return apply(origin, mayLoseChunks, new Steps() {
            @Override
            public Replica replay(Chunks chunks) throws IOException {
                return Recovery.this.replay(chunks);
            }

            @Override
            public void change(Replica state, Chunks chunks, Path work) {
                change.accept(state);
            }
        });
    }

    Recovered apply(UUID origin, boolean mayLoseChunks, Steps steps) throws IOException {
        Path work = newest().directory().toRealPath().resolve(RecoveryLeftovers.PREPARED);
        Path prepared = work.resolve("node");
        Recovered recovered = prepare(origin, mayLoseChunks, steps, work, prepared);
        steps.finish(prepared, work);
        exchange(newest(), prepared, recovered.kept());
        FileTree.delete(work);
        return recovered;
    }

    private Recovered prepare(UUID origin, boolean mayLoseChunks, Steps steps, Path work, Path prepared)
            throws IOException {
        Survivor survivor = newest();
        Member self = survivor.log().members().stream()
                .filter(member -> member.id().equals(survivor.id()))
                .findFirst()
                .map(member -> new Member(member.id(), 1, member.endpoints()))
                .orElseThrow(() -> new NodeStartException(survivor.directory() + " does not record the address of "
                        + survivor.id() + ", which never took part in the cluster"));
        if (Files.exists(work)) {
            ClusterSeed.clear(work);
        }
        FileAccess.createDirectory(work);
        Path collected = work.resolve("chunks");
        ClusterSeed cluster;
        List<ChunkName> lostChunks;
        try (RecoveredChunks chunks = new RecoveredChunks(chunksOf(survivor), collected)) {
            Replica state = steps.replay(chunks);
            lostChunks = chunks.complete(state.freeze().chunks(), otherChunks(), state.heldBytes());
            state.raiseRestored();
            steps.change(state, chunks, work);
            cluster = new ClusterSeed(
                    survivor.cluster(), origin, List.of(self), state, only -> move(collected, only.get(0)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (!lostChunks.isEmpty() && !mayLoseChunks) {
            FileTree.delete(work);
            throw new LostChunksException(lostChunks);
        }
        cluster.writeTo(prepared, survivor.id());
        Path kept = unused(survivor.directory().toRealPath(), KEPT);
        return new Recovered(cluster.clusterId(), cluster.index(), kept, lostChunks);
    }

    private static Path chunksOf(Survivor survivor) {
        return survivor.log().directory().chunks();
    }

    private static void move(Path chunks, Path target) throws IOException {
        if (Files.exists(chunks)) {
            Files.move(chunks, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.forceDirectory(target.getParent());
        }
    }

    /**
     * Puts the new cluster in the place of the old one, within the directory, which may be a disk of its own. Whose log counts is
     * what {@code node.json} says, so that one file decides it; a node puts aside at its start what an interruption has left of
     * the other.
     */
    private static void exchange(Survivor survivor, Path prepared, Path kept) throws IOException {
        Path directory = survivor.directory().toRealPath();
        Path identity = directory.resolve(NodeIdentity.FILE);
        Path keptLogs = kept.resolve(RAFT);
        Files.createDirectories(keptLogs);
        Files.createLink(kept.resolve(NodeIdentity.FILE), identity);
        FileAccess.give(kept, directory);
        DurableFiles.forceDirectory(kept);
        for (RaftDirectory log : RaftDirectory.in(prepared.resolve(RAFT))) {
            log.moveInto(directory.resolve(RAFT));
        }
        Files.move(prepared.resolve(NodeIdentity.FILE), identity, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(directory);
        survivor.log().directory().moveInto(keptLogs);
        if (Files.exists(directory.resolve(HaltFile.NAME))) {
            Files.move(directory.resolve(HaltFile.NAME), kept.resolve(HaltFile.NAME));
        }
    }

    /** Returns the first name of the form prefix and number that the directory does not have. */
    static Path unused(Path directory, String prefix) {
        int number = 1;
        while (Files.exists(directory.resolve(prefix + number))) {
            number++;
        }
        return directory.resolve(prefix + number);
    }

    /** Lets go of the directories. */
    @Override
    public void close() {
        for (DirectoryLock lock : locks) {
            lock.close();
        }
    }
}
