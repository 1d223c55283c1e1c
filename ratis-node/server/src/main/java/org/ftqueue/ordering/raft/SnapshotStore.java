package org.ftqueue.ordering.raft;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileErrors;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.MalformedSnapshotException;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.MembersFile;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogStillNeededException;
import org.ftqueue.ordering.space.OutOfSpaceException;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.ftqueue.ordering.space.Snapshots;

/**
 * Snapshots as files where Ratis looks for them: {@code sm/snapshot.TERM_INDEX} and its MD5 beside it. Both are on
 * disk, the MD5 first, before anybody is told, because the log is purged up to what is told. Two are kept,
 * since a follower may be receiving the older one; while there is little room, one. Its chunks are on disk before a
 * snapshot is, and stay as long as it does.
 */
final class SnapshotStore implements Snapshots {
    private static final int KEPT = 2;
    private static final int BUFFER_BYTES = 1 << 16;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final DiskSpace room;
    private final ChunkStore chunks;
    private final Consumer<SingleFileSnapshotInfo> onInstalled;
    private Path received;
    private MembersFile members;

    /** Ratis asks for the latest before each call to a follower, and its storage would list the directory while there is none. */
    private volatile boolean empty;

    /** The last snapshot that was read back, and whether it was intact. Writer's thread only. */
    private long verifiedIndex = -1;

    private boolean intact = true;

    /** @param onInstalled told of each snapshot of the leader that was loaded; on the apply thread */
    SnapshotStore(DiskSpace room, ChunkStore chunks, Consumer<SingleFileSnapshotInfo> onInstalled) {
        this.room = room;
        this.chunks = chunks;
        this.onInstalled = onInstalled;
    }

    SimpleStateMachineStorage ratisStorage() {
        return storage;
    }

    void open(RaftStorage raftStorage) throws IOException {
        storage.init(raftStorage);
        received = raftStorage.getStorageDir().getTmpDir().toPath();
        members = new MembersFile(
                new RaftDirectory(raftStorage.getStorageDir().getRoot().toPath()));
    }

    /** Returns the file that has the members in place of the purged log. After {@link #open}. */
    MembersFile members() {
        return members;
    }

    @Override
    public void write(SnapshotWriter.Cut cut) throws IOException {
        write(TermIndex.valueOf(cut.term(), cut.index()), cut.state());
    }

    /**
     * Writes the state; on return it survives a power cut.
     *
     * @throws OutOfSpaceException if it does not fit beside what is kept free; nothing is left of it then
     * @throws LogStillNeededException if the log can make a damaged chunk again, and the disk has space to keep the log
     */
    void write(TermIndex at, ReplicatedStateMachine.Frozen state) throws IOException {
        if (hasChunks()) {
            List<ChunkName> lacking = chunks.lackingBeforePurge(state.chunks());
            if (!lacking.isEmpty() && room.level() == DiskSpace.Level.ENOUGH) {
                throw new LogStillNeededException(lacking.get(0));
            }
        }
        room.snapshotGrew(0);
        try {
            chunks.force();
            writeAndDropOlder(at, state);
        } finally {
            room.snapshotEnded();
        }
    }

    private void writeAndDropOlder(TermIndex at, ReplicatedStateMachine.Frozen state) throws IOException {
        try {
            writeBesideOthers(at, state);
        } catch (OutOfSpaceException e) {
            if (!isLatestIntact()) {
                throw e;
            }
            keep(1);
            writeBesideOthers(at, state);
        }
        // The older one stays only if the next one fits beside both.
        keep(room.pushableBytes() >= latestBytes() ? KEPT : 1);
    }

    private void writeBesideOthers(TermIndex at, ReplicatedStateMachine.Frozen state) throws IOException {
        File file = storage.getSnapshotFile(at.getTerm(), at.getIndex());
        Path path = file.toPath();
        Path unfinished = path.resolveSibling(SnapshotFile.UNFINISHED + file.getName());
        MessageDigest md5 = MD5FileUtil.newMD5();
        try {
            members.store();
            DurableFiles.replace(unfinished, path, out -> {
                OutputStream content =
                        new BufferedOutputStream(new DigestOutputStream(new Bounded(out), md5), BUFFER_BYTES);
                SnapshotFile.write(state::writeTo, content);
                content.flush();
                new SnapshotFile(path, at.getTerm(), at.getIndex()).writeMd5(MD5Hash.newInstance(md5.digest()));
            });
            storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(path, null), at));
            empty = false;
        } catch (IOException e) {
            // Looked at before the file goes, which makes the room that it lacked.
            boolean full = room.level() == DiskSpace.Level.NONE || FileErrors.isDiskFull(e);
            Files.deleteIfExists(unfinished);
            throw full && !(e instanceof OutOfSpaceException) ? new OutOfSpaceException(e.getMessage()) : e;
        }
    }

    /** Brings to disk what was received of a snapshot of the leader. Ratis does not, and purges the log at once. */
    void forceReceived() throws IOException {
        if (!Files.isDirectory(received)) {
            return;
        }
        try (Stream<Path> files = Files.walk(received)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                DurableFiles.force(file);
            }
        }
    }

    /** Reports that the newest snapshot came from the leader and is loaded. */
    void installed() {
        onInstalled.accept(latest());
    }

    /**
     * Returns whether the newest snapshot can replace the older one and the log, which may be the only other copy of the state. True if
     * there is none. Reads each snapshot once. Writer's thread.
     */
    @Override
    public boolean isLatestIntact() {
        SingleFileSnapshotInfo latest = latest();
        if (latest != null && latest.getIndex() != verifiedIndex) {
            intact = new SnapshotFile(latest.getFile().getPath(), latest.getTerm(), latest.getIndex()).isIntact();
            verifiedIndex = latest.getIndex();
        }
        return intact;
    }

    /** Keeps only the newest snapshot, and only its chunks. Ask {@link #isLatestIntact} first. */
    @Override
    public void dropOlder() throws IOException {
        keep(1);
    }

    @Override
    public boolean hasChunks() {
        return !chunks.isEmpty();
    }

    /** Returns the length of the chunks that this state needs no more and that snapshots keep. */
    @Override
    public long chunkBytesBehind(ReplicatedStateMachine.Frozen state) {
        return chunks.bytesBehind(state.chunks());
    }

    private void keep(int snapshots) throws IOException {
        storage.cleanupOldSnapshots(new SnapshotRetentionPolicy() {
            @Override
            public int getNumSnapshotsRetained() {
                return snapshots;
            }
        });
        releaseChunks();
    }

    /** Lets the chunks go that no snapshot on disk lists. While a list cannot be read, all stay. */
    private void releaseChunks() throws IOException {
        SingleFileSnapshotInfo latest = latest();
        if (latest == null || chunks.isEmpty()) {
            return;
        }
        Path directory = latest.getFile().getPath().getParent();
        List<ChunkList> lists = new ArrayList<>();
        try {
            for (SnapshotFile kept : SnapshotFile.in(directory)) {
                lists.add(kept.chunks());
            }
        } catch (IOException damagedOrReplaced) {
            return;
        }
        // A power cut must not bring back a snapshot that is gone now, or take away one of the leader.
        DurableFiles.forceDirectory(directory);
        DurableFiles.forceDirectory(directory.getParent());
        chunks.keepFor(lists);
    }

    /**
     * Loads the newest snapshot into the state machine. Those of its chunks that are not here are repaired in the background.
     *
     * @return where it stands, empty if there is none
     * @throws IOException naming the file, if it cannot be read or is damaged
     */
    Optional<TermIndex> load(ReplicatedStateMachine stateMachine) throws IOException {
        SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
        empty = latest == null;
        if (empty) {
            return Optional.empty();
        }
        Path file = latest.getFile().getPath();
        SnapshotFile snapshot = new SnapshotFile(file, latest.getTerm(), latest.getIndex());
        try {
            SnapshotFile.load(file, stateMachine::restore);
        } catch (IOException e) {
            throw snapshot.isIntact() ? new MalformedSnapshotException(e) : e;
        }
        chunks.require(snapshot.chunks());
        releaseChunks();
        return Optional.of(latest.getTermIndex());
    }

    /**
     * The newest durable snapshot, null if there is none. Without its MD5, so that Ratis works it out while it sends the file: what
     * stands beside it was not checked when this node started.
     */
    SingleFileSnapshotInfo latest() {
        SingleFileSnapshotInfo latest = empty ? null : storage.getLatestSnapshot();
        return latest == null || !latest.hasMd5()
                ? latest
                : new SingleFileSnapshotInfo(new FileInfo(latest.getFile().getPath(), null), latest.getTermIndex());
    }

    /** Its index, -1 if there is none. */
    @Override
    public long latestIndex() {
        SingleFileSnapshotInfo latest = latest();
        return latest == null ? -1 : latest.getIndex();
    }

    /** How long it is, 0 if there is none. */
    long latestBytes() {
        SingleFileSnapshotInfo latest = latest();
        return latest == null ? 0 : latest.getFile().getFileSize();
    }

    /**
     * The log is needed behind this index only: a node that was down for a while catches up from the log rather than from
     * a snapshot if it missed no more than what came since the older one. -1 if the whole log is needed.
     */
    @Override
    public long oldestIndex() throws IOException {
        SingleFileSnapshotInfo latest = latest();
        if (latest == null) {
            return -1;
        }
        List<SnapshotFile> kept = SnapshotFile.in(latest.getFile().getPath().getParent());
        boolean onlyOne = kept.size() < KEPT;
        return onlyOne && room.pushableBytes() >= latestBytes()
                ? -1
                : kept.get(kept.size() - 1).index();
    }

    /** Stops before it takes what a snapshot has to leave. */
    private final class Bounded extends FilterOutputStream {
        private final long left = room.leftBySnapshot();
        private long written;

        Bounded(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (room.freeBytes() - length < left) {
                throw new OutOfSpaceException(room.describe());
            }
            out.write(bytes, offset, length);
            written += length;
            room.snapshotGrew(written);
        }
    }
}
