package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.node.DirectoryLock;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.ordering.raft.StoredMembers;

/** Tells a stopped node where its cluster's nodes are, after they have moved. Keeps the node from starting meanwhile. */
public final class AddressMigration implements AutoCloseable {
    private static final String COPY = "before-readdress-";

    private final Path directory;
    private final DirectoryLock lock;
    private final StoredMembers members;
    private final List<Move> moves;

    /** Where a node is by the log, and where by the configuration. */
    public record Move(NodeId node, Endpoints before, Endpoints now) {}

    private AddressMigration(Path directory, DirectoryLock lock, StoredMembers members, List<Move> moves) {
        this.directory = directory;
        this.lock = lock;
        this.members = members;
        this.moves = moves;
    }

    /**
     * Finds out what there is to do, and changes nothing.
     *
     * @throws NodeStartException if the node runs, or the directory is not its own
     */
    public static AddressMigration prepare(ClusterConfig config, NodeId id) throws IOException {
        Path directory = config.dataOf(id);
        NodeIdentity identity = NodeIdentity.find(directory, config.name(), id)
                .orElseThrow(() -> new NodeStartException(
                        directory + " is empty: a node without state reads the addresses from its configuration"));
        DirectoryLock lock = DirectoryLock.take(directory);
        try {
            StoredMembers members = new StoredMembers(directory.resolve("raft"), identity.raftMember(config.nodes()));
            List<Member> known =
                    members.membership().map(membership -> membership.members()).orElse(List.of());
            return new AddressMigration(
                    directory,
                    lock,
                    members,
                    known.stream()
                            .flatMap(member -> config
                                    .node(member.id())
                                    .map(NodeConfig::endpoints)
                                    .filter(now -> !now.equals(member.endpoints()))
                                    .map(now -> new Move(member.id(), member.endpoints(), now))
                                    .stream())
                            .toList());
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** In order of the nodes' ids; empty if the log and the configuration agree. */
    public List<Move> moves() {
        return moves;
    }

    /** Writes the addresses of the configuration; returns the directory that keeps what was there before. */
    public Path apply() throws IOException {
        Map<NodeId, Endpoints> now = moves.stream().collect(Collectors.toMap(Move::node, Move::now));
        Path copies = unusedDirectory();
        members.move(now, copies);
        return copies;
    }

    private Path unusedDirectory() throws IOException {
        int number = 1;
        while (Files.exists(directory.resolve(COPY + number))) {
            number++;
        }
        Path copies = directory.resolve(COPY + number);
        FileAccess.createDirectory(copies);
        return copies;
    }

    @Override
    public void close() {
        lock.close();
    }
}
