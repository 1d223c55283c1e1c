package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code raft-meta.conf} up to date while the node runs. If Ratis cannot write that file, it logs an error, leaves an empty or
 * outdated file, and continues. Thread-safe; both methods block on the disk.
 */
public final class MembersFile {
    private final RaftDirectory directory;

    /** The entry that the file must hold; null once it does. */
    private @Nullable LogEntryProto unstored;

    public MembersFile(RaftDirectory directory) {
        this.directory = directory;
    }

    /** Notes the entry that Ratis has just tried to store. Call it on the thread that tried. */
    public synchronized void expect(LogEntryProto members) {
        unstored = members;
        try {
            store();
        } catch (IOException e) {
            // The next call of store() reports it.
        }
    }

    /**
     * Writes the expected members, unless the file has them.
     *
     * @throws IOException if only the log has them, which therefore must not be purged
     */
    public synchronized void store() throws IOException {
        if (unstored != null && !holds(unstored)) {
            directory.writeMembers(unstored);
        }
        unstored = null;
    }

    private boolean holds(LogEntryProto members) throws IOException {
        try {
            return directory.members().equals(Optional.of(members));
        } catch (DamagedFileException halfWritten) {
            return false;
        }
    }
}
