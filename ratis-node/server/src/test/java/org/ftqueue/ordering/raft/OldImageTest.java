package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.ThreeEngines.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.server.impl.RaftTraffic;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.ForgottenMark;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One node comes back from an older copy of its directory, while another was down. Only the third has the newest entries. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class OldImageTest {
    private static final int SNAPSHOT_ENTRIES = 100;

    @TempDir
    Path data;

    private ThreeEngines cluster;
    private NodeId keeper;
    private NodeId restored;
    private NodeId absent;
    private long imageTerm;

    private final OlderCopyWarnings warnings = new OlderCopyWarnings();

    @AfterEach
    void stop() throws IOException {
        warnings.close();
        cluster.close();
    }

    static Stream<Arguments> forks() {
        List<Arguments> quick = List.of(Arguments.of(false, true, "purged"), Arguments.of(true, false, "short"));
        List<Arguments> others = List.of(
                Arguments.of(false, false, "short"),
                Arguments.of(false, true, "short"),
                Arguments.of(false, false, "longer"),
                Arguments.of(false, false, "purged"),
                Arguments.of(true, true, "purged"));
        return Tier.sized(quick.stream(), Stream.concat(quick.stream(), others.stream()));
    }

    @ParameterizedTest(name = "through gRPC: {0}, own snapshot: {1}, log of the others: {2}")
    @MethodSource("forks")
    void theNodeWithTheOnlyCopyHaltsAndKeepsIt(boolean grpc, boolean ownSnapshot, String others) throws Exception {
        takeImage(grpc);
        cluster.stop(absent);
        long fork = cluster.lastIndex(keeper);
        while (cluster.lastIndex(keeper) < fork + 20
                || (ownSnapshot && cluster.engine(keeper).status().snapshotIndex() <= fork)) {
            cluster.awaitServing(cluster.all());
        }
        long last = cluster.lastIndex(keeper);
        forgetWithoutKeeper();
        while ((!others.equals("short") && cluster.lastIndex(restored) <= last + 5)
                || (others.equals("purged") && !cluster.allHavePurged(last + 1))) {
            cluster.awaitServing(cluster.all());
        }

        assertKeeperHalts();
        assertKeeperHalts();
        cluster.awaitServing(cluster.all());
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aNodeThatKnowsOfTheLossWaitsForTheKeeper(boolean grpc) throws Exception {
        takeImage(grpc);
        long last = leaveAbsentBehind();
        cluster.stop(keeper);
        restore();
        cluster.start(absent);

        await().until(() -> warnings.name(restored));
        assertThat(cluster.all()).noneMatch(id -> cluster.division(id).getInfo().isLeader());
        cluster.start(keeper);

        cluster.awaitServing(cluster.all());
        cluster.awaitApplied(restored, last);
        assertThat(cluster.halted).isEmpty();
    }

    @Test
    void twoOlderCopiesElectTheKeeperTogether() throws Exception {
        takeImage(false);
        cluster.stop(absent);
        cluster.takeImage(absent);
        cluster.start(absent);
        cluster.awaitServing(cluster.all());
        long last = cluster.lastIndex(keeper);
        await().until(() ->
                CommitsFile.read(cluster.directory(keeper)).values().stream().allMatch(index -> index >= last));
        cluster.stop(keeper);
        cluster.stop(absent);
        restore();
        cluster.restoreImage(absent);

        cluster.start(keeper);
        await().until(() -> warnings.name(restored));
        cluster.start(absent);

        cluster.awaitServing(cluster.all());
        cluster.awaitApplied(restored, last);
        assertThat(cluster.halted).isEmpty();
    }

    /** The restored node has forgotten its vote, so the others use the keeper's last term again, unless their votes are split. */
    @Test
    void aTermWithTwoLeadersIsAFork() throws Exception {
        takeImage(false);
        cluster.stop(absent);
        cluster.stop(keeper);
        cluster.start(keeper);
        for (int i = 0; i < 5; i++) {
            cluster.awaitServing(cluster.all());
        }
        forgetWithoutKeeper();

        assertKeeperHalts();
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aLeaderThatCannotCommitWithoutTheKeeperDoesNotReplaceItsEntries(boolean grpc) throws Exception {
        takeImage(grpc);
        cluster.stop(absent);
        cluster.awaitServing(cluster.all());
        cluster.stop(keeper);
        restore();
        startAbsentWithoutKnowledge();
        NodeId leader;
        try (var traffic = new RaftTraffic()) {
            traffic.drop(request -> request.entries() > 0);
            leader = await().until(
                            () -> cluster.all().stream()
                                    .filter(id -> cluster.division(id).getInfo().isLeader())
                                    .findAny(),
                            Optional::isPresent)
                    .orElseThrow();
            await().until(() -> cluster.division(leader)
                            .getRaftLog()
                            .getLastEntryTermIndex()
                            .getTerm()
                    > imageTerm);
            cluster.stop(cluster.others(leader).get(0));
        }

        assertKeeperHalts();
    }

    /** Nothing is forgotten if the leader has the entries: the node catches up, also while no new entry comes. */
    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aFollowerThatIsRestoredUnderItsLeaderCatchesUp(boolean grpc) throws Exception {
        takeImage(grpc);
        cluster.awaitServing(cluster.all());
        long last = cluster.lastIndex(keeper);

        restore();

        cluster.awaitApplied(restored, last);
        assertThat(cluster.halted).isEmpty();
    }

    private void takeImage(boolean grpc) throws Exception {
        cluster = new ThreeEngines(data, 3, new RaftConfig(300, 600, 1, SNAPSHOT_ENTRIES, 64, 3_600, 64, grpc));
        cluster.awaitServing(cluster.all());
        restored = cluster.others(cluster.leader()).get(0);
        cluster.stop(restored);
        cluster.takeImage(restored);
        cluster.start(restored);
        cluster.awaitServing(cluster.all());
        NodeId leader = cluster.leader();
        keeper = leader.equals(restored) ? cluster.others(restored).get(0) : leader;
        absent = cluster.others(keeper).stream()
                .filter(id -> !id.equals(restored))
                .findAny()
                .orElseThrow();
        imageTerm = cluster.division(leader).getInfo().getCurrentTerm();
    }

    private void restore() throws IOException {
        cluster.stop(restored);
        cluster.restoreImage(restored);
        cluster.start(restored);
    }

    private void forgetWithoutKeeper() throws IOException {
        cluster.stop(keeper);
        restore();
        startAbsentWithoutKnowledge();
        cluster.awaitServing(List.of(restored, absent));
    }

    /** As if the image were newer than its last news of the restored node. */
    private void startAbsentWithoutKnowledge() throws IOException {
        Files.deleteIfExists(cluster.directory(absent).commits());
        cluster.start(absent);
    }

    /** Returns the last entry, which only the keeper has. The absent node is behind, but knows that the image is older. */
    private long leaveAbsentBehind() throws Exception {
        long known = cluster.lastIndex(keeper);
        await().until(() -> CommitsFile.read(cluster.directory(absent)).getOrDefault(restored.value(), 0L) >= known);
        cluster.stop(absent);
        cluster.awaitServing(cluster.all());
        return cluster.lastIndex(keeper);
    }

    private void assertKeeperHalts() throws IOException {
        RaftDirectory directory = cluster.directory(keeper);
        TermIndex before = end(directory);
        cluster.start(keeper);

        await().until(() -> cluster.halted.containsKey(keeper));
        cluster.stop(keeper);

        assertThat(cluster.halted.remove(keeper))
                .contains("the other nodes have forgotten committed entries")
                .contains("'ftq recover " + data.resolve(keeper.value()) + " --apply'");
        assertThat(cluster.halted).isEmpty();
        assertThat(end(directory)).isEqualTo(before);
        assertThat(ForgottenMark.holdsFor(directory, before.getTerm(), before.getIndex()))
                .isTrue();
        assertThat(ForgottenMark.holdsFor(directory, before.getTerm() + 1, 0)).isFalse();
    }

    private static TermIndex end(RaftDirectory directory) throws IOException {
        StoppedLog log = StoppedLog.of(
                directory.root().getParent(),
                UUID.fromString(directory.root().getFileName().toString()));
        return TermIndex.valueOf(log.term(), log.index());
    }
}
