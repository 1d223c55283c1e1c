package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.thirdparty.com.codahale.metrics.Snapshot;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.RaftFigures;
import org.ftqueue.observe.RaftFigures.LogSync;

/** Reads from Ratis what it knows of the log, of the followers and of the disk. */
final class RatisFigures {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private RatisFigures() {}

    /** Any thread. */
    static RaftFigures of(RaftServer server, RaftGroupId group) {
        try {
            RaftServer.Division division = server.getDivision(group);
            return division.getInfo().isAlive() ? of(division) : RaftFigures.NONE;
        } catch (IOException | IllegalStateException e) {
            // A division that is closed, or closes while we look, may be gone or refuse to speak of its log.
            return RaftFigures.NONE;
        }
    }

    private static RaftFigures of(RaftServer.Division division) {
        return new RaftFigures(knownCommittedIndex(division), lag(division), logSync(division));
    }

    /** Returns the highest index that some node is known to have committed. */
    static long knownCommittedIndex(RaftServer.Division division) {
        return division.getCommitInfos().stream()
                .mapToLong(RaftProtos.CommitInfoProto::getCommitIndex)
                .reduce(division.getRaftLog().getLastCommittedIndex(), Math::max);
    }

    private static Map<NodeId, Long> lag(RaftServer.Division division) {
        Map<NodeId, Long> lag = new TreeMap<>();
        matchIndices(division)
                .forEach((follower, match) -> lag.put(
                        RaftPeers.node(follower),
                        Math.max(0, division.getRaftLog().getNextIndex() - 1 - match)));
        return lag;
    }

    /** Returns the last index that each follower has acknowledged; none unless this node leads. Never blocks. */
    static Map<RaftPeerId, Long> matchIndices(RaftServer.Division division) {
        List<RaftProtos.ServerRpcProto> followers =
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long[] matches = division.getInfo().getFollowerMatchIndices();
        // Both go through the same senders in the same order; of unequal length, the group changed in between.
        if (matches == null || matches.length != followers.size()) {
            return Map.of();
        }
        Map<RaftPeerId, Long> indices = new HashMap<>();
        for (int i = 0; i < matches.length; i++) {
            indices.put(RaftPeerId.valueOf(followers.get(i).getId().getId()), matches[i]);
        }
        return indices;
    }

    /** The registry is there already, under the name of this node's log. */
    private static LogSync logSync(RaftServer.Division division) {
        return RaftLogMetricsBase.createRegistry(division.getMemberId()) instanceof RatisMetricRegistries.Registry log
                ? logSync(log.logSyncs())
                : LogSync.NONE;
    }

    private static LogSync logSync(Timer timer) {
        Snapshot recent = timer.getSnapshot();
        return new LogSync(
                timer.getCount(),
                recent.getMedian() / NANOS_PER_SECOND,
                recent.get99thPercentile() / NANOS_PER_SECOND,
                recent.getMax() / NANOS_PER_SECOND);
    }
}
