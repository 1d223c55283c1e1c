package org.ftqueue.ordering.raft.rpc;

import java.io.File;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.IOUtils;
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

    /** The end of the last snapshot that was installed since the start; null if none was. */
    private volatile @Nullable TermIndex installed;

    SnapshotReceiver(RaftServer server, Handover handover) {
        this.server = server;
        this.handover = handover;
    }

    /** Stores the part after earlier entries and parts, and blocks until then. The last part installs the snapshot. */
    InstallSnapshotReplyProto install(InstallSnapshotRequestProto part) throws IOException {
        try {
            return handover.inTurn(part.getServerRequest(), part.getLeaderTerm(), division -> receive(division, part))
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
        if (part.getSnapshotChunk().getRequestIndex() == 0
                && part.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
            deleteTransfers(division);
        }
        InstallSnapshotRequestProto.Builder bytes = part.toBuilder().clearLastRaftConfigurationLogEntryProto();
        bytes.getSnapshotChunkBuilder().setDone(false);
        InstallSnapshotReplyProto reply = server.installSnapshot(bytes.build());
        return reply.getResult() == InstallSnapshotResult.SUCCESS
                        && part.getSnapshotChunk().getDone()
                ? complete(division, part).thenApply(done -> reply)
                : CompletableFuture.completedFuture(reply);
    }

    /** A new transfer ends all earlier ones. Their files would stay, or be installed with those of a transfer with the same id. */
    private static void deleteTransfers(RaftServer.Division division) throws IOException {
        File[] transfers = division.getRaftStorage()
                .getStorageDir()
                .getTmpDir()
                .listFiles((directory, name) -> name.startsWith(TRANSFER_PREFIX));
        if (transfers != null) {
            for (File transfer : transfers) {
                FileUtils.deleteFully(transfer);
            }
        }
    }

    /**
     * All bytes have arrived and their MD5 is right. Two empty parts follow: the first stores the members, the second installs the
     * snapshot. In this order a crash never leaves a snapshot without its members.
     */
    private CompletableFuture<?> complete(RaftServer.Division division, InstallSnapshotRequestProto last)
            throws IOException {
        TermIndex end = TermIndex.valueOf(last.getSnapshotChunk().getTermIndex());
        AppendEntriesRequestProto kept = keptConfigurations(division, last, end);

        InstallSnapshotRequestProto.Builder members = emptyPart(last, 1, false);
        if (last.hasLastRaftConfigurationLogEntryProto()) {
            // At an index after the snapshot, the next entries would remove these members again.
            LogEntryProto named = last.getLastRaftConfigurationLogEntryProto();
            members.setLastRaftConfigurationLogEntryProto(
                    named.toBuilder().setIndex(Math.min(named.getIndex(), end.getIndex())));
        }
        requireAccepted(members);
        RaftMetadata.sync(division);
        requireAccepted(emptyPart(last, 2, true));
        installed = end;
        return kept.getEntriesCount() == 0 ? CompletableFuture.completedFuture(end) : server.appendEntriesAsync(kept);
    }

    /**
     * A log that has the snapshot's last entry keeps what follows, but Ratis forgets the configurations in it. Returns a request that
     * repeats those entries up to the configuration in force; it has none in the usual case.
     */
    private static AppendEntriesRequestProto keptConfigurations(
            RaftServer.Division division, InstallSnapshotRequestProto last, TermIndex end) throws IOException {
        AppendEntriesRequestProto.Builder request =
                Handover.request(last.getServerRequest(), last.getLeaderTerm()).setPreviousLog(end.toProto());
        RaftLog log = division.getRaftLog();
        if (log.contains(end)) {
            long newest = Math.min(division.getRaftConf().getLogEntryIndex(), log.getNextIndex() - 1);
            for (long index = end.getIndex() + 1; index <= newest; index++) {
                request.addEntries(log.get(index));
            }
        }
        return request.build();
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
