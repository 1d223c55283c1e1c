package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.ftqueue.ordering.space.MajoritySpace;

/**
 * Asks the followers, on the leader, how much free disk space they have. A follower whose disk is full accepts no entries, so pushes must stop while a
 * majority still has space for draining. Producers can fill that space between two reports, so each report allows only so many bytes.
 * Thread-safe.
 */
final class FollowerReports {
    /** A follower that has not applied what the leader had so many refreshes ago is catching up. */
    static final int MOST_MARKS = 20;

    /** A new leader knows too little of the past to tell that. */
    private static final int LEAST_MARKS = 4;

    /** An item goes to the log, and to a chunk or a snapshot. */
    private static final int WRITES_OF_AN_ITEM = 2;

    private static final int TIMEOUT_MILLIS = 2_000;

    private enum Space {
        ENOUGH,
        LOW,
        /** It has yet to store what the others have, so its free space says nothing. */
        BEHIND,
        SILENT
    }

    /** The bytes of pushes that the leader had admitted when it had applied this entry. */
    private record Mark(long appliedIndex, long addedBytes) {}

    /** The figures are those of {@link MajoritySpace}, for one follower. */
    private record Standing(Space space, long mostAddedBytes, long spareBytes, long pushableBytes) {
        boolean hasFigures() {
            return space == Space.ENOUGH || space == Space.LOW;
        }
    }

    private final Peers peers;
    private final Executor threads;
    private final Set<RaftPeerId> beingAsked = ConcurrentHashMap.newKeySet();

    /** Guarded by this, as the next. */
    private final Map<RaftPeerId, Standing> standings = new HashMap<>();

    /** Oldest first; empty while this node does not lead. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    private volatile MajoritySpace majority = MajoritySpace.UNKNOWN;

    /** @param threads runs calls that block, one for each follower at once */
    FollowerReports(Peers peers, Executor threads) {
        this.peers = peers;
        this.threads = threads;
    }

    /**
     * Asks each follower whose last answer is not outstanding, and tells it who is being added. Does not block.
     *
     * @param appliedIndex of this node
     * @param addedBytes   of all pushes that it has admitted
     */
    void refresh(List<RaftPeerId> joining, long appliedIndex, long addedBytes) {
        mark(new Mark(appliedIndex, addedBytes));
        for (RaftPeer follower : peers.others()) {
            if (beingAsked.add(follower.getId())) {
                threads.execute(() -> {
                    note(follower.getId(), ask(follower, joining));
                    beingAsked.remove(follower.getId());
                });
            }
        }
    }

    /** Tells all followers who is being added, and returns those that give no answer. Blocks until all have answered or timed out. */
    List<RaftPeerId> announce(List<RaftPeerId> joining) {
        Map<RaftPeerId, CompletableFuture<Optional<SpaceReport>>> answers = new HashMap<>();
        for (RaftPeer follower : peers.others()) {
            answers.put(follower.getId(), CompletableFuture.supplyAsync(() -> ask(follower, joining), threads));
        }
        answers.values().removeIf(answer -> answer.join().isPresent());
        return List.copyOf(answers.keySet());
    }

    private Optional<SpaceReport> ask(RaftPeer follower, List<RaftPeerId> joining) {
        try {
            return Optional.of(SpaceReport.decode(
                    peers.call(follower, Messages.encode(new Messages.Report(joining)), TIMEOUT_MILLIS)));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private synchronized void mark(Mark now) {
        if (marks.size() == MOST_MARKS) {
            marks.removeFirst();
        }
        marks.addLast(now);
        // The members may have changed.
        judge();
    }

    private synchronized void note(RaftPeerId follower, Optional<SpaceReport> report) {
        if (!marks.isEmpty()) {
            standings.put(follower, report.map(this::standing).orElse(new Standing(Space.SILENT, 0, 0, 0)));
            judge();
        }
    }

    private Standing standing(SpaceReport report) {
        Mark reached = marks.getFirst();
        boolean behind = report.appliedIndex() < reached.appliedIndex() && marks.size() >= LEAST_MARKS;
        for (Mark mark : marks) {
            reached = mark.appliedIndex() <= report.appliedIndex() ? mark : reached;
        }
        return new Standing(
                report.isLow() ? Space.LOW : behind ? Space.BEHIND : Space.ENOUGH,
                reached.addedBytes() + Math.floorDiv(report.pushableBytes(), WRITES_OF_AN_ITEM),
                report.spareBytes(),
                report.pushableBytes());
    }

    private void judge() {
        List<RaftPeerId> followers =
                peers.others().stream().map(RaftPeer::getId).toList();
        List<Standing> known =
                followers.stream().map(standings::get).filter(Objects::nonNull).toList();
        boolean complete = known.size() == followers.size()
                || known.stream().filter(Standing::hasFigures).count() >= (followers.size() + 1) / 2;
        majority = new MajoritySpace(
                shortage(followers),
                ofMajority(followers, Standing::mostAddedBytes),
                ofMajority(followers, Standing::spareBytes),
                ofMajority(followers, Standing::pushableBytes),
                complete);
    }

    /** A node that is silent or behind is no help either: the next entries would fill the disk that the quorum needs. */
    private Optional<String> shortage(List<RaftPeerId> followers) {
        List<String> low = named(followers, Space.LOW);
        List<String> behind = named(followers, Space.BEHIND);
        List<String> silent = named(followers, Space.SILENT);
        int members = followers.size() + 1;
        boolean majorityHasSpace = 2 * (members - low.size() - behind.size() - silent.size()) > members;
        return low.isEmpty() || majorityHasSpace
                ? Optional.empty()
                : Optional.of("no majority of the nodes has free disk space: it is low on " + String.join(", ", low)
                        + (behind.isEmpty() ? "" : ", and " + String.join(", ", behind) + " must catch up first")
                        + (silent.isEmpty() ? "" : ", and there is no answer from " + String.join(", ", silent)));
    }

    /** Returns the least figure of the best followers that make a majority with this node; of all known ones if they are too few. */
    private long ofMajority(List<RaftPeerId> followers, ToLongFunction<Standing> figure) {
        return followers.stream()
                .map(standings::get)
                .filter(Objects::nonNull)
                .filter(Standing::hasFigures)
                .sorted(Comparator.comparingLong(figure).reversed())
                .limit((followers.size() + 1) / 2)
                .mapToLong(figure)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private List<String> named(List<RaftPeerId> followers, Space space) {
        return standings.entrySet().stream()
                .filter(entry ->
                        followers.contains(entry.getKey()) && entry.getValue().space() == space)
                .map(entry -> entry.getKey().toString())
                .sorted()
                .toList();
    }

    /** Forgets all reports. Call it while this node does not lead. */
    synchronized void forget() {
        standings.clear();
        marks.clear();
        majority = MajoritySpace.UNKNOWN;
    }

    /** Returns what the latest reports allow. Does not block. */
    MajoritySpace majority() {
        return majority;
    }
}
