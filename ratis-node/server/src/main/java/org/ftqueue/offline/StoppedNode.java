package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.node.DirectoryLock;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.Storage;
import org.ftqueue.ordering.raft.disk.DamagedFileException;
import org.ftqueue.ordering.raft.disk.LogReader;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.ordering.raft.disk.VerifyResult;

/** The data directory of a node that does not run, to be looked at. Changes nothing, and keeps the node from starting. */
public final class StoppedNode implements AutoCloseable {
    private final Path directory;
    private final NodeIdentity identity;
    private final Optional<DirectoryLock> lock;

    private StoppedNode(Path directory, NodeIdentity identity, Optional<DirectoryLock> lock) {
        this.directory = directory;
        this.identity = identity;
        this.lock = lock;
    }

    /**
     * @param directory the one with {@code node.json}
     * @throws NodeStartException if it is none, is damaged, or a node runs on it
     */
    public static StoppedNode open(Path directory) throws IOException {
        requireDataDirectory(directory);
        // A node that never ran has no lock.
        Optional<DirectoryLock> lock = Files.exists(directory.resolve(DirectoryLock.FILE))
                ? Optional.of(DirectoryLock.share(directory))
                : Optional.empty();
        try {
            return new StoppedNode(directory, NodeIdentity.read(directory), lock);
        } catch (IOException | RuntimeException e) {
            lock.ifPresent(DirectoryLock::close);
            throw e;
        }
    }

    /** Throws a {@link NodeStartException} unless the directory has a {@code node.json}. */
    static void requireDataDirectory(Path directory) {
        if (!Files.exists(directory.resolve(NodeIdentity.FILE))) {
            throw new NodeStartException(directory + " is not the data directory of a node: "
                    + (Files.isDirectory(directory) ? "it has no " + NodeIdentity.FILE : "it does not exist"));
        }
    }

    private String id() {
        return identity.id().value();
    }

    /** One part of what a node has stored, and what was found there. */
    public record Part(String name, String found) {

        /** Returns whether it names a chunk that is damaged or missing, with which the node would start all the same. */
        public boolean isLostChunk() {
            return name.equals(ChunkCheck.DAMAGED) || name.equals(ChunkCheck.MISSING);
        }
    }

    /**
     * Reads everything that the node would start from, and its chunks.
     *
     * @return the parts that are there, and what the next start will clear away
     * @throws NodeStartException in one line, if the node would refuse to start
     */
    public List<Part> verify() throws IOException {
        Storage storage = new Storage(directory, identity);
        VerifyResult found = storage.examineOrRefuse();
        VerifyResult.LogExtent log = found.log();
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                "node", id() + " of cluster " + identity.cluster() + ", incarnation " + identity.incarnation()));
        found.vote()
                .ifPresent(vote -> parts.add(new Part(
                        "vote",
                        "term " + vote.term() + (vote.votedFor().isEmpty() ? "" : ", voted for " + vote.votedFor()))));
        found.snapshot().ifPresent(snapshot -> parts.add(new Part("snapshot", "through entry " + snapshot.index())));
        parts.add(new Part(
                "log",
                log.entries() == 0
                        ? "no entries"
                        : "entries " + log.first() + " to " + log.last() + ", " + log.bytes() + " bytes in "
                                + log.files() + " files"));
        parts.addAll(ChunkCheck.of(storage.raftDirectory(), found.snapshot()));
        found.remains().forEach(leftover -> parts.add(new Part("unfinished", leftover.what())));
        return parts;
    }

    /**
     * A piece of the log.
     *
     * @param more   whether entries follow
     * @param damage what is wrong behind the last entry, in one line
     */
    public record Entries(List<StoredEntry> entries, boolean more, Optional<String> damage) {}

    /**
     * Reads the log.
     *
     * @param from    index of the first entry to return, or the first that is there if that is later
     * @param count   most entries to return
     * @param payload show items and messages, too
     */
    public Entries entries(long from, int count, boolean payload) throws IOException {
        List<StoredEntry> entries = new ArrayList<>();
        try (LogReader log = new Storage(directory, identity).log(from)) {
            Optional<LogRecord> next = log.next();
            while (next.isPresent() && entries.size() < count) {
                if (next.get().index() >= from) {
                    entries.add(StoredEntry.of(next.get(), payload));
                }
                next = log.next();
            }
            return new Entries(entries, next.isPresent(), Optional.empty());
        } catch (DamagedFileException e) {
            return new Entries(entries, false, Optional.of(e.getMessage()));
        }
    }

    @Override
    public void close() {
        lock.ifPresent(DirectoryLock::close);
    }
}
