package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.rpc.PeerCalls;

/**
 * Lets an election finish that waits for slow disks. The followers' timers expire several times meanwhile, and each would start a rival
 * election. So a node neither asks for nor grants a pre-vote while it stores a vote, or waits for votes within the extra time of
 * {@link ElectionPace}. Real votes are never affected. Thread-safe.
 */
final class VoteRounds implements PeerCalls {
    private static final long LOOK_MILLIS = 20;

    /** Lets Ratis' own timeout come first, after which it starts the next round without a pause. */
    private static final long MARGIN_MILLIS = 100;

    private final RaftServer server;
    private final ElectionPace pace;
    private final EventLog events;
    private final AtomicInteger votesBeingStored = new AtomicInteger();

    /** This node's newest election. Guarded by this, as are its fields. */
    private Round newest = new Round(-1);

    private static final class Round {
        final long term;
        final Timestamp began = Timestamp.currentTime();
        int calls;
        int answers;
        boolean ended;

        Round(long term) {
            this.term = term;
        }
    }

    VoteRounds(RaftServer server, ElectionPace pace, EventLog events) {
        this.server = server;
        this.pace = pace;
        this.events = events;
    }

    /** Makes a call for a vote or a pre-vote, on another thread, which is interrupted when the answer no longer matters. Blocks. */
    RequestVoteReplyProto ask(RequestVoteRequestProto request, Callable<RequestVoteReplyProto> call)
            throws IOException {
        RaftServer.Division division = PeerCalls.division(server, request.getServerRequest());
        if (request.getPreVote()) {
            if (votesBeingStored.get() > 0) {
                throw new IOException(server.getId() + " is storing its vote for another node");
            }
            RequestVoteReplyProto reply = await(division, request, call);
            if (reply.getServerReply().getSuccess()) {
                pace.gotPreVote(request.getCandidateTerm(), Clock.system().monotonicNanos());
            }
            return reply;
        }
        Round round = join(request.getCandidateTerm());
        boolean answered = false;
        try {
            RequestVoteReplyProto reply = await(division, request, call);
            answered = true;
            return reply;
        } catch (InterruptedIOException timedOut) {
            end(round, division);
            throw timedOut;
        } finally {
            leave(round, answered);
        }
    }

    /**
     * Ratis notices the end of its candidacy only when a call returns, and until then the node can neither vote nor follow.
     *
     * @throws InterruptedIOException if the round's time is over, or Ratis has ended the round
     */
    private RequestVoteReplyProto await(
            RaftServer.Division division, RequestVoteRequestProto request, Callable<RequestVoteReplyProto> call)
            throws IOException {
        Timestamp began = Timestamp.currentTime();
        long usualMillis = division.properties().maxRpcTimeoutMs() + MARGIN_MILLIS;
        FutureTask<RequestVoteReplyProto> reply = new FutureTask<>(call);
        DaemonThreads.start("raft-vote", reply);
        try {
            while (true) {
                try {
                    return reply.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException notYet) {
                    if (holdsUpFinishedElection(division, request)) {
                        throw new IOException("the election is over", notYet);
                    }
                    if (began.elapsedTimeMs() > usualMillis + (request.getPreVote() ? 0 : pace.extraMillis())) {
                        throw new InterruptedIOException("no answer within " + began.elapsedTimeMs() + " ms");
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw IOUtils.toInterruptedIOException("the round is over", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw IOUtils.toIOException(e);
        } finally {
            reply.cancel(true);
        }
    }

    private static boolean holdsUpFinishedElection(RaftServer.Division division, RequestVoteRequestProto request) {
        DivisionInfo info = division.getInfo();
        return (!info.isCandidate() || info.getCurrentTerm() != request.getCandidateTerm())
                && ElectionThreads.count(division) > 0;
    }

    private synchronized Round join(long term) {
        if (term > newest.term) {
            newest = new Round(term);
        }
        Round round = term == newest.term ? newest : new Round(term);
        round.calls++;
        return round;
    }

    private synchronized void leave(Round round, boolean answered) {
        round.calls--;
        round.answers += answered ? 1 : 0;
    }

    /** A round with enough answers was won, lost or split. More time would not have changed that. */
    private void end(Round round, RaftServer.Division division) {
        int members = division.getRaftConf().getCurrentPeers().size();
        synchronized (this) {
            boolean first = !round.ended;
            round.ended = true;
            if (!first
                    || 2 * (round.answers + 1) > members
                    || !division.getInfo().isCandidate()) {
                return;
            }
        }
        pace.unanswered();
        events.notice("node " + server.getId() + " got too few answers in the election of term " + round.term
                + ", so it waits " + pace.extraMillis() + " ms longer in the next; disks or links may be slow");
    }

    private synchronized boolean awaitsVotes() {
        return newest.calls > 0 && newest.began.elapsedTimeMs() < pace.extraMillis();
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            votesBeingStored.incrementAndGet();
            try {
                return server.requestVote(request);
            } finally {
                votesBeingStored.decrementAndGet();
            }
        }
        RequestVoteReplyProto.Builder reply = server.requestVote(request).toBuilder();
        if (votesBeingStored.get() > 0 || awaitsVotes()) {
            reply.getServerReplyBuilder().setSuccess(false);
        }
        return reply.build();
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        pace.elected();
        return server.appendEntriesAsync(request);
    }

    @Override
    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        return server.installSnapshot(request);
    }
}
