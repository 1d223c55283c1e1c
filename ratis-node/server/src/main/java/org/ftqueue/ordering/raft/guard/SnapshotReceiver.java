package org.ftqueue.ordering.raft.guard;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.IOUtils;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;
import org.jspecify.annotations.Nullable;

/**
 * Passes the parts of a leader's snapshot to Ratis so that only a complete snapshot changes the members. Ratis itself adopts the
 * members that any part names, even a part that it rejects. Thread-safe.
 */
final class SnapshotReceiver {
    /** Ratis collects each transfer in a directory with this prefix. */
    private static final String TRANSFER_PREFIX = "snapshot-";

    private final RaftServer server;
    private final Handover handover;
    private final SnapshotChunks chunks;
    private final LogSpace space;

    /** The end of the last snapshot that was installed since the start; null if none was. */
    private volatile @Nullable TermIndex installed;

    SnapshotReceiver(RaftServer server, Handover handover, SnapshotChunks chunks, LogSpace space) {
        this.server = server;
        this.handover = handover;
        this.chunks = chunks;
        this.space = space;
    }

    /** Stores the part after earlier entries and parts, and blocks until then. The last part installs the snapshot. */
    InstallSnapshotReplyProto install(InstallSnapshotRequestProto part) throws IOException {
        if (part.getSnapshotChunk().getDone()) {
            // Leaves little for the fsync in the turn, which delays heartbeats.
            chunks.force();
        }
        try {
            return handover.inTurn(part, part.getLeaderTerm(), division -> receive(division, part))
                    .join();
        } catch (CompletionException e) {
            throw IOUtils.asIOException(e.getCause() == null ? e : e.getCause());
        }
    }

    /** Returns whether a log that ends there lacks entries of an installed snapshot. */
    boolean isAheadOf(TermIndex last) {
        TermIndex snapshot = installed;
        return snapshot != null && snapshot.compareTo(last) > 0;
    }

    private CompletableFuture<InstallSnapshotReplyProto> receive(
            RaftServer.Division division, InstallSnapshotRequestProto part) throws IOException {
        TermIndex end = TermIndex.valueOf(part.getSnapshotChunk().getTermIndex());
        if (part.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
            if (part.getSnapshotChunk().getRequestIndex() == 0) {
                deleteTransfers(division);
            }
            settleLog(division, end);
            Optional<String> refusal = space.refuseSnapshot(neededBytes(division, part, end));
            if (refusal.isPresent()) {
                deleteTransfers(division);
                return LogSpace.refusal(refusal.get(), 0);
            }
        }
        InstallSnapshotRequestProto.Builder bytes = part.toBuilder().clearLastRaftConfigurationLogEntryProto();
        bytes.getSnapshotChunkBuilder().setDone(false);
        InstallSnapshotReplyProto reply = server.installSnapshot(bytes.build());
        if (reply.getResult() == InstallSnapshotResult.SUCCESS
                && part.getSnapshotChunk().getDone()) {
            requireChunks(division);
            complete(division, part, end);
        }
        return CompletableFuture.completedFuture(reply);
    }

    /** The first part stands for the whole snapshot, unless Ratis is going to answer ALREADY_INSTALLED. */
    private static long neededBytes(RaftServer.Division division, InstallSnapshotRequestProto part, TermIndex end) {
        boolean begins = part.getSnapshotChunk().getRequestIndex() == 0
                && division.getRaftLog().getLastCommittedIndex() < end.getIndex();
        return Math.max(
                part.getSerializedSize(), begins ? part.getSnapshotChunk().getTotalSize() : 0);
    }

    /**
     * A log that has the snapshot's last entry needs no snapshot, and Ratis would lose track of the entries after it. Such a log is
     * committed up to there, so that Ratis answers ALREADY_INSTALLED.
     *
     * <p>Any other log must be applied as far as it is committed: the apply thread stores the members of each configuration that it
     * meets, also over those of the snapshot. Nothing else commits during this turn.
     *
     * @throws IOException if the disk or the apply thread is not that far yet; the leader then begins again
     */
    private void settleLog(RaftServer.Division division, TermIndex end) throws IOException {
        RaftLog log = division.getRaftLog();
        boolean inLog = log.contains(end);
        if (inLog) {
            log.updateCommitIndex(end.getIndex(), end.getTerm(), false);
        }
        long committed = log.getLastCommittedIndex();
        if (committed < end.getIndex() && (inLog || division.getInfo().getLastAppliedIndex() < committed)) {
            throw new IOException(server.getId() + " takes no snapshot until it has written and applied its log");
        }
    }

    /** A new transfer ends all earlier ones. Their files would stay, or be installed with those of a transfer with the same id. */
    private static void deleteTransfers(RaftServer.Division division) throws IOException {
        for (File transfer : transfers(division)) {
            FileUtils.deleteFully(transfer);
        }
    }

    private static List<File> transfers(RaftServer.Division division) {
        File[] transfers = division.getRaftStorage()
                .getStorageDir()
                .getTmpDir()
                .listFiles((directory, name) -> name.startsWith(TRANSFER_PREFIX));
        return transfers == null ? List.of() : List.of(transfers);
    }

    /** The installation drops this node's log, which may have the only other copy of the items in a chunk that is missing here. */
    private void requireChunks(RaftServer.Division division) throws IOException {
        List<SnapshotFile> received = new ArrayList<>();
        for (File transfer : transfers(division)) {
            received.addAll(SnapshotFile.in(transfer.toPath()));
        }
        if (received.size() != 1) {
            throw new IOException(server.getId() + " has received " + received.size() + " snapshots instead of one");
        }
        chunks.requireDurable(received.get(0));
    }

    /**
     * All bytes have arrived and their MD5 is right. Two empty parts follow: the first stores the members, the second installs the
     * snapshot. In this order a crash never leaves a snapshot without its members.
     */
    private void complete(RaftServer.Division division, InstallSnapshotRequestProto last, TermIndex end)
            throws IOException {
        InstallSnapshotRequestProto.Builder members = emptyPart(last, 1, false);
        if (last.hasLastRaftConfigurationLogEntryProto()) {
            members.setLastRaftConfigurationLogEntryProto(
                    membersToStore(division, last.getLastRaftConfigurationLogEntryProto(), end));
        }
        requireAccepted(members);
        if (members.hasLastRaftConfigurationLogEntryProto()) {
            RaftMetadata.requireMembers(
                    division, members.getLastRaftConfigurationLogEntryProto().getIndex());
        }
        // Entries from here on conflict with the snapshot, and Ratis would keep them.
        division.getRaftLog().truncate(end.getIndex()).join();
        RaftMetadata.sync(division);
        requireAccepted(emptyPart(last, 2, true));
        installed = end;
    }

    /**
     * At an index after the snapshot, the next entries would remove the members again. If an earlier transfer has stored members at the
     * same index, those stay: they are committed too, and the start takes other members at one index for damage.
     */
    private static LogEntryProto membersToStore(RaftServer.Division division, LogEntryProto named, TermIndex end) {
        long index = Math.min(named.getIndex(), end.getIndex());
        RaftConfiguration stored = RatisInternals.storedMembers(division);
        return stored != null && stored.getLogEntryIndex() == index
                ? LogProtoUtils.toLogEntryProto(stored, null, index)
                : named.toBuilder().setIndex(index).build();
    }

    private static InstallSnapshotRequestProto.Builder emptyPart(
            InstallSnapshotRequestProto last, int partsLater, boolean done) {
        InstallSnapshotRequestProto.Builder part = last.toBuilder().clearLastRaftConfigurationLogEntryProto();
        part.getSnapshotChunkBuilder()
                .clearFileChunks()
                .setRequestIndex(last.getSnapshotChunk().getRequestIndex() + partsLater)
                .setDone(done);
        return part;
    }

    private void requireAccepted(InstallSnapshotRequestProto.Builder part) throws IOException {
        InstallSnapshotResult result = server.installSnapshot(part.build()).getResult();
        if (result != InstallSnapshotResult.SUCCESS) {
            throw new IOException(server.getId() + " has received the snapshot, but did not install it: " + result);
        }
    }
}
