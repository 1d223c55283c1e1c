package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.function.CheckedSupplier;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.rpc.Participants;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.raft.rules.RaftRuleCheck;

/** Everything that a transport exchanges with Ratis passes here: through the guards and, in tests, {@link RaftRuleCheck}. Thread-safe. */
public final class RatisBorder {
    private final RaftServer incoming;
    private final ElectionPace pace;
    private final VoteRounds rounds;
    private final ElectionGuard elections;
    private final Optional<RaftRuleCheck> check;
    private final Optional<ForkGuard> forks;
    private final Optional<OlderCopies> copies;
    private final Participants participants;

    /** Create one for each server. */
    public RatisBorder(RaftServer server, PeerServices services, ElectionPace pace, RecipientCheck self) {
        EventLog events = self.events();
        RaftServer ruled = RatisGuard.around(server, services);
        this.pace = pace;
        this.rounds = new VoteRounds(ruled, pace, events);
        RaftServer guarded = rounds.before(ruled);
        this.check = RaftRuleCheck.ifWanted(guarded, events);
        this.incoming = check.map(rules -> rules.before(guarded)).orElse(guarded);
        this.forks = services.forks();
        this.copies = services.copies();
        this.participants = self.participants();
        this.elections = new ElectionGuard(events);
    }

    /** Returns the server to which the transport passes the requests of other nodes. */
    public RaftServer incoming() {
        return incoming;
    }

    /** See {@link ElectionPace#extraMillis}. */
    public int extraElectionMillis() {
        return Math.toIntExact(pace.extraMillis());
    }

    /** Returns the recipient of a request as this node's configuration has it; empty if it is no member. */
    public Optional<RaftPeer> member(RaftRpcRequestProto header) throws IOException {
        return Optional.ofNullable(
                PeerCalls.division(incoming, header).getRaftConf().getPeer(RaftPeerId.valueOf(header.getReplyId())));
    }

    /** Asks for a vote or a pre-vote by calling {@code send}, unless an earlier election could still change the term. Blocks. */
    public RequestVoteReplyProto askForVote(
            RequestVoteRequestProto request, CheckedSupplier<RequestVoteReplyProto, IOException> send)
            throws IOException {
        RaftServer.Division division = PeerCalls.division(incoming, request.getServerRequest());
        ElectionThreads.awaitAtMost(1, division);
        RequestVoteReplyProto reply = rounds.ask(request, () -> {
            RaftMetadata.syncVote(incoming, request);
            return copies.isPresent() ? copies.get().ask(division, request, send) : send.get();
        });
        participants.add(request.getServerRequest().getReplyId());
        check.ifPresent(rules -> rules.voteAnswered(request, reply));
        elections.answered(request, reply);
        return reply;
    }

    /** Call it before an appender is created, and let its exception reach Ratis. */
    public void beforeAppender(RaftServer.Division leader, FollowerInfo follower) {
        elections.beforeAppender(leader);
        pace.elected();
        check.ifPresent(rules -> rules.leads(leader));
        participants.watch(follower);
    }

    /** Returns the entries or the heartbeat as they must be sent: with the leader's terms, until the follower has acknowledged an entry. */
    public AppendEntriesRequestProto beforeSending(AppendEntriesRequestProto request) {
        check.ifPresent(rules -> rules.sends(request));
        boolean matches =
                participants.hasAcknowledged(request.getServerRequest().getReplyId());
        return matches || forks.isEmpty() ? request : forks.get().withTerms(request);
    }
}
