package org.ftqueue.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.ftqueue.api.Member;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.env.FileTree;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.StoppedLog;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.statemachine.Replica;

/**
 * What can be done when a majority of a cluster is lost for good: one of the survivors becomes a new cluster. Holds the
 * survivors' directories until it is closed, so that none of them starts meanwhile.
 */
public final class Recovery implements AutoCloseable {
    private static final String KEPT = "before-recovery-";
    private static final String NEW = "recovering";
    private static final String RAFT = "raft";

    private final List<DirectoryLock> locks = new ArrayList<>();
    private final List<Survivor> survivors = new ArrayList<>();

    /** A directory that is there, and how far its node had come. */
    public record Survivor(
            Path directory, String cluster, NodeId id, int incarnation, UUID clusterId, StoppedLog log) {}

    /**
     * A cluster that was made out of a survivor.
     *
     * @param kept       holds what the directory held
     * @param lostChunks that it needs, and of which no survivor has a good copy
     */
    public record Recovered(UUID clusterId, long index, Path kept, List<ChunkName> lostChunks) {}

    private Recovery() {}

    /**
     * Looks at data directories of one cluster, and changes nothing.
     *
     * @throws NodeStartException if one is in use, or not a node's, or of another cluster than the others
     * @throws IOException if one is damaged, with the place
     */
    public static Recovery of(List<Path> directories) throws IOException {
        Recovery recovery = new Recovery();
        try {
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
        UUID clusterId = identity.clusterId()
                .orElseThrow(() -> new NodeStartException(
                        directory + " belongs to a cluster that was never founded; there is nothing to recover"));
        locks.add(DirectoryLock.take(directory));
        StoppedLog log = StoppedLog.of(directory.resolve(RAFT), identity.group());
        Survivor survivor =
                new Survivor(directory, identity.cluster(), identity.id(), identity.incarnation(), clusterId, log);
        for (Survivor other : survivors) {
            if (!other.clusterId().equals(clusterId)) {
                throw new NodeStartException(directory + " belongs to cluster " + clusterId + ", and "
                        + other.directory() + " to cluster " + other.clusterId());
            }
            if (other.id().equals(identity.id())) {
                throw new NodeStartException(directory + " and " + other.directory() + " both belong to "
                        + identity.id() + "; give the one that was used last");
            }
        }
        survivors.add(survivor);
    }

    /** In the order in which they were given. */
    public List<Survivor> survivors() {
        return List.copyOf(survivors);
    }

    /** The one to go on with. By Raft's rule no other one can have an acknowledged entry that this one lacks. */
    public Survivor newest() {
        return survivors.stream()
                .max(Comparator.comparingLong(
                                (Survivor survivor) -> survivor.log().term())
                        .thenComparingLong(survivor -> survivor.log().index()))
                .orElseThrow();
    }

    /** Who belonged to the cluster, as the newest survivor knows it. */
    private List<NodeId> members() {
        return newest().log().members().stream().map(Member::id).toList();
    }

    /** Members of whom no directory was given. */
    public List<NodeId> lost() {
        TreeSet<NodeId> lost = new TreeSet<>(members());
        survivors.forEach(survivor -> lost.remove(survivor.id()));
        return List.copyOf(lost);
    }

    /** Whether the survivors can decide without those that are lost. Then they only have to be started. */
    public boolean majority() {
        return survivors.size() > members().size() / 2;
    }

    /** Up to here every entry was committed. What stands behind was perhaps acknowledged and perhaps not. */
    public long committedIndex() {
        return survivors.stream()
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
        return apply(origin, false);
    }

    /** As {@link #apply(UUID)}, but goes on without the chunks of which no survivor has a good copy. */
    public Recovered applyDespiteLostChunks(UUID origin) throws IOException {
        return apply(origin, true);
    }

    private Recovered apply(UUID origin, boolean mayLoseChunks) throws IOException {
        Survivor survivor = newest();
        Member self = survivor.log().members().stream()
                .filter(member -> member.id().equals(survivor.id()))
                .findFirst()
                .map(member -> new Member(member.id(), 1, member.endpoints()))
                .orElseThrow(() -> new NodeStartException(survivor.directory() + " does not record the address of "
                        + survivor.id() + ", which never took part in the cluster"));
        Path work = survivor.directory().toRealPath().resolve(NEW);
        if (Files.exists(work)) {
            ClusterSeed.clear(work);
        }
        FileAccess.createDirectory(work);
        Path collected = work.resolve("chunks");
        Path prepared = work.resolve("node");
        ClusterSeed cluster;
        List<ChunkName> lostChunks;
        try (RecoveredChunks chunks = new RecoveredChunks(chunksOf(survivor), collected)) {
            Replica state = new Replica(task -> {}, () -> 0, chunks);
            survivor.log().replay(state);
            lostChunks = chunks.complete(
                    state.freeze().chunks(),
                    survivors.stream()
                            .filter(other -> !other.equals(survivor))
                            .map(Recovery::chunksOf)
                            .toList());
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
        Path kept = exchange(survivor, prepared);
        FileTree.delete(work);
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
    private static Path exchange(Survivor survivor, Path prepared) throws IOException {
        Path directory = survivor.directory().toRealPath();
        Path identity = directory.resolve(NodeIdentity.FILE);
        Path kept = unused(directory, KEPT);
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
        return kept;
    }

    /** Before a node starts: clears away what a recovery has left that was interrupted. Before or after it, the node is whole. */
    static void clearAway(Path directory, RaftDirectory log, EventLog events) throws IOException {
        Path prepared = directory.resolve(NEW);
        if (Files.exists(prepared)) {
            ClusterSeed.clear(prepared);
            Files.delete(prepared);
            events.clearedAway(prepared + " was made by 'ftq recover', which did not finish");
        }
        for (RaftDirectory other : RaftDirectory.in(directory.resolve(RAFT))) {
            if (!other.equals(log)) {
                other.putAside();
                events.clearedAway(other.root() + " is the log of a different cluster than the node's");
            }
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
