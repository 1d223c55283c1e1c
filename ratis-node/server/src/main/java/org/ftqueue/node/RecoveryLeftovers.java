package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.env.FileTree;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/** The files that an interrupted {@code ftq recover} leaves in a data directory. The node's own data is whole without them. */
public final class RecoveryLeftovers {
    /** The subdirectory in which a recovery prepares the new data. */
    public static final String PREPARED = "recovering";

    private RecoveryLeftovers() {}

    /** Deletes prepared data, and sets aside every log but the node's own. Call it before the node starts. */
    static void clearAway(Path directory, RaftDirectory log, EventLog events) throws IOException {
        Path prepared = directory.resolve(PREPARED);
        if (Files.exists(prepared)) {
            FileTree.delete(prepared);
            events.clearedAway(prepared + " was made by 'ftq recover', which did not finish");
        }
        for (RaftDirectory other : RaftDirectory.in(directory.resolve("raft"))) {
            if (!other.equals(log)) {
                other.putAside();
                events.clearedAway(other.root() + " is the log of a different cluster than the node's");
            }
        }
    }
}
