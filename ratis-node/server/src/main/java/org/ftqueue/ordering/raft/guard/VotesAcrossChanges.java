package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node vote whatever its own configuration says, as Raft requires (Ongaro's dissertation, 4.1). Ratis 3.3.0 withholds three
 * votes that an election during or after a change of members can need:
 *
 * <ul>
 *   <li>A node that is being removed closes itself when it becomes a candidate. Here it starts no election.
 *   <li>A node that is joining, or restarts while it joins or leaves, answers no candidate. Here the first request ends that.
 *   <li>A node that missed an addition refuses the new member. Here it votes for it.
 * </ul>
 *
 * <p>Sits between {@link RatisGuard} and Ratis. Thread-safe.
 */
final class VotesAcrossChanges implements PeerCalls {
    private final RaftServer server;

    /** Held during a vote for a node outside the configuration; taken before the division's monitor. */
    private final Object outsiderVote = new Object();

    /** The configuration for which elections were last paused or resumed; null before the first request. */
    private volatile @Nullable RaftConfiguration adopted;

    private VotesAcrossChanges(RaftServer server) {
        this.server = server;
    }

    /** Returns the server as the guard must see it. Call it once for each server. */
    static RaftServer around(RaftServer server) {
        return new VotesAcrossChanges(server).before(server);
    }

    /** A heartbeat can start the election timer, and entries can change the configuration. The guard holds the monitor for entries. */
    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        pauseUnlessMember(division);
        try {
            return server.appendEntriesAsync(request);
        } finally {
            pauseUnlessMember(division);
        }
    }

    @Override
    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        try {
            return server.installSnapshot(request);
        } finally {
            pauseUnlessMember(division);
        }
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        synchronized (division) {
            pauseUnlessMember(division);
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                RatisInternals.startAsFollower(division);
            }
        }
        // A node whose addition was discarded must keep waiting. A removed node asks the members, and then exits.
        RequestVoteReplyProto reply =
                server.requestVote(request).toBuilder().clearShouldShutdown().build();
        return mayHaveMissedAddition(division, request, reply) ? voteForOutsider(division, request, reply) : reply;
    }

    /** A candidate whose log is not ahead has no newer configuration. So a node whose removal this node has stored gets no vote. */
    private static boolean mayHaveMissedAddition(
            RaftServer.Division division, RequestVoteRequestProto request, RequestVoteReplyProto reply) {
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        return !reply.getServerReply().getSuccess()
                && !names(division.getRaftConf(), candidate)
                && TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(TermIndex.valueOf(reply.getLastEntry()))
                        > 0;
    }

    /**
     * Has Ratis decide the request as if this node were the candidate. Ratis compares the logs and stores the term with a vote for this
     * node itself, so it refuses all members in that term, also after a restart.
     *
     * <p>The term must be new here, which excludes a second outsider. If this node's own election reaches that term first, the vote
     * makes it a follower, or is refused because it has written a leader's first entry.
     */
    private RequestVoteReplyProto voteForOutsider(
            RaftServer.Division division, RequestVoteRequestProto request, RequestVoteReplyProto refusal)
            throws IOException {
        synchronized (outsiderVote) {
            if (!request.getPreVote()
                    && request.getCandidateTerm() <= division.getInfo().getCurrentTerm()) {
                return refusal;
            }
            RequestVoteRequestProto.Builder own = request.toBuilder();
            own.getServerRequestBuilder().setRequestorId(division.getId().toByteString());
            RequestVoteReplyProto.Builder reply = server.requestVote(own.build()).toBuilder();
            reply.getServerReplyBuilder()
                    .setRequestorId(request.getServerRequest().getRequestorId());
            return reply.build();
        }
    }

    private void pauseUnlessMember(RaftServer.Division division) {
        if (division.getRaftConf().equals(adopted)) {
            return;
        }
        synchronized (division) {
            RaftConfiguration members = division.getRaftConf();
            RatisInternals.pauseElections(division, !names(members, division.getId()));
            adopted = members;
        }
    }

    /** Of a joint configuration, Ratis counts only the new half. */
    private static boolean names(RaftConfiguration members, RaftPeerId node) {
        return members.getCurrentPeers().stream().anyMatch(peer -> peer.getId().equals(node));
    }
}
