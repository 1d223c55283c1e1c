package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.observe.EventLog;

/**
 * Checks a node's replies against the rules of Raft while tests run: {@link VoteRule}, {@link TermRule} and {@link MemberRule}. It
 * sits between the transport and {@link RatisGuard}, changes no message, and shares no logic with the guard. Thread-safe.
 */
public final class RaftRuleCheck implements PeerCalls {
    /** The system property that switches the check on if it is {@code true}. A violation then halts the JVM with exit code 70. */
    public static final String PROPERTY = "ftq.raft.checkRules";

    private static final int EXIT_BUG = 70;

    private final RaftServer server;
    private final VoteRule votes;
    private final TermRule terms;
    private final MemberRule members;

    private RaftRuleCheck(RaftServer server, Consumer<String> violations) {
        this.server = server;
        this.votes = new VoteRule(violations);
        this.terms = new TermRule(violations);
        this.members = new MemberRule(violations);
    }

    /** Returns the server behind a check if {@link #PROPERTY} is set, and otherwise the server itself. */
    static RaftServer ifWanted(RaftServer server, EventLog events) {
        if (!Boolean.getBoolean(PROPERTY)) {
            return server;
        }
        return around(server, violation -> {
            events.halting("it broke a rule of Raft: " + violation, null);
            Runtime.getRuntime().halt(EXIT_BUG);
        });
    }

    /**
     * Returns the server behind a check.
     *
     * @param violations gets a description of each violation before the reply leaves, on the thread of that reply
     */
    static RaftServer around(RaftServer server, Consumer<String> violations) {
        return new RaftRuleCheck(server, violations).before(server);
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        CompletableFuture<AppendEntriesReplyProto> answer =
                request.getEntriesCount() == 0 ? server.appendEntriesAsync(request) : appendEntries(division, request);
        return answer.thenApply(reply -> {
            terms.announced(reply.getTerm(), division.getRaftLog()::getFlushIndex);
            return reply;
        });
    }

    private CompletableFuture<AppendEntriesReplyProto> appendEntries(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        long term = request.getLeaderTerm();
        TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
        members.begin(division);
        votes.offered(term, last);
        TermRule.Append append = terms.arrived(term, last);
        return server.appendEntriesAsync(request).whenComplete((reply, failure) -> {
            boolean acknowledged = failure == null && reply.getResult() == AppendResult.SUCCESS;
            terms.answered(append, acknowledged);
            if (acknowledged) {
                votes.acknowledged(term, last);
                members.acknowledged(request.getEntriesList());
            }
            members.check(division);
        });
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply = server.requestVote(request);
        terms.announced(
                reply.getTerm(),
                PeerCalls.division(server, request.getServerRequest()).getRaftLog()::getFlushIndex);
        if (reply.getServerReply().getSuccess() && !request.getPreVote()) {
            votes.granted(request.getCandidateTerm(), TermIndex.valueOf(request.getCandidateLastEntry()));
        }
        return reply;
    }

    @Override
    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        members.begin(division);
        InstallSnapshotReplyProto reply =
                request.getSnapshotChunk().getDone() ? installLast(division, request) : server.installSnapshot(request);
        members.check(division);
        return reply;
    }

    private InstallSnapshotReplyProto installLast(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        TermIndex end = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        votes.offered(request.getLeaderTerm(), end);
        terms.logMayShrink(request.getLeaderTerm());
        members.lastPartArrived();
        // After an exception it is not known how far the installation got.
        boolean mayBeInstalled = true;
        try {
            InstallSnapshotReplyProto reply = server.installSnapshot(request);
            mayBeInstalled = reply.getResult() == InstallSnapshotResult.SUCCESS;
            if (mayBeInstalled) {
                votes.acknowledged(request.getLeaderTerm(), end);
            }
            return reply;
        } finally {
            members.lastPartAnswered(division, mayBeInstalled);
        }
    }
}
