package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.node.DirectoryLock;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.Storage;
import org.ftqueue.ordering.raft.disk.DamagedTail;

/** Cuts a damaged tail off the log of a stopped node. Locks the data directory until it is closed. Not thread-safe. */
public final class LogRepair implements AutoCloseable {
    private static final String KEPT = "before-repair-";

    private final Path directory;
    private final DirectoryLock lock;
    private final Storage storage;
    private final Optional<DamagedTail> tail;

    private LogRepair(Path directory, DirectoryLock lock) throws IOException {
        this.directory = directory;
        this.lock = lock;
        this.storage = new Storage(directory, NodeIdentity.read(directory));
        this.tail = storage.repairableTail();
        if (tail.isEmpty()) {
            requireUndamaged();
        }
    }

    /**
     * Reads everything that the node would start from, and changes none of it.
     *
     * @param directory the one with {@code node.json}
     * @throws NodeStartException if it is no data directory, is in use, or has damage that is not in the tail of the log
     */
    public static LogRepair of(Path directory) throws IOException {
        StoppedNode.requireDataDirectory(directory);
        DirectoryLock lock = DirectoryLock.take(directory);
        try {
            return new LogRepair(directory, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void requireUndamaged() throws IOException {
        try {
            storage.examineOrRefuse();
        } catch (NodeStartException e) {
            throw new NodeStartException("cutting the tail of the log would not repair this: " + e.getMessage(), e);
        }
    }

    /** Returns what {@link #apply} would cut; empty if the node starts without a repair. */
    public Optional<DamagedTail> tail() {
        return tail;
    }

    /**
     * Cuts the tail, which must be present; on return that is on disk.
     *
     * @return a copy of the whole segment as it was, in a new directory {@code before-repair-N}
     */
    public Path apply() throws IOException {
        DamagedTail damaged = tail.orElseThrow();
        Path kept = Files.createDirectory(Recovery.unused(directory, KEPT));
        FileAccess.give(kept, directory);
        DurableFiles.forceDirectory(directory);
        Path copy = kept.resolve(damaged.file().getFileName());
        damaged.cut(storage.raftDirectory(), copy);
        return copy;
    }

    @Override
    public void close() {
        lock.close();
    }
}
