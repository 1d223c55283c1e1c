package org.ftqueue.ordering.raft;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.ordering.raft.grpc.GrpcRpc;
import org.ftqueue.ordering.raft.tcp.TcpRpcType;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.wire.LogEntryCodec;

/** Translates the configuration of a cluster into the vocabulary and the knobs of Ratis. */
final class RatisSettings {
    /** What Ratis allows by default. */
    private static final long RATIS_PENDING_MEBIBYTES = 64;

    private static final long LARGEST_ENTRY_MEBIBYTES = 1 + LogEntryCodec.HARD_LIMIT_BYTES / DiskSpace.MEBIBYTE;

    private RatisSettings() {}

    /** The Raft group that a node takes part in; of nobody for a node that is to be added to it. */
    static RaftGroup group(RaftMember raftMember) {
        return RaftGroup.valueOf(
                RaftGroupId.valueOf(raftMember.group()),
                raftMember.founders().stream().map(RaftPeers::peer).toList());
    }

    static RaftProperties properties(
            RaftConfig config, NodeConfig self, Path directory, DiskSpace disk, LogBudget budget) {
        RaftProperties properties = new RaftProperties();
        storage(properties, directory);
        memory(properties, budget, disk);
        transport(properties, config, self);
        timeouts(properties, config);
        pendingEntries(properties, config.entriesInFlight());
        threads(properties);
        return properties;
    }

    private static void storage(RaftProperties properties, Path directory) {
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        // Otherwise each commit appends, syncs and replicates one more entry that only says that it was committed.
        properties.setBoolean(RaftServerConfigKeys.Log.LOG_METADATA_ENABLED_KEY, false);
        // Snapshots are ours to trigger: Ratis counts entries, and an entry here holds up to a MiB of requests.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        // So is the purge of the log behind them.
        properties.setInt(RaftServerConfigKeys.Log.PURGE_GAP_KEY, 1);
        // With zeros, for small entries.
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64KB"));
    }

    private static void memory(RaftProperties properties, LogBudget budget, DiskSpace disk) {
        long segmentBytes = Math.min(budget.segmentBytes(), disk.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segmentBytes));
        // Entries that are kept in memory for longer than they are needed are copied by each garbage collection.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, budget.cachedSegments());
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(budget.cacheBytes()));
        RaftServerConfigKeys.Log.Appender.setBufferElementLimit(properties, budget.appendEntries());
        // The retry cache has no limit but time. Nothing needs it: no entry is submitted twice with one id.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ZERO);
    }

    private static void transport(RaftProperties properties, RaftConfig config, NodeConfig self) {
        if (!config.throughGrpc()) {
            TcpRpcType.configure(properties, self.bind(), self.raftPort());
            return;
        }
        GrpcRpc.configure(properties);
        GrpcConfigKeys.Server.setHost(properties, self.bind());
        GrpcConfigKeys.Server.setPort(properties, self.raftPort());
        GrpcConfigKeys.Client.setHost(properties, self.bind());
        GrpcConfigKeys.Admin.setHost(properties, self.bind());
    }

    private static void timeouts(RaftProperties properties, RaftConfig raft) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(raft.electionTimeoutMinMillis()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(raft.electionTimeoutMaxMillis()));
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, millis(Math.max(3_000, raft.electionTimeoutMaxMillis())));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        // By default a follower that was down is tried again after seconds, and so returns seconds after it started.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,5, 100ms,1000000");
        // Eight parts of a snapshot are on their way at once, each of them several times in memory. With parts of 16
        // MB, the
        // default, a leader of 1 GiB ran out of it while the node that it sent a snapshot to was dead again.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
        // By default a new node may be silent for a second only, which is less than loading a big snapshot takes.
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(30, TimeUnit.SECONDS));
        // By default it becomes a member 1,000 entries before the commit index, for which its disk may have no space.
        RaftServerConfigKeys.setStagingCatchupGap(properties, 1);
        // A paused node must come back, not close itself while its process lives on.
        properties.setTimeDuration(RaftServerConfigKeys.CLOSE_THRESHOLD_KEY, TimeDuration.valueOf(1, TimeUnit.DAYS));
    }

    /** Ratis counts every entry that is not answered yet in whole MiB, rounded up, and refuses what goes beyond its limit. */
    private static void pendingEntries(RaftProperties properties, int entriesInFlight) {
        SizeInBytes limit = SizeInBytes.valueOf(
                DiskSpace.MEBIBYTE * Math.max(RATIS_PENDING_MEBIBYTES, entriesInFlight * LARGEST_ENTRY_MEBIBYTES));
        RaftServerConfigKeys.Write.setByteLimit(properties, limit);
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, limit);
    }

    private static void threads(RaftProperties properties) {
        // It would pass each append through two more threads to keep them in order, which Handover has done.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.ThreadPool.setClientCached(properties, false);
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 2);
    }

    private static TimeDuration millis(int millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
