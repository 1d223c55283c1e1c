package org.ftqueue.offline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileAccess;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.node.DirectoryLock;
import org.ftqueue.node.FoundingPermit;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.InitialSnapshot;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.statemachine.Replica;

/**
 * A new cluster that begins with the state of another one. Its members need not talk to each other to agree on who they are:
 * cluster id and Raft group follow from the origin and the name. Nodes of the old cluster have other ones, so they can
 * neither join nor disturb it.
 */
public final class ClusterSeed {
    private final String cluster;
    private final UUID clusterId;
    private final List<Member> members;
    private final ReplicatedStateMachine.Frozen state;
    private final Level level;
    private final ChunkSource chunks;

    /** Has the chunks that the state needs. */
    @FunctionalInterface
    public interface ChunkSource {
        /** Creates these directories of chunks, unless the state has none; on return they are durable. Their parents exist. */
        void writeTo(List<Path> directories) throws IOException;
    }

    /**
     * @param cluster name of the new cluster
     * @param origin  the same for all its members, and for no other cluster of this name
     * @param members with which it begins
     * @param state   of the old one, after {@link Replica#raiseRestored}; it is changed
     * @param chunks  of that state
     */
    public ClusterSeed(String cluster, UUID origin, List<Member> members, Replica state, ChunkSource chunks) {
        this.chunks = chunks;
        this.cluster = cluster;
        this.level = state.level().orElseThrow();
        if (Replica.RESTORED_LEVEL.isAbove(level)) {
            throw new IllegalArgumentException("a state at level " + level.number() + " must be raised first");
        }
        this.clusterId = UUID.nameUUIDFromBytes(
                ("ftqueue cluster " + cluster + " out of " + origin).getBytes(StandardCharsets.UTF_8));
        this.members = List.copyOf(members);
        state.refound(clusterId);
        this.state = state.freeze();
    }

    public UUID clusterId() {
        return clusterId;
    }

    /** Index at which the new cluster begins. */
    public long index() {
        return state.index();
    }

    /**
     * Writes the data directory of one member, which then starts without {@code --bootstrap}, for the owner of the directory.
     *
     * @throws NodeStartException if the directory holds something
     * @throws IOException if it cannot be written; nothing is left in it then
     */
    public void writeTo(Path directory, NodeId id) throws IOException {
        writeTo(Map.of(id, directory));
    }

    /** As {@link #writeTo(Path, NodeId)} for several members, with one pass over the chunks. */
    public void writeTo(Map<NodeId, Path> directories) throws IOException {
        for (Path directory : directories.values()) {
            FileAccess.createDirectory(directory);
            // A node that has waited here with --join leaves its lock file.
            Path lock = directory.resolve(DirectoryLock.FILE);
            if (Files.exists(lock)) {
                DirectoryLock.take(directory).close();
            }
            FoundingPermit.in(directory).delete();
            if (!contents(directory).stream().allMatch(lock::equals)) {
                throw new NodeStartException(
                        directory + " is not empty; a new cluster begins with empty directories, so move it away");
            }
        }
        try {
            fill(directories);
        } catch (IOException | RuntimeException e) {
            for (Path directory : directories.values()) {
                clear(directory);
            }
            throw e;
        }
    }

    /** No node starts on a directory that has {@code raft} and no identity, so the one comes first and the other last. */
    private void fill(Map<NodeId, Path> directories) throws IOException {
        List<Path> chunkDirectories = new ArrayList<>();
        for (Map.Entry<NodeId, Path> member : directories.entrySet()) {
            RaftDirectory raft = RaftDirectory.of(
                    member.getValue().resolve("raft"), identity(member.getKey()).group());
            Files.createDirectories(raft.root());
            chunkDirectories.add(raft.chunks());
        }
        chunks.writeTo(chunkDirectories);
        for (Map.Entry<NodeId, Path> member : directories.entrySet()) {
            Path directory = member.getValue();
            NodeIdentity identity = identity(member.getKey());
            InitialSnapshot.write(directory.resolve("raft"), identity.group(), members, state);
            FileAccess.give(directory.resolve("raft"), directory);
            identity.write(directory);
        }
    }

    private NodeIdentity identity(NodeId id) {
        return NodeIdentity.heir(cluster, id, clusterId, level);
    }

    /** What a new file system has is nobody's. */
    private static List<Path> contents(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.endsWith("lost+found")).toList();
        }
    }

    /** Deletes everything in the directory. */
    static void clear(Path directory) throws IOException {
        for (Path content : contents(directory)) {
            FileTree.delete(content);
        }
    }
}
