package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.LogPins;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What both transports do while chunks are copied, and how they carry the messages for it. The copying itself is played. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class ChunksBeforeSnapshotTest {
    private static final int SNAPSHOT_BYTES = 3 << 19;

    @TempDir
    Path directory;

    private final List<NodeConfig> nodes = List.of(TestServer.node("n1"), TestServer.node("n2"), TestServer.node("n3"));
    private final List<TestServer> servers = new ArrayList<>();
    private final SnapshotMachine machine = new SnapshotMachine();
    private final SnapshotMachine late = new SnapshotMachine();
    private final LogPins pins = new LogPins();
    private final CompletableFuture<SnapshotInfo> chosen = new CompletableFuture<>();
    private final CompletableFuture<Void> copied = new CompletableFuture<>();
    private final AtomicInteger holds = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile boolean chunkMissing;

    private final class Played implements SnapshotChunks {
        @Override
        public Closeable copyTo(RaftPeer follower, Supplier<SnapshotInfo> newest, BooleanSupplier wanted, Choice choice)
                throws IOException {
            SnapshotInfo snapshot = newest.get();
            choice.keep(snapshot);
            holds.incrementAndGet();
            chosen.complete(snapshot);
            copied.join();
            return holds::decrementAndGet;
        }

        @Override
        public void force() {}

        @Override
        public void requireDurable(SnapshotFile snapshot) throws IOException {
            assertThat(snapshot.path()).hasSize(SNAPSHOT_BYTES);
            if (chunkMissing) {
                refusals.incrementAndGet();
                throw new IOException("a chunk is missing");
            }
        }
    }

    @AfterEach
    void stop() throws IOException {
        copied.complete(null);
        for (TestServer server : servers) {
            server.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whileChunksAreCopiedHeartbeatsGoOnAndSnapshotAndLogAreKept(boolean throughGrpc) throws Exception {
        TestServer leader = leaderWithSnapshot(throughGrpc);
        TestServer follower = start(2, throughGrpc, late, TestServer.NEVER_MILLIS);
        SnapshotInfo snapshot = chosen.get();
        long term = leader.division().getInfo().getCurrentTerm();

        Files.delete(snapshot.getFiles().get(0).getPath());
        for (int heartbeats = 0; heartbeats < 2; heartbeats++) {
            long[] before = {silenceMillis(follower)};
            await().until(() -> before[0] > (before[0] = silenceMillis(follower)));
            assertThat(leader.write("meanwhile").get()).isTrue();
        }
        long last = leader.division().getRaftLog().getLastCommittedIndex();
        assertThat(pins.purgeLimit(last - 1)).isEqualTo(snapshot.getIndex() - 1);
        assertThat(late.getLatestSnapshot()).isNull();
        copied.complete(null);

        await().until(() -> follower.division().getInfo().getLastAppliedIndex() >= last);
        await().until(() -> pins.purgeLimit(last - 1) == last - 1 && holds.get() == 0);
        assertThat(follower.division().getInfo().getCurrentTerm()).isEqualTo(term);
    }

    @Test
    void aFollowerThatIsFarBehindKeepsNoLog() throws Exception {
        leaderWithSnapshot(false);
        start(2, false, late, TestServer.NEVER_MILLIS);
        long snapshotIndex = chosen.get().getIndex();

        assertThat(pins.purgeLimit(100_000)).isEqualTo(snapshotIndex - 1);
        assertThat(pins.purgeLimit(1_000_000)).isEqualTo(1_000_000);
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aFollowerInstallsNoSnapshotWhileItLacksAChunk(boolean throughGrpc) throws Exception {
        chunkMissing = true;
        copied.complete(null);
        long last = leaderWithSnapshot(throughGrpc).division().getRaftLog().getLastCommittedIndex();
        TestServer follower = start(2, throughGrpc, late, TestServer.NEVER_MILLIS);

        await().until(() -> refusals.get() >= 2);
        assertThat(late.getLatestSnapshot()).isNull();

        chunkMissing = false;
        await().until(() -> follower.division().getInfo().getLastAppliedIndex() >= last);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageIsAnsweredRefusedOrTimedOutAlsoAfterARestart(boolean throughGrpc) throws Exception {
        TestServer server = start(1, throughGrpc, late, TestServer.NEVER_MILLIS);
        RaftPeer n2 = server.division().getRaftConf().getPeer(RaftPeerId.valueOf("n2"));
        RaftPeer wrong =
                RaftPeer.newBuilder().setId("n9").setAddress(n2.getAddress()).build();
        ByteString chunk = ByteString.copyFrom(new byte[ChunkName.MAX_BYTES]);
        try (PeerMessages n1 = new PeerMessages(
                RaftPeerId.valueOf("n1"),
                TestServer.GROUP,
                TestServer.parameters(nodes.get(0).id()),
                throughGrpc)) {
            assertThat(n1.call(n2, chunk, 30_000)).isEqualTo(chunk);
            assertThatThrownBy(() -> n1.call(n2, ByteString.copyFromUtf8("refuse"), 30_000))
                    .hasMessageEndingWith("n1 is refused");
            assertThatThrownBy(() -> n1.call(wrong, chunk, 30_000)).hasMessageEndingWith("this is n2");
            assertThatThrownBy(() -> n1.call(n2, ByteString.copyFromUtf8("wait"), 50))
                    .isInstanceOf(InterruptedIOException.class);
            copied.complete(null);
            assertThat(n1.call(n2, chunk, 30_000)).isEqualTo(chunk);

            server.close();
            start(1, throughGrpc, new SnapshotMachine(), TestServer.NEVER_MILLIS);
            assertThat(n1.call(n2, chunk, 30_000)).isEqualTo(chunk);
        }
    }

    private static long silenceMillis(TestServer follower) throws IOException {
        return follower.division()
                .getInfo()
                .getRoleInfoProto()
                .getFollowerInfo()
                .getLeaderInfo()
                .getLastRpcElapsedTimeMs();
    }

    /** Starts n2, and n1 as its leader, whose log begins after a snapshot. */
    private TestServer leaderWithSnapshot(boolean throughGrpc) throws Exception {
        start(1, throughGrpc, new SnapshotMachine(), TestServer.NEVER_MILLIS);
        TestServer leader = start(0, throughGrpc, machine, TestServer.SOON_MILLIS);
        leader.awaitLeading();
        assertThat(leader.write("before").get()).isTrue();
        RaftLog log = leader.division().getRaftLog();
        TermIndex end = log.getLastEntryTermIndex();
        await().until(() -> log.getFlushIndex() == end.getIndex());
        machine.write(end, SNAPSHOT_BYTES);
        log.onSnapshotInstalled(end.getIndex()).get();
        assertThat(leader.write("after").get()).isTrue();
        return leader;
    }

    private TestServer start(int node, boolean throughGrpc, SnapshotMachine own, int firstElectionMillis)
            throws IOException {
        PeerServices.Answering echo = (header, message) -> {
            if (message.toStringUtf8().equals("refuse")) {
                throw new IOException(header.getRequestorId().toStringUtf8() + " is refused");
            } else if (message.toStringUtf8().equals("wait")) {
                copied.join();
            }
            return message;
        };
        servers.add(TestServer.start(
                new RaftConfig(2_000, 4_000, 1, 100_000, 256, 3_600, 64, throughGrpc),
                nodes.get(node),
                nodes,
                directory.resolve("n" + node),
                own,
                firstElectionMillis,
                new PeerServices(echo, new Played(), pins, LogSpace.UNLIMITED)));
        return servers.get(servers.size() - 1);
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(10));
    }
}
