package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.ThreeEngines.await;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.disk.MetadataChecksumWriter;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.ordering.raft.disk.TermAndVote;
import org.ftqueue.ordering.raft.guard.RaftMetadata;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Running nodes whose small files cannot be written for a while. A directory in place of a temporary file makes the write fail. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class FailedWritesTest {
    private static final String VOTE = "current/raft-meta";
    private static final String MEMBERS = "current/raft-meta.conf";

    @TempDir
    Path data;

    private final List<Path> obstacles = new ArrayList<>();

    @ParameterizedTest
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void candidatesThatCouldNotStoreTheirVotesElectALeaderLater(boolean throughGrpc) throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data, throughGrpc)) {
            failAnElection(cluster);

            allowWrites();

            cluster.awaitServing(cluster.all());
            assertThat(cluster.halted).isEmpty();
        }
    }

    @Test
    void aMajorityWithEmptyVotesStartsInTermsInWhichItHasNotVoted() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            failAnElection(cluster);
            List<NodeId> survivors = cluster.all();
            long reached = cluster.engine(survivors.get(0)).status().term();
            for (NodeId id : survivors) {
                cluster.stop(id);
                Files.write(cluster.directory(id).root().resolve(VOTE), new byte[0]);
            }
            allowWrites();

            for (NodeId id : survivors) {
                cluster.start(id);
                assertThat(cluster.engine(id).status().term()).isGreaterThan(reached);
            }

            cluster.awaitServing(survivors);
        }
    }

    @Test
    void membersAreStoredLater() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(data)) {
            cluster.awaitServing(cluster.all());
            NodeId leader = cluster.leader();
            NodeId follower = cluster.others(leader).get(0);
            RaftDirectory directory = cluster.directory(follower);
            failWrites(directory.root(), MEMBERS);
            Files.write(directory.root().resolve(MEMBERS), new byte[0]);
            cluster.stop(leader);
            cluster.awaitServing(cluster.all());
            assertThat(directory.members()).isEmpty();

            allowWrites();

            await().untilAsserted(() -> assertThat(directory.members().map(LogEntryProto::getIndex))
                    .contains(cluster.engine(follower).membership().index()));
        }
    }

    @Test
    void aFollowerAppendsNothingInATermThatItHasNotStored() throws Exception {
        try (TestServer follower = follower()) {
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            failWrites(root(follower), VOTE);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(peers.append("n2", 5, null, PlayedPeers.entry(5, 0))::get)
                        .hasMessageContaining("raft-meta.tmp");
            }

            allowWrites();

            assertThat(peers.append("n2", 5, null, PlayedPeers.entry(5, 0)).get())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(root(follower).resolve(VOTE)).content().contains("term=5");
        }
    }

    /** Such a node is a candidate without an election, and nothing but a leader or a vote makes it a follower. */
    @Test
    void aNodeOutsideItsMembersStoresItsTermLater() throws Exception {
        try (TestServer leaving = server(RaftConfig.DEFAULT, TestServer.SOON_MILLIS)) {
            PlayedPeers peers = new PlayedPeers(leaving.division(), true);
            Callable<Boolean> timedOut = leaving.division().getInfo()::isCandidate;
            await().ignoreExceptions()
                    .until(() -> peers.append("n2", 5, null, PlayedPeers.configuration(5, 0, "n2 n3"))
                                    .get()
                            == AppendResult.SUCCESS);
            Callable<AppendResult> nextTerm =
                    () -> peers.append("n3", 6, TermIndex.valueOf(5, 0), PlayedPeers.entry(6, 1))
                            .get();
            failWrites(root(leaving), VOTE);
            assertThatThrownBy(nextTerm::call).hasMessageContaining("raft-meta.tmp");
            await().until(timedOut);
            allowWrites();

            RaftMetadata.storeTerm(leaving.division());

            assertThat(nextTerm.call()).isEqualTo(AppendResult.SUCCESS);
        }
    }

    /** The seal can be written at any moment, and takes other bytes for the same term as damage. */
    @Test
    void aTermThatIsStoredLateAgreesWithTheSeal() throws Exception {
        RaftDirectory directory;
        try (TestServer follower = follower()) {
            directory = new RaftDirectory(root(follower));
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            failWrites(root(follower), VOTE);
            assertThatThrownBy(peers.heartbeat("n2", 5, null, -1)::get).hasMessageContaining("raft-meta.tmp");
            allowWrites();
            beforeRatisUsesItsFiles(follower, () -> {
                if (!Files.exists(directory.root().resolve("seal"))
                        && Files.readString(directory.root().resolve(VOTE)).contains("term=5")) {
                    new MetadataChecksumWriter(directory).close();
                }
            });

            assertThat(peers.append("n2", 5, null, PlayedPeers.entry(5, 0)).get())
                    .isEqualTo(AppendResult.SUCCESS);
        }

        assertThat(StorageVerifier.examine(directory, true).vote()).contains(new TermAndVote(5, ""));
    }

    @Test
    void aSnapshotIsNotInstalledWithoutItsMembers() throws Exception {
        try (TestServer follower = follower()) {
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            TermIndex end = TermIndex.valueOf(1, 9);
            LogEntryProto members = PlayedPeers.configuration(1, 7, "n1 n2 n4");
            failWrites(root(follower), MEMBERS);
            peers.snapshotPart("n2", 1, end, 0, members);
            assertThatThrownBy(() -> peers.snapshotPart("n2", 1, end, 1, members))
                    .hasMessageContaining("cannot store the members");

            allowWrites();

            peers.snapshotPart("n2", 1, end, 0, members);
            assertThat(peers.snapshotPart("n2", 1, end, 1, members)).isEqualTo(InstallSnapshotResult.SUCCESS);
        }
    }

    @Test
    void noVoteIsGivenInATermThatAStartCouldRepeat() throws Exception {
        try (TestServer follower = follower()) {
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            TermIndex last = TermIndex.valueOf(1, 0);
            assertThatThrownBy(() -> peers.vote("n2", 1_000_000, last)).hasMessageContaining("is not recorded in");

            new MetadataChecksumWriter(new RaftDirectory(root(follower))).close();

            assertThat(peers.vote("n2", 1_000_001, last)).isTrue();
        }
    }

    /** Stops the leader, and returns when both others have been candidates in a term that they could not store. */
    private void failAnElection(ThreeEngines cluster) throws IOException {
        cluster.awaitServing(cluster.all());
        NodeId leader = cluster.leader();
        long term = cluster.engine(leader).status().term();
        for (NodeId id : cluster.others(leader)) {
            failWrites(cluster.directory(id).root(), VOTE);
        }
        cluster.stop(leader);
        // Without the repair each of the two raises the term only once.
        await().until(() -> cluster.all().stream()
                .allMatch(id -> cluster.engine(id).status().term() > term + 2));
    }

    private static void beforeRatisUsesItsFiles(TestServer server, Executable action) throws Exception {
        RaftLog log = server.division().getRaftLog();
        RaftStorage storage = server.division().getRaftStorage();
        Field field = log.getClass().getDeclaredField("storage");
        field.setAccessible(true);
        field.set(
                log,
                Proxy.newProxyInstance(
                        RaftStorage.class.getClassLoader(),
                        new Class<?>[] {RaftStorage.class},
                        (proxy, method, arguments) -> {
                            action.execute();
                            return method.invoke(storage, arguments);
                        }));
    }

    private TestServer follower() throws IOException {
        return server(TestServer.patient(1, false), TestServer.NEVER_MILLIS);
    }

    private TestServer server(RaftConfig config, int electionMillis) throws IOException {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        return TestServer.start(config, nodes.get(0), nodes, data, new SnapshotMachine(), electionMillis);
    }

    private static Path root(TestServer server) throws IOException {
        return server.division().getRaftStorage().getStorageDir().getRoot().toPath();
    }

    private void failWrites(Path root, String file) {
        for (String suffix : List.of(".tmp", ".new.tmp")) {
            Path obstacle = root.resolve(file + suffix);
            await().until(obstacle.resolve("content").toFile()::mkdirs);
            obstacles.add(obstacle);
        }
    }

    private void allowWrites() throws IOException {
        for (Path obstacle : obstacles) {
            Files.move(obstacle, data.resolve("obstacle" + obstacles.indexOf(obstacle)));
        }
    }
}
