package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ftqueue.ordering.raft.StoppedLog;

/** Who this node is: what it says, and what its {@code node.json} says. Thread-safe. */
final class OwnIdentity implements Supplier<NodeIdentity>, AutoCloseable {
    private final Path directory;
    private volatile NodeIdentity current;
    private volatile boolean written;
    private volatile Optional<UUID> logged = Optional.empty();
    private boolean closed;

    /** @param written it was read from the directory; otherwise the directory is nobody's until {@link #claimDirectory} */
    OwnIdentity(Path directory, NodeIdentity identity, boolean written) {
        this.directory = directory;
        this.current = identity;
        this.written = written;
    }

    @Override
    public NodeIdentity get() {
        return current;
    }

    /** One of those that begin a cluster, and it has not begun yet. */
    boolean isFounding() {
        return current.founder() && !written;
    }

    /** From now on the directory is this node's. */
    synchronized void claimDirectory() throws IOException {
        if (!written) {
            current.write(directory);
            written = true;
        }
    }

    /** Writes down what was learned, if it is new, and returns whether it is. Takes as long as the disk does. */
    synchronized boolean learn(UnaryOperator<NodeIdentity> change) throws IOException {
        NodeIdentity next = change.apply(current);
        if (closed || next.equals(current)) {
            return false;
        }
        next.write(directory);
        current = next;
        return true;
    }

    /**
     * Reads the id of the cluster in the log, if this node was killed before its {@code node.json} had it. Otherwise it would
     * pass for a node of any cluster of that name.
     */
    void recall(StoppedLog log) throws IOException {
        Optional<StoppedLog.Found> found = log.found();
        logged = found.map(StoppedLog.Found::clusterId);
        if (found.isPresent() && found.get().index() <= log.committedIndex()) {
            learn(who -> who.withClusterId(found.get().clusterId()));
        }
    }

    /** Of the cluster that this node belongs to if the first entry of its log is committed. */
    Optional<UUID> loggedClusterId() {
        return logged;
    }

    /** Waits for what is being written; what is learned later is forgotten, since the directory may be another process's by then. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
