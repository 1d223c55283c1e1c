package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.ThreeEngines.await;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.ClientInvocationId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.guard.CacheEviction;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.ftqueue.ordering.space.LogBudget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What Ratis keeps in the heap of a follower, with the settings for 128 MiB. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class LogMemoryTest {
    private static final ClientId LEADER = ClientId.randomId();
    private static final int SMALL_BYTES = 64;
    private static final int LARGE_BYTES = 1_000_000;

    private final SnapshotMachine machine = new SnapshotMachine();
    private final List<WeakReference<LogEntryProto>> sent = new ArrayList<>();
    private TestServer follower;
    private PlayedPeers peers;
    private long lastIndex;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        follower = TestServer.start(
                TestServer.patient(1, false), nodes.get(0), nodes, directory, machine, TestServer.NEVER_MILLIS);
        peers = new PlayedPeers(follower.division(), LogSpace.UNLIMITED);
        peers.append("n2", 1, null, PlayedPeers.configuration(1, 0, "n1 n2 n3")).get();
    }

    @AfterEach
    void stop() throws IOException {
        machine.applying.complete(null);
        follower.close();
        assertThat(peers.violations()).isEmpty();
    }

    @Test
    void smallEntriesLeaveTheCacheAndNoReplyIsKept() throws Exception {
        while (lastIndex < 36_000) {
            append(2_000, SMALL_BYTES);
            commit();
            awaitApplied();
        }

        assertThat(follower.division().getRetryCache().getIfPresent(ClientInvocationId.valueOf(LEADER, lastIndex)))
                .isNull();
        await().untilAsserted(() -> assertThat(liveBytes()).isBetween(1L, 2L << 20));
    }

    /** All segments close under one lock, so Ratis' own thread misses most of its signals. Its policy evicts one for each. */
    @Test
    void aReaderEvictsTheSegmentsThatRatisLeavesInTheCache() throws Exception {
        append(12, LARGE_BYTES);
        commit();
        awaitApplied();

        CacheEviction eviction = new CacheEviction(follower.division());
        eviction.read(12L * LARGE_BYTES);
        eviction.evict();

        assertThat(liveBytes()).isLessThanOrEqualTo(TestServer.BUDGET.cacheBytes());
    }

    @Test
    void entriesWaitForTheApplyThreadButNeverForACommit() throws Exception {
        machine.applying = new CompletableFuture<>();
        append((int) (LogBudget.ofProcess().unappliedBytes() / LARGE_BYTES) + 1, LARGE_BYTES);
        append(1, SMALL_BYTES);

        commit();
        assertThatThrownBy(() -> append(1, SMALL_BYTES)).hasMessageContaining("when it has applied the earlier ones");
        assertThat(follower.division().getRaftLog().getNextIndex()).isEqualTo(lastIndex + 1);

        machine.applying.complete(null);
        awaitApplied();
        append(1, SMALL_BYTES);
    }

    private void append(int count, int bytes) throws Exception {
        ByteString data = ByteString.copyFrom(new byte[bytes]);
        LogEntryProto[] entries = new LogEntryProto[count];
        for (int i = 0; i < count; i++) {
            LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(1).setIndex(lastIndex + 1 + i);
            entry.getStateMachineLogEntryBuilder()
                    .setClientId(LEADER.toByteString())
                    .setCallId(entry.getIndex())
                    .setLogData(data);
            entries[i] = entry.build();
            sent.add(new WeakReference<>(entries[i]));
        }
        assertThat(peers.append("n2", 1, TermIndex.valueOf(1, lastIndex), entries)
                        .get())
                .isEqualTo(AppendResult.SUCCESS);
        lastIndex += count;
    }

    private void commit() throws Exception {
        peers.heartbeat("n2", 1, TermIndex.valueOf(1, lastIndex), lastIndex).get();
    }

    private void awaitApplied() {
        await().until(() -> follower.division().getInfo().getLastAppliedIndex() == lastIndex);
    }

    /** Returns the length of the sent entries that survive a full collection. */
    private long liveBytes() {
        System.gc();
        return sent.stream()
                .map(WeakReference::get)
                .mapToLong(entry -> entry == null ? 0 : entry.getSerializedSize())
                .sum();
    }
}
