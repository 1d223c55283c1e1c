package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.configuration;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.BrokenFollower;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot on its way from a leader to a follower: the members that come with it, and what a broken transfer leaves. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class SnapshotTransferTest {
    private static final LogEntryProto FOUNDERS = configuration(1, 0, "n1 n2 n3");
    private static final int THREE_PARTS_BYTES = 3 << 20;

    @TempDir
    Path directory;

    private final List<TestServer> servers = new ArrayList<>();
    private final SnapshotMachine machine = new SnapshotMachine();
    private final NodeConfig n1 = TestServer.node("n1");
    private final NodeConfig n2 = TestServer.node("n2");
    private List<NodeConfig> nodes = List.of(n1, n2, TestServer.node("n3"));

    @AfterEach
    void stop() throws IOException {
        for (TestServer server : servers) {
            server.close();
        }
    }

    /** A leader's configuration is often newer than its snapshot: each term begins with one. */
    @Test
    void theMembersOfASnapshotStayWhenTheNextEntriesCome() throws Exception {
        PlayedPeers peers = follower();
        TermIndex end = TermIndex.valueOf(1, 5);

        install(peers, "n2", 2, end, configuration(2, 9, "n1 n2 n4"));
        assertThat(peers.append("n2", 2, end, entry(1, 6)).get()).isEqualTo(AppendResult.SUCCESS);

        assertThat(peers.members()).isEqualTo("n1 n2 n4");
        assertThat(peers.violations()).isEmpty();
    }

    @Test
    void theNextTransferRemovesWhatABrokenOneLeft() throws Exception {
        PlayedPeers peers = follower();
        peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 9), 0, FOUNDERS);

        install(peers, "n3", 2, TermIndex.valueOf(1, 5), FOUNDERS);

        RaftStorageDirectory storage =
                servers.get(0).division().getRaftStorage().getStorageDir();
        assertThat(storage.getStateMachineDir().list()).containsExactlyInAnyOrder("snapshot.1_5", "snapshot.1_5.md5");
        assertThat(storage.getTmpDir()).isEmptyDirectory();
    }

    @Test
    void aPartOfADeposedLeaderDoesNotEndTheRunningTransfer() throws Exception {
        PlayedPeers peers = follower();
        TermIndex end = TermIndex.valueOf(1, 5);
        peers.snapshotPart("n3", 2, end, 0, FOUNDERS);

        peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 9), 0, FOUNDERS);

        assertThat(peers.snapshotPart("n3", 2, end, 1, FOUNDERS)).isEqualTo(InstallSnapshotResult.SUCCESS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateFollowerGetsTheSnapshotAndGoesOnWithTheLog(boolean throughGrpc) throws Exception {
        TestServer leader = leader(throughGrpc);
        Path sent = replaceLogBySnapshot(leader);
        SnapshotMachine late = new SnapshotMachine();

        TestServer follower = start(nodes.get(2), throughGrpc, late, TestServer.NEVER_MILLIS);

        long last = leader.division().getRaftLog().getLastCommittedIndex();
        await().until(() -> follower.division().getInfo().getLastAppliedIndex() >= last);
        assertThat(late.getLatestSnapshot().getFile().getPath()).hasSameBinaryContentAs(sent);
        assertThat(follower.division().getRaftConf())
                .isEqualTo(leader.division().getRaftConf());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLeaderSendsNoPartToASilentFollowerAndClosesTheFileOfABrokenTransfer() throws Exception {
        try (BrokenFollower n3 = new BrokenFollower()) {
            nodes = List.of(n1, n2, new NodeConfig(new NodeId("n3"), "127.0.0.1", n3.port(), 1));
            Path snapshot = replaceLogBySnapshot(leader(false));

            int before = n3.requests();
            await().until(() -> n3.requests() > before + 5);
            assertThat(n3.snapshotParts()).isZero();

            n3.answerHeartbeats();
            await().until(() -> n3.snapshotParts() > 5);
            assertThat(descriptorsOf(snapshot)).isLessThanOrEqualTo(1);
        }
    }

    private static int descriptorsOf(Path file) throws IOException {
        int count = 0;
        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            count += descriptor.getCanonicalFile().equals(file.toFile().getCanonicalFile()) ? 1 : 0;
        }
        return count;
    }

    private PlayedPeers follower() throws IOException {
        return new PlayedPeers(
                start(n1, false, machine, TestServer.NEVER_MILLIS).division(), true);
    }

    private static void install(PlayedPeers peers, String leader, long term, TermIndex end, LogEntryProto members)
            throws IOException {
        for (int part = 0; part < 2; part++) {
            assertThat(peers.snapshotPart(leader, term, end, part, members)).isEqualTo(InstallSnapshotResult.SUCCESS);
        }
    }

    /** Starts n2, and n1 as its leader. */
    private TestServer leader(boolean throughGrpc) throws IOException {
        start(n2, throughGrpc, new SnapshotMachine(), TestServer.NEVER_MILLIS);
        TestServer leader = start(n1, throughGrpc, machine, TestServer.SOON_MILLIS);
        leader.awaitLeading();
        return leader;
    }

    private Path replaceLogBySnapshot(TestServer leader) throws Exception {
        assertThat(leader.write("before").get()).isTrue();
        RaftLog log = leader.division().getRaftLog();
        TermIndex end = log.getLastEntryTermIndex();
        await().until(() -> log.getFlushIndex() == end.getIndex());
        Path file = machine.write(end, THREE_PARTS_BYTES);
        log.onSnapshotInstalled(end.getIndex()).get();
        assertThat(leader.write("after").get()).isTrue();
        return file;
    }

    private TestServer start(NodeConfig self, boolean throughGrpc, SnapshotMachine own, int firstElectionMillis)
            throws IOException {
        RaftConfig config = new RaftConfig(2_000, 4_000, 1, 100_000, 256, 3_600, 64, throughGrpc);
        servers.add(TestServer.start(
                config, self, nodes, directory.resolve(self.id().value()), own, firstElectionMillis));
        return servers.get(servers.size() - 1);
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(10));
    }
}
