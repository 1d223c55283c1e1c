package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.ordering.raft.disk.TermAndVote;
import org.ftqueue.ordering.raft.rpc.PeerCalls;

/** Sits between both transports and Ratis, and keeps the rules of Raft that Ratis 3.3.0 breaks. Thread-safe. */
public final class RatisGuard implements PeerCalls {
    private final RaftServer server;
    private final StallGate gate;
    private final Optional<ForkGuard> forks;
    private final Optional<OlderCopies> copies;
    private final EntryReceiver entries;
    private final SnapshotReceiver snapshots;

    private RatisGuard(RaftServer server, PeerServices services) {
        Handover handover = new Handover(server);
        this.server = server;
        this.gate = services.gate();
        this.forks = services.forks();
        this.copies = services.copies();
        this.entries = new EntryReceiver(server, handover, services.space());
        this.snapshots = new SnapshotReceiver(server, handover, services.chunks(), services.space());
    }

    /** Returns the server as its transport must see it. Call it once for each server. */
    public static RaftServer around(RaftServer server, PeerServices services) {
        return new RatisGuard(VotesAcrossChanges.around(server), services).before(server);
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        if (forks.isPresent()) {
            forks.get().admit(PeerCalls.division(server, request.getServerRequest()), request);
        }
        gate.noteLeader(request);
        gate.admit(server, request.getServerRequest());
        return entries.append(request);
    }

    @Override
    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        if (forks.isPresent()) {
            forks.get().admit(PeerCalls.division(server, request.getServerRequest()), request);
        }
        gate.admit(server, request.getServerRequest());
        InstallSnapshotReplyProto reply = snapshots.install(request);
        if (reply.getResult() == InstallSnapshotResult.SUCCESS
                && request.getSnapshotChunk().getDone()) {
            forks.ifPresent(guard -> guard.installed(request));
        }
        return reply;
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        gate.admit(server, request.getServerRequest());
        if (copies.isPresent()) {
            copies.get().admit(PeerCalls.division(server, request.getServerRequest()), request);
        }
        RequestVoteReplyProto reply = server.requestVote(request);
        if (!reply.getServerReply().getSuccess()) {
            return reply;
        }
        // Ratis purges the log for a received snapshot at once, and counts the snapshot only when the apply thread
        // loads it.
        if (snapshots.isAheadOf(TermIndex.valueOf(request.getCandidateLastEntry()))) {
            RequestVoteReplyProto.Builder denied = reply.toBuilder();
            denied.getServerReplyBuilder().setSuccess(false);
            return denied.build();
        }
        if (!request.getPreVote()) {
            RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
            String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
            ElectionThreads.awaitAtMost(0, division);
            VoteFile.settle(division, new TermAndVote(request.getCandidateTerm(), candidate));
        }
        RaftMetadata.syncVote(server, request);
        return reply;
    }
}
