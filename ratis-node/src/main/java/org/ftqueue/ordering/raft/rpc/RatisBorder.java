package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.function.CheckedSupplier;
import org.ftqueue.observe.EventLog;

/** Everything that a transport exchanges with Ratis passes here: through the guards and, in tests, {@link RaftRuleCheck}. Thread-safe. */
final class RatisBorder {
    private final RaftServer incoming;
    private final ElectionGuard elections;
    private final Optional<RaftRuleCheck> check;
    private final Optional<ForkGuard> forks;

    /** The followers of the last term that this node led, by their ids. */
    private final Map<ByteString, FollowerInfo> followers = new ConcurrentHashMap<>();

    /** Create one for each server. */
    RatisBorder(RaftServer server, PeerServices services, EventLog events) {
        RaftServer guarded = RatisGuard.around(server, services);
        this.check = RaftRuleCheck.ifWanted(guarded, events);
        this.incoming = check.map(rules -> rules.before(guarded)).orElse(guarded);
        this.forks = services.forks();
        this.elections = new ElectionGuard(events);
    }

    /** Returns the server to which the transport passes the requests of other nodes. */
    RaftServer incoming() {
        return incoming;
    }

    /** Asks for a vote or a pre-vote by calling {@code send}, unless an earlier election could still change the term. Blocks. */
    RequestVoteReplyProto askForVote(
            RequestVoteRequestProto request, CheckedSupplier<RequestVoteReplyProto, IOException> send)
            throws IOException {
        ElectionThreads.awaitAtMost(1, PeerCalls.division(incoming, request.getServerRequest()));
        RaftMetadata.syncVote(incoming, request);
        RequestVoteReplyProto reply = send.get();
        check.ifPresent(rules -> rules.voteAnswered(request, reply));
        elections.answered(request, reply);
        return reply;
    }

    /** Call it before an appender is created, and let its exception reach Ratis. */
    void beforeAppender(RaftServer.Division leader, FollowerInfo follower) {
        elections.beforeAppender(leader);
        check.ifPresent(rules -> rules.leads(leader));
        followers.put(follower.getId().toByteString(), follower);
    }

    /** Returns the entries or the heartbeat as they must be sent: with the leader's terms, until the follower has acknowledged an entry. */
    AppendEntriesRequestProto beforeSending(AppendEntriesRequestProto request) {
        check.ifPresent(rules -> rules.sends(request));
        FollowerInfo follower = followers.get(request.getServerRequest().getReplyId());
        boolean matches = follower != null && follower.getMatchIndex() >= 0;
        return matches || forks.isEmpty() ? request : forks.get().withTerms(request);
    }
}
