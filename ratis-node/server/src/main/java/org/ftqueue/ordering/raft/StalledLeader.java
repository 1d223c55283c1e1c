package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.observe.EventLog;

/**
 * Replaces a leader whose disk hangs. Ratis commits only what the leader itself has stored, and its heartbeats prevent an election.
 * The leader stays unless the members with much faster disks are a majority, since no other leader could do better.
 *
 * <p>Needs neither the disk nor the division's monitor nor the log's lock. One thread at a time.
 */
final class StalledLeader {
    /** Disks whose waits differ by a smaller factor are equally slow. */
    private static final int FASTER = 3;

    private static final int ANSWER_MILLIS = 1_000;

    private final RaftServer.Division division;
    private final PeerMessages messages;
    private final RatisAdmin ratis;
    private final Successors successors;
    private final Supplier<Membership> membership;
    private final EventLog events;
    private long loggedTerm = -1;

    StalledLeader(
            RaftServer.Division division,
            PeerMessages messages,
            RatisAdmin ratis,
            Successors successors,
            Supplier<Membership> membership,
            EventLog events) {
        this.division = division;
        this.messages = messages;
        this.ratis = ratis;
        this.successors = successors;
        this.membership = membership;
        this.events = events;
    }

    /** Returns whether a disk with this slowest write would serve better than the leader's. */
    static boolean isFaster(long slowestMillis, long leaderWaitMillis) {
        return slowestMillis < leaderWaitMillis / FASTER;
    }

    /**
     * Has another node elected if that helps. Blocks while the others answer.
     *
     * @param waitMillis how long this node has waited for its disk
     * @param threads    runs the questions in parallel
     */
    void handOver(long waitMillis, Executor threads) {
        long term = division.getInfo().getCurrentTerm();
        Map<RaftPeerId, Long> matches = RatisFigures.matchIndices(division);
        Collection<RaftPeer> members = division.getRaftConf().getCurrentPeers();
        Map<RaftPeerId, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
        for (RaftPeer member : members) {
            if (matches.containsKey(member.getId())) {
                answers.put(
                        member.getId(),
                        CompletableFuture.supplyAsync(() -> hasFasterDisk(member, waitMillis), threads)
                                .completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS));
            }
        }
        answers.values().removeIf(faster -> !faster.join());
        if (2 * answers.size() <= members.size()) {
            return;
        }
        RaftPeerId successor = successor(answers.keySet(), matches);
        if (division.getInfo().getCurrentTerm() != term) {
            return;
        }
        if (!startElection(successor, term)) {
            Future<?> unused = ratis.stepDown(ANSWER_MILLIS);
        }
        // Last, since the node's log may be on the same disk.
        if (loggedTerm != term) {
            loggedTerm = term;
            events.warning("node " + RaftPeers.node(division.getId()) + " asks " + RaftPeers.node(successor)
                    + " to lead, since its own disk hangs");
        }
    }

    /** Chooses among the longest logs, since this leader cannot complete a shorter one before the election. */
    private RaftPeerId successor(Set<RaftPeerId> faster, Map<RaftPeerId, Long> matches) {
        RaftPeerId longest = Collections.max(faster, Comparator.comparing(id -> matches.getOrDefault(id, -1L)));
        List<Member> candidates = faster.stream()
                .filter(id -> Objects.equals(matches.get(id), matches.get(longest)))
                .flatMap(id -> membership.get().member(RaftPeers.node(id)).stream())
                .toList();
        return successors
                .choose(candidates, division.getInfo().getLastAppliedIndex(), Duration.ofMillis(ANSWER_MILLIS))
                .join()
                .map(choice ->
                        RaftPeers.id(choice.member().id(), choice.member().incarnation()))
                .orElse(longest);
    }

    private boolean hasFasterDisk(RaftPeer member, long waitMillis) {
        try {
            return isFaster(
                    DiskQuestion.millis(messages.call(member, DiskQuestion.MESSAGE, ANSWER_MILLIS)), waitMillis);
        } catch (IOException silent) {
            return false;
        }
    }

    /**
     * Sends the last step of Ratis' own transfer, which would first need the monitor and a committed configuration. Any entry of this
     * term qualifies the successor: the voters compare the logs, and even a lost election ends this term.
     */
    private boolean startElection(RaftPeerId successor, long term) {
        StartLeaderElectionRequestProto.Builder request = StartLeaderElectionRequestProto.newBuilder()
                .setLeaderLastEntry(TermIndex.valueOf(term, 0).toProto());
        request.getServerRequestBuilder()
                .setRequestorId(division.getId().toByteString())
                .setReplyId(successor.toByteString())
                .getRaftGroupIdBuilder()
                .setId(division.getMemberId().getGroupId().toByteString());
        try {
            return division.getRaftServer()
                    .getServerRpc()
                    .startLeaderElection(request.build())
                    .getServerReply()
                    .getSuccess();
        } catch (IOException | RuntimeException unreachable) {
            return false;
        }
    }
}
