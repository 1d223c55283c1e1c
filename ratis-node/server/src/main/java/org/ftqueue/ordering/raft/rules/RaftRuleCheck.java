package org.ftqueue.ordering.raft.rules;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.rpc.PeerCalls;

/**
 * Checks a node's messages against the rules of Raft while tests run: {@link VoteRule}, {@link TermRule}, {@link MemberRule},
 * {@link CandidateRule} and {@link ConfigurationRule}. It sits between the transport and the guards, changes no message, and shares no
 * logic with the guards. Thread-safe.
 */
public final class RaftRuleCheck implements PeerCalls {
    /** The system property that switches the check on if it is {@code true}. A violation then halts the node with exit code 70. */
    public static final String PROPERTY = "ftq.raft.checkRules";

    private static final int EXIT_BUG = 70;

    private final RaftServer server;
    private final VoteRule votes;
    private final TermRule terms;
    private final MemberRule members;
    private final CandidateRule candidates;
    private final ConfigurationRule configurations;

    /** @param violations gets a description of each violation before the message leaves, on the thread of that message */
    public RaftRuleCheck(RaftServer server, Consumer<String> violations) {
        this.server = server;
        this.votes = new VoteRule(violations);
        this.terms = new TermRule(violations);
        this.members = new MemberRule(violations);
        this.candidates = new CandidateRule(violations);
        this.configurations = new ConfigurationRule(violations);
    }

    /** Returns a check of the server if {@link #PROPERTY} is set. */
    public static Optional<RaftRuleCheck> ifWanted(RaftServer server, EventLog events) {
        if (!Boolean.getBoolean(PROPERTY)) {
            return Optional.empty();
        }
        return Optional.of(new RaftRuleCheck(server, violation -> {
            // A test runner buffers what is logged, and the halt would discard that.
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                    .println(server.getId() + ": " + violation);
            events.halt("it broke a rule of Raft: " + violation, null, EXIT_BUG);
        }));
    }

    /** Records the reply to a vote request of this node. */
    public void voteAnswered(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
        if (reply.getServerReply().getSuccess() && !request.getPreVote()) {
            candidates.received(
                    reply.getTerm(), reply.getServerReply().getReplyId().toStringUtf8());
        }
    }

    /** Checks a node that gets an appender. The first one of a term comes before the members change in that term. */
    public void leads(RaftServer.Division division) {
        // Without the monitor Ratis only replaces an appender, and the term may be over.
        if (Thread.holdsLock(division)) {
            long term = division.getInfo().getCurrentTerm();
            RaftConfiguration now = division.getRaftConf();
            configurations.leads(term, now.getLogEntryIndex(), ids(now.getCurrentPeers()));
            candidates.leads(
                    term, division.getId().toString(), ids(now.getCurrentPeers()), ids(now.getPreviousPeers()));
        }
    }

    /** Checks entries or a heartbeat of this node. */
    public void sends(AppendEntriesRequestProto request) {
        configurations.sends(request.getEntriesList());
        candidates.sends(request.getLeaderTerm(), request.getEntriesList());
    }

    private static Set<String> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet());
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
            candidates.granted(
                    request.getCandidateTerm(),
                    request.getServerRequest().getRequestorId().toStringUtf8());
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
