package org.ftqueue.ordering.raft.guard;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.FileChunkReader;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Reads a snapshot file as requests for one follower. Unlike Ratis' iterator it can be closed in mid-transfer. Not thread-safe. */
public final class SnapshotParts implements Closeable {
    /** The last part of a snapshot is answered when all of it is loaded. */
    public static final int INSTALL_MILLIS = 120_000;

    private final RaftServer.Division leader;
    private final long term;
    private final int partBytes;
    private final InstallSnapshotRequestProto.Builder part = InstallSnapshotRequestProto.newBuilder();
    private final FileChunkReader reader;
    private int count;

    /**
     * Opens the snapshot's file.
     *
     * @param term     in which this node became the leader
     * @param transfer differs between the transfers of this term
     */
    SnapshotParts(RaftServer.Division leader, long term, RaftPeerId follower, long transfer, SnapshotInfo snapshot)
            throws IOException {
        if (snapshot.getFiles().size() != 1) {
            throw new IllegalArgumentException("a snapshot is one file, not " + snapshot.getFiles());
        }
        FileInfo file = snapshot.getFiles().get(0);
        this.leader = leader;
        this.term = term;
        this.partBytes = RaftServerConfigKeys.Log.Appender.snapshotChunkSizeMax(
                        leader.getRaftServer().getProperties())
                .getSizeInt();
        part.getServerRequestBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(follower.toByteString())
                .getRaftGroupIdBuilder()
                .setId(leader.getMemberId().getGroupId().toByteString());
        // The follower names a directory after the id; the term keeps two leaders apart.
        part.getSnapshotChunkBuilder()
                .setRequestId(term + "-" + transfer)
                .setTermIndex(snapshot.getTermIndex().toProto())
                .setTotalSize(file.getFileSize());
        this.reader = FileChunkReader.newInstance(
                file,
                Path.of(RaftStorageDirectory.STATE_MACHINE_DIR_NAME)
                        .resolve(file.getPath().getFileName()));
    }

    /** Returns whether the last part has not been read yet. */
    public boolean hasNext() {
        return !part.getSnapshotChunk().getDone();
    }

    /** Reads the next part from disk. */
    public InstallSnapshotRequestProto next() throws IOException {
        FileChunkProto chunk = reader.readFileChunk(partBytes);
        part.getSnapshotChunkBuilder()
                .setRequestIndex(count++)
                .clearFileChunks()
                .addFileChunks(chunk)
                .setDone(chunk.getDone());
        return forSending(part.build());
    }

    /**
     * Returns the part with the leader's term and, if it is the last part, with the members that the leader applied last. Ratis would
     * name the node's present term, which is another leader's after a step-down, and members that may never be committed.
     */
    private InstallSnapshotRequestProto forSending(InstallSnapshotRequestProto part) {
        InstallSnapshotRequestProto.Builder sent =
                part.toBuilder().setLeaderTerm(term).clearLastRaftConfigurationLogEntryProto();
        if (part.getSnapshotChunk().getDone()) {
            RaftConfiguration applied = RatisInternals.storedMembers(leader);
            // Ratis only logs a failure to write or read that file.
            RaftConfiguration members = applied == null ? leader.getRaftConf() : applied;
            sent.setLastRaftConfigurationLogEntryProto(
                    LogProtoUtils.toLogEntryProto(members, null, members.getLogEntryIndex()));
        }
        return sent.build();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
