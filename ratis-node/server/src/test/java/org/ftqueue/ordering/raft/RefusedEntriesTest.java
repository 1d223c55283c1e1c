package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.configuration;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real follower n1 whose disk has no space. Its log has one entry from the leader n2. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class RefusedEntriesTest implements LogSpace {
    private static final LogEntryProto FOUNDERS = configuration(1, 0, "n1 n2 n3");
    private static final TermIndex START = TermIndex.valueOf(FOUNDERS);

    private volatile Optional<String> refusal = Optional.empty();
    private volatile long freeBytes = Long.MAX_VALUE;
    private volatile long seenCommit;
    private TestServer follower;
    private PlayedPeers peers;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        follower = TestServer.start(
                TestServer.patient(1, false),
                nodes.get(0),
                nodes,
                directory,
                new SnapshotMachine(),
                TestServer.NEVER_MILLIS);
        peers = new PlayedPeers(follower.division(), this);
        assertThat(peers.append("n2", 1, null, FOUNDERS).get()).isEqualTo(AppendResult.SUCCESS);
        refusal = Optional.of("full");
    }

    @AfterEach
    void stop() throws IOException {
        follower.close();
        assertThat(peers.violations()).isEmpty();
    }

    @Override
    public Optional<String> refuseEntries(List<LogEntryProto> entries, long leaderCommit) {
        seenCommit = leaderCommit;
        return refusal;
    }

    @Override
    public Optional<String> refuseSnapshot(long bytes) {
        return bytes > freeBytes ? Optional.of("too long") : refusal;
    }

    @Test
    void itAcknowledgesNeitherTheRefusedRequestNorTheNextUntilThereIsSpace() throws Exception {
        CompletableFuture<AppendResult> first = peers.append("n2", 1, START, entry(1, 1));
        CompletableFuture<AppendResult> next = peers.append("n2", 1, TermIndex.valueOf(1, 1), entry(1, 2));

        assertThatThrownBy(first::get).hasRootCauseInstanceOf(IOException.class).hasRootCauseMessage("full");
        assertThat(next.get()).isEqualTo(AppendResult.INCONSISTENCY);
        assertThat(follower.division().getRaftLog().getNextIndex()).isOne();

        refusal = Optional.empty();
        assertThat(peers.append("n2", 1, START, entry(1, 1), entry(1, 2)).get()).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void theDecisionSeesCommitsBeyondTheRequest() throws Exception {
        assertThatThrownBy(peers.appendCommitted("n2", START, entry(1, 1), 500)::get)
                .hasRootCauseMessage("full");

        assertThat(seenCommit).isEqualTo(500);
    }

    @Test
    void heartbeatsVotesAndTermsStillWork() throws Exception {
        assertThat(peers.heartbeat("n2", 1, START, 0).get()).isEqualTo(AppendResult.SUCCESS);
        assertThat(peers.append("n2", 1, null, FOUNDERS).get())
                .as("stored before")
                .isEqualTo(AppendResult.SUCCESS);
        assertThat(peers.vote("n3", 2, START)).isTrue();

        assertThatThrownBy(peers.append("n3", 3, START, entry(3, 1))::get).hasRootCauseMessage("full");

        assertThat(follower.division().getInfo().getLeaderId()).hasToString("n3");
        assertThat(peers.append("n2", 1, START, entry(1, 1)).get()).isEqualTo(AppendResult.NOT_LEADER);
    }

    @Test
    void theFirstPartIsRefusedIfTheWholeSnapshotDoesNotFitAndIsNeeded() throws Exception {
        refusal = Optional.empty();
        freeBytes = 10_000;

        assertThatThrownBy(() -> peers.snapshotPart("n2", 1, TermIndex.valueOf(1, 9), 0, FOUNDERS, 10_001))
                .hasMessage("too long");

        assertThat(peers.snapshotPart("n2", 1, START, 0, FOUNDERS, 10_001))
                .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
    }

    @Test
    void aSnapshotThatDoesNotFitLeavesNoFile() throws Exception {
        TermIndex end = TermIndex.valueOf(1, 9);
        refusal = Optional.empty();
        assertThat(peers.snapshotPart("n2", 1, end, 0, FOUNDERS)).isEqualTo(InstallSnapshotResult.SUCCESS);
        refusal = Optional.of("full");

        assertThatThrownBy(() -> peers.snapshotPart("n2", 1, end, 1, FOUNDERS)).hasMessage("full");

        assertThat(follower.division().getRaftStorage().getStorageDir().getTmpDir())
                .isEmptyDirectory();
    }
}
