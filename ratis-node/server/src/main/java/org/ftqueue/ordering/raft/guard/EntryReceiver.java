package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.space.LogBudget;

/**
 * Passes a leader's entries to Ratis so that the members in force remain those of the log, and acknowledges only entries that are on
 * disk while the leader's term lasts. Refuses entries for which disk or heap have no space. Thread-safe.
 */
final class EntryReceiver {
    private final RaftServer server;
    private final Handover handover;
    private final LogSpace space;
    private final UnappliedEntries unapplied =
            new UnappliedEntries(LogBudget.ofProcess().unappliedBytes());

    /** The newest term that is known to survive a power cut. Changed by one request at a time. */
    private volatile long syncedTerm = -1;

    EntryReceiver(RaftServer server, Handover handover, LogSpace space) {
        this.server = server;
        this.handover = handover;
        this.space = space;
    }

    /** Appends the entries after those of earlier requests. A heartbeat passes at once. */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        if (request.getEntriesCount() == 0) {
            return handover.heartbeat(request);
        }
        Timestamp arrived = Timestamp.currentTime();
        return handover.inTurn(
                request,
                request.getLeaderTerm(),
                division -> appendOrRefuse(division, request, arrived)
                        .thenApply(reply -> acknowledge(division, request, reply)));
    }

    private CompletableFuture<AppendEntriesReplyProto> appendOrRefuse(
            RaftServer.Division division, AppendEntriesRequestProto request, Timestamp arrived) throws IOException {
        RaftLog log = division.getRaftLog();
        AppendEntriesRequestProto missing = withoutStoredEntries(log, request);
        Optional<String> refusal = mayBeAppended(division, missing) ? admit(division, missing) : Optional.empty();
        return refusal.isPresent()
                ? refuse(missing, refusal.get(), arrived)
                : appendMissing(log, missing).thenCompose(reply -> unapplied.delay(division, reply));
    }

    /** Returns why the entries do not fit. Otherwise they count as appended. */
    private Optional<String> admit(RaftServer.Division division, AppendEntriesRequestProto missing) {
        Optional<String> refusal = unapplied.isFull(division)
                ? Optional.of(server.getId() + " accepts further entries when it has applied the earlier ones")
                : space.refuseEntries(missing.getEntriesList(), committedByLeader(missing));
        if (refusal.isEmpty()) {
            unapplied.add(missing.getEntriesList());
        }
        return refusal;
    }

    /** Ratis caps the field {@code leaderCommit} at the request's last entry, so that field stands still for a follower far behind. */
    private static long committedByLeader(AppendEntriesRequestProto request) {
        long committed = request.getLeaderCommit();
        for (CommitInfoProto node : request.getCommitInfosList()) {
            committed = Math.max(committed, node.getCommitIndex());
        }
        return committed;
    }

    /** Ratis rejects the entries of a former leader, and those that would leave a gap, as all do that follow a refused request. */
    private static boolean mayBeAppended(RaftServer.Division division, AppendEntriesRequestProto missing) {
        return missing.getEntriesCount() > 0
                && missing.getLeaderTerm() >= division.getInfo().getCurrentTerm()
                && (!missing.hasPreviousLog()
                        || missing.getEntries(0).getIndex()
                                <= division.getRaftLog().getNextIndex());
    }

    /**
     * Passes the request on as a heartbeat, so that this node follows the leader and applies what it has. Fails unless Ratis itself
     * rejects that. The delay is part of the turn, so replies stay in order.
     */
    private CompletableFuture<AppendEntriesReplyProto> refuse(
            AppendEntriesRequestProto missing, String why, Timestamp arrived) throws IOException {
        AppendEntriesRequestProto.Builder heartbeat = missing.toBuilder().clearEntries();
        if (!missing.hasPreviousLog()) {
            // Ratis would commit entry 0 unchecked.
            heartbeat.setLeaderCommit(RaftLog.INVALID_LOG_INDEX);
        }
        return server.appendEntriesAsync(heartbeat.build())
                .thenCompose(reply -> reply.getResult() == AppendResult.SUCCESS
                        ? LogSpace.refusal(why, arrived.elapsedTimeMs())
                        : CompletableFuture.completedFuture(reply));
    }

    /**
     * Ratis drops all configurations from a request's first index on, adds those of the request, and then appends. That goes wrong if
     * the log has these entries already and keeps later ones, and if the append truncates the log, which drops the added ones again.
     */
    private CompletableFuture<AppendEntriesReplyProto> appendMissing(RaftLog log, AppendEntriesRequestProto missing)
            throws IOException {
        boolean truncates =
                missing.getEntriesCount() > 0 && missing.getEntries(0).getIndex() < log.getNextIndex();
        if (!truncates || missing.getEntriesList().stream().noneMatch(LogEntryProto::hasConfigurationEntry)) {
            return server.appendEntriesAsync(missing);
        }
        // The second pass finds every entry in the log and only adds the configurations. Ratis would reject it after a
        // commit.
        AppendEntriesRequestProto uncommitted =
                missing.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
        CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(uncommitted);
        // After a first pass that has failed, the second would be the one that truncates.
        return log.contains(TermIndex.valueOf(missing.getEntries(0)))
                ? reply.thenCombine(server.appendEntriesAsync(uncommitted), (first, second) -> first)
                : reply;
    }

    private static AppendEntriesRequestProto withoutStoredEntries(RaftLog log, AppendEntriesRequestProto request) {
        List<LogEntryProto> entries = request.getEntriesList();
        int stored = 0;
        while (stored < entries.size() && log.contains(TermIndex.valueOf(entries.get(stored)))) {
            stored++;
        }
        if (stored == 0) {
            return request;
        }
        return request.toBuilder()
                .setPreviousLog(TermIndex.valueOf(entries.get(stored - 1)).toProto())
                .clearEntries()
                .addAllEntries(entries.subList(stored, entries.size()))
                .build();
    }

    /** Turns Ratis' reply into the reply to the original request. The leader counts a success towards its majority. */
    private AppendEntriesReplyProto acknowledge(
            RaftServer.Division division, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        AppendEntriesReplyProto.Builder answer = reply.toBuilder().setIsHearbeat(false);
        if (reply.getResult() != AppendResult.SUCCESS) {
            return answer.build();
        }
        TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
        requireOnDisk(division, request.getLeaderTerm(), last);
        long term = division.getInfo().getCurrentTerm();
        if (term != request.getLeaderTerm()) {
            answer.getServerReplyBuilder().setSuccess(false);
            return answer.setResult(AppendResult.NOT_LEADER)
                    .setTerm(term)
                    .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                    .build();
        }
        return answer.setMatchIndex(last.getIndex())
                .setNextIndex(last.getIndex() + 1)
                .build();
    }

    /** A leader that was replaced while its disk was slow has entries in memory only. If they are refused, they come again. */
    private void requireOnDisk(RaftServer.Division division, long term, TermIndex last) {
        RaftLog log = division.getRaftLog();
        try {
            if (!log.contains(last) || last.getIndex() > log.getFlushIndex()) {
                throw new IOException("entry " + last + " is not on the disk of " + server.getId() + " yet");
            }
            if (term > syncedTerm) {
                RaftMetadata.sync(division);
                syncedTerm = term;
            }
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
