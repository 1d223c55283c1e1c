package org.ftqueue.node;

import java.io.IOException;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.statemachine.Replica;

/** Tries a snapshot before anything relies on it. Its checksums do not show a bug of the writer or the reader. */
public final class SnapshotTrial {
    private SnapshotTrial() {}

    /** Returns whether this version can load it. Blocks, and holds the whole state in the heap meanwhile. */
    public static boolean loads(SnapshotFile snapshot) {
        try {
            SnapshotFile.load(snapshot.path(), new Replica(task -> {})::restore);
            return true;
        } catch (IOException | RuntimeException damageOrBug) {
            return false;
        }
    }
}
