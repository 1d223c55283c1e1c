package org.ftqueue.ordering.space;

import java.io.IOException;
import org.ftqueue.ordering.ReplicatedStateMachine;

/** The snapshots on one node's disk. Called on the thread of the {@link SnapshotWriter}; all but {@link #hasChunks} may block. */
public interface Snapshots {
    /**
     * Writes a snapshot, and deletes those that are no longer kept. On return it is durable, with its chunks.
     *
     * @throws OutOfSpaceException if it does not fit; nothing is left of it then
     * @throws LogStillNeededException if only the log can restore one of its chunks
     */
    void write(SnapshotWriter.Cut cut) throws IOException;

    /** Returns the index of the newest snapshot; -1 if there is none. */
    long latestIndex();

    /** Returns the index through which the log may be purged; -1 if all of it is needed. */
    long oldestIndex() throws IOException;

    /** Returns whether the newest snapshot can be read back; true if there is none. */
    boolean isLatestIntact();

    /** Keeps only the newest snapshot, and only its chunks. */
    void dropOlder() throws IOException;

    /** Returns whether the node has any chunk. Any thread. */
    boolean hasChunks();

    /** Returns the length of the chunks that snapshots keep and that this state no longer needs. */
    long chunkBytesBehind(ReplicatedStateMachine.Frozen state);
}
