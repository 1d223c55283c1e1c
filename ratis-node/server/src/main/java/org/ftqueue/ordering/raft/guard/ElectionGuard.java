package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.env.FileErrors;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.disk.TermAndVote;

/**
 * Lets a node lead only a term that it has won. Ratis makes a candidate leader without checking that its term is still the one of the
 * election. Thread-safe.
 */
public final class ElectionGuard {
    private final EventLog events;

    /** The other nodes that voted for this one in {@link #term}. Guarded by this, as the next. */
    private final Set<RaftPeerId> voters = new HashSet<>();

    private long term = -1;

    ElectionGuard(EventLog events) {
        this.events = events;
    }

    /** Counts the reply to a request of this node, before Ratis sees it. */
    synchronized void answered(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
        if (request.getPreVote() || !reply.getServerReply().getSuccess() || request.getCandidateTerm() < term) {
            return;
        }
        if (request.getCandidateTerm() > term) {
            term = request.getCandidateTerm();
            voters.clear();
        }
        voters.add(RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
    }

    private synchronized Set<RaftPeerId> votersIn(long wanted) {
        return wanted == term ? Set.copyOf(voters) : Set.of();
    }

    /**
     * Checks a node for which Ratis creates an appender. A new leader gets its appenders on the election thread, under the division's
     * monitor, before it appends or sends anything.
     *
     * @throws IllegalStateException if the node must not lead. It is a follower then, and the exception ends the election thread
     */
    void beforeAppender(RaftServer.Division division) {
        if (!ElectionThreads.runsElection(Thread.currentThread())) {
            return;
        }
        long current = division.getInfo().getCurrentTerm();
        Optional<String> objection = objection(division, votersIn(current));
        if (objection.isPresent()) {
            String line = "node " + division.getId() + " does not lead term " + current + ": " + objection.get();
            events.warning(line + "; another election follows");
            try {
                // It may have voted for another node in the current term.
                becomeFollower(division, current + 1);
            } catch (IOException | CompletionException e) {
                // After the change of role, Ratis fails to stop the leader that it has not finished creating.
                throw new IllegalStateException(line, e);
            }
            throw new IllegalStateException(line);
        }
    }

    /**
     * Returns why a node that is the only member must not lead; empty if it may, or if there are other members. Such a node has no
     * appender, so its state machine calls this when it is told that the node leads. The process must then halt: from that point on,
     * Ratis appends the first entry of the term even if the node steps down.
     */
    public static Optional<String> objectionToOnlyMember(RaftServer.Division division) {
        return division.getRaftConf().getAllPeers().size() == 1 ? objection(division, Set.of()) : Optional.empty();
    }

    private static Optional<String> objection(RaftServer.Division division, Set<RaftPeerId> voters) {
        if (!isElected(division.getId(), division.getRaftConf(), voters)) {
            return Optional.of("no majority has voted for it");
        }
        if (ElectionThreads.count(division) > 1) {
            return Optional.of("another of its elections has not ended");
        }
        TermAndVote own = new TermAndVote(
                division.getInfo().getCurrentTerm(), division.getId().toString());
        try {
            return VoteFile.read(division).equals(Optional.of(own))
                    ? Optional.empty()
                    : Optional.of("its own vote is not stored");
        } catch (IOException e) {
            return Optional.of("its own vote cannot be read: " + FileErrors.line(e));
        }
    }

    private static boolean isElected(RaftPeerId self, RaftConfiguration members, Set<RaftPeerId> voters) {
        Collection<RaftPeer> previous = members.getPreviousPeers();
        Collection<RaftPeer> current = members.getCurrentPeers();
        // While a single node adds a second, Ratis elects it without a vote. That is safe: it is part of every
        // majority.
        if (previous.size() == 1
                && current.size() == 2
                && current.containsAll(previous)
                && isMajority(self, Set.of(), previous)) {
            return true;
        }
        return isMajority(self, voters, current) && (previous.isEmpty() || isMajority(self, voters, previous));
    }

    private static boolean isMajority(RaftPeerId self, Set<RaftPeerId> voters, Collection<RaftPeer> members) {
        long votes = members.stream()
                .map(RaftPeer::getId)
                .filter(id -> id.equals(self) || voters.contains(id))
                .count();
        return votes > members.size() / 2;
    }

    /** Makes the node a follower in that term, with an election timer. Ratis has no method for that, but does it for a vote request. */
    public static void becomeFollower(RaftServer.Division division, long term) throws IOException {
        RequestVoteRequestProto.Builder request =
                RequestVoteRequestProto.newBuilder().setCandidateTerm(term);
        request.getServerRequestBuilder()
                .setRequestorId(division.getId().toByteString())
                .setReplyId(division.getId().toByteString())
                .getRaftGroupIdBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        division.getRaftServer().requestVote(request.build());
    }
}
