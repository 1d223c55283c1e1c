package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.configuration;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.impl.LogHook;
import org.apache.ratis.server.protocol.TermIndex;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Schedules in which Ratis breaks a rule of Raft. Each runs twice: without the guard the violation must show, and with
 * the guard there must be none. If a run without the guard stops showing it, Ratis has been fixed.
 */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class RaftRulesTest {
    private static final LogEntryProto FOUNDERS = configuration(1, 0, "n1 n2 n3");
    private static final TermIndex START = TermIndex.valueOf(FOUNDERS);

    @TempDir
    Path directory;

    private final SnapshotMachine machine = new SnapshotMachine();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private TestServer follower;
    private PlayedPeers peers;

    /** Starts n1, whose log then has one entry from the leader n2. */
    private void start(boolean guarded) throws Exception {
        open(guarded, machine);
        store("n2", 1, null, FOUNDERS);
    }

    private void open(boolean guarded, SnapshotMachine state) throws IOException {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        follower = TestServer.start(
                TestServer.patient(1, false), nodes.get(0), nodes, directory, state, TestServer.NEVER_MILLIS);
        peers = new PlayedPeers(follower.division(), guarded);
    }

    @AfterEach
    void stop() throws IOException {
        released.complete(null);
        follower.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoteArrivesBetweenTheCheckOfTheTermAndTheAppend(boolean guarded) throws Exception {
        start(guarded);
        CompletableFuture<Void> held = new CompletableFuture<>();
        LogHook.beforeAppend(follower.division(), () -> {
            held.complete(null);
            released.join();
        });
        FutureTask<AppendResult> append =
                new FutureTask<>(() -> peers.append("n2", 1, START, entry(1, 1)).get());
        new Thread(append).start();
        held.get();

        FutureTask<Boolean> vote = new FutureTask<>(() -> peers.vote("n3", 2, START));
        Thread voter = new Thread(vote);
        voter.start();
        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> vote.isDone() || (guarded && voter.getState() == Thread.State.BLOCKED));
        released.complete(null);
        append.get();

        assertThat(vote.get()).isEqualTo(!guarded);
        assertReported(
                guarded,
                "it acknowledged entry (t:1, i:1) in term 1, after it had reached term 2",
                "it acknowledged entry (t:1, i:1) in term 1, and voted in term 2 for a log that ends at (t:1, i:0)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCandidateWasAddedAfterTheEndOfTheLog(boolean guarded) throws Exception {
        start(guarded);

        assertThat(peers.vote("n4", 2, START)).as("a log that is not ahead").isFalse();
        assertThat(peers.vote("n4", 2, TermIndex.valueOf(1, 5))).isEqualTo(guarded);
    }

    @Test
    void aVoteForANodeOutsideTheConfigurationIsTheOnlyOneOfItsTerm() throws Exception {
        start(true);
        TermIndex ahead = TermIndex.valueOf(1, 5);
        assertThat(peers.vote("n3", 2, ahead)).isTrue();
        assertThat(peers.vote("n4", 2, ahead)).isFalse();
        assertThat(peers.vote("n4", 3, ahead)).isTrue();

        follower.close();
        open(true, new SnapshotMachine());

        assertThat(peers.vote("n5", 3, ahead)).isFalse();
        assertThat(peers.vote("n3", 3, ahead)).isFalse();
        assertThat(peers.append("n4", 3, START, entry(3, 1)).get()).isEqualTo(AppendResult.SUCCESS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTermEndsWhileAnEntryIsBeingWritten(boolean guarded) throws Exception {
        start(guarded);
        machine.disk = released;
        CompletableFuture<AppendResult> append = peers.append("n2", 1, START, entry(1, 1));

        assertThat(peers.vote("n3", 2, TermIndex.valueOf(1, 1))).isTrue();
        released.complete(null);

        assertThat(append.get()).isEqualTo(guarded ? AppendResult.NOT_LEADER : AppendResult.SUCCESS);
        assertReported(guarded, "it acknowledged entry (t:1, i:1) in term 1, after it had reached term 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoteArrivesBeforeAReceivedSnapshotIsLoaded(boolean guarded) throws Exception {
        start(guarded);
        store("n2", 1, START, entry(1, 1));
        machine.loading = released;
        peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 9), 0, FOUNDERS);
        peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 9), 1, FOUNDERS);

        assertThat(peers.vote("n3", 2, START)).isEqualTo(!guarded);
        assertReported(
                guarded,
                "it acknowledged entry (t:1, i:9) in term 1, and voted in term 2 for a log that ends at (t:1, i:0)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeposedLeaderSendsASnapshotPartWithEarlierMembers(boolean guarded) throws Exception {
        start(guarded);
        store("n3", 2, START, configuration(2, 1, "n1 n3 n4"));

        assertThat(peers.snapshotPart("n2", 1, START, 0, FOUNDERS)).isEqualTo(InstallSnapshotResult.NOT_LEADER);

        assertThat(peers.members()).isEqualTo(guarded ? "n1 n3 n4" : "n1 n2 n3");
        assertReported(guarded, "the members of entry 0 are in force, but entry 1 has newer ones");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnfinishedSnapshotNamesMembersThatNoLogGets(boolean guarded) throws Exception {
        start(guarded);

        assertThat(peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 5), 0, configuration(1, 9, "n1 n2 n5")))
                .isEqualTo(InstallSnapshotResult.SUCCESS);

        assertThat(peers.members()).isEqualTo(guarded ? "n1 n2 n3" : "n1 n2 n5");
        assertReported(guarded, "the members of entry 9 are in force, but are in neither log nor snapshot");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConfigurationReplacesEntriesOfAnEarlierLeader(boolean guarded) throws Exception {
        start(guarded);
        store("n2", 1, START, entry(1, 1));

        store("n3", 2, START, configuration(2, 1, "n1 n3"));

        assertThat(peers.members()).isEqualTo(guarded ? "n1 n3" : "n1 n2 n3");
        assertReported(guarded, "the members of entry 0 are in force, but entry 1 has newer ones");
    }

    /** Figure 8 of the Raft paper: an acknowledged entry that is not committed may give way to one of an earlier term. */
    @Test
    void aVoteForALogThatALaterLeaderRestoredIsNoViolation() throws Exception {
        start(true);
        store("n2", 3, START, entry(3, 1));
        store("n3", 4, START, entry(2, 1));

        assertThat(peers.vote("n3", 5, TermIndex.valueOf(2, 1))).isTrue();
        assertThat(peers.violations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeartbeatWithoutAPreviousEntryCommitsNothing(boolean guarded) throws Exception {
        start(guarded);

        assertThat(peers.heartbeat("n3", 2, null, 5).get()).isEqualTo(AppendResult.SUCCESS);

        assertThat(follower.division().getRaftLog().getLastCommittedIndex()).isEqualTo(guarded ? -1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeartbeatCommitsNoEntryThatWaitsForATruncation(boolean guarded) throws Exception {
        start(guarded);
        store("n2", 1, START, entry(1, 1));
        machine.truncating = released;
        CompletableFuture<AppendResult> append = peers.append("n3", 2, START, entry(2, 1));

        assertThat(peers.heartbeat("n3", 2, TermIndex.valueOf(2, 1), 1).get()).isEqualTo(AppendResult.SUCCESS);
        assertThat(follower.division().getRaftLog().getLastCommittedIndex()).isEqualTo(guarded ? -1 : 1);

        released.complete(null);
        append.get();
        peers.heartbeat("n3", 2, TermIndex.valueOf(2, 1), 1).get();
        assertThat(follower.division().getRaftLog().getLastCommittedIndex()).isEqualTo(1);
    }

    private void store(String leader, long term, TermIndex previous, LogEntryProto entry) throws Exception {
        assertThat(peers.append(leader, term, previous, entry).get()).isEqualTo(AppendResult.SUCCESS);
    }

    private void assertReported(boolean guarded, String... withoutGuard) {
        assertThat(peers.violations()).isEqualTo(guarded ? List.of() : List.of(withoutGuard));
    }
}
