package org.ftqueue.ordering.raft.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.ftqueue.ordering.raft.disk.SnapshotFile;

/** Gets the chunks that a snapshot names to a follower before the snapshot itself. Thread-safe; all methods block. */
public interface SnapshotChunks {

    /** For a state machine whose snapshots name no chunks. */
    SnapshotChunks NONE = new SnapshotChunks() {
        @Override
        public Closeable copyTo(RaftPeer follower, Supplier<SnapshotInfo> newest, BooleanSupplier wanted, Choice choice)
                throws IOException {
            choice.keep(newest.get());
            return () -> {};
        }

        @Override
        public void force() {}

        @Override
        public void requireDurable(SnapshotFile snapshot) {}
    };

    /** Learns which snapshot is to be sent. */
    @FunctionalInterface
    interface Choice {
        /** Keeps the snapshot readable, and the log after it. Called once, before the last chunks are copied. */
        void keep(SnapshotInfo snapshot) throws IOException;
    }

    /**
     * Returns, on the leader, when the follower has all chunks of the chosen snapshot on disk, except those that no node has.
     *
     * @param newest returns the leader's newest snapshot
     * @param wanted the copying fails soon after this returns false
     * @return keeps the leader's own copies of the chunks until it is closed
     * @throws IOException with one line; a later call continues with what the follower has by then
     */
    Closeable copyTo(RaftPeer follower, Supplier<SnapshotInfo> newest, BooleanSupplier wanted, Choice choice)
            throws IOException;

    /** Makes all chunks on this node durable. */
    void force() throws IOException;

    /**
     * Returns, on the follower, when all chunks of a received snapshot are durable here, except those that no node has.
     *
     * @throws IOException if the snapshot must not be installed
     */
    void requireDurable(SnapshotFile snapshot) throws IOException;
}
