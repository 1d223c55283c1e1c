package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.configuration;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.disk.CrashLeftover;
import org.ftqueue.ordering.raft.disk.MetadataChecksumWriter;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot of the leader meets a follower's log, its apply thread, or a kill. Log and members must be right afterwards. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class SnapshotInstallationTest {
    private static final LogEntryProto FOUNDERS = configuration(1, 0, "n1 n2 n3");

    @TempDir
    Path root;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private Path directory;
    private SnapshotMachine machine;
    private TestServer follower;
    private PlayedPeers peers;

    @BeforeEach
    void start() throws IOException {
        start(root.resolve("running"));
    }

    @AfterEach
    void stop() throws IOException {
        released.complete(null);
        follower.close();
        assertThat(peers.violations()).isEmpty();
    }

    @Test
    void aSnapshotWaitsUntilEarlierConfigurationsAreApplied() throws Exception {
        store("n2", 1, null, FOUNDERS, entry(1, 1), configuration(1, 2, "n1 n2 n3"));
        machine.applying = released;
        peers.heartbeat("n2", 1, at(1, 2), 2).get();
        LogEntryProto members = configuration(1, 40, "n1 n4 n5");

        assertThatThrownBy(() -> peers.snapshotPart("n2", 1, at(1, 50), 0, members))
                .hasMessageContaining("takes no snapshot until");
        released.complete(null);
        awaitApplied(2);
        install("n2", 1, at(1, 50), members);

        restart(directory);
        assertThat(peers.members()).isEqualTo("n1 n4 n5");
    }

    @Test
    void aLogThatHasTheEndOfTheSnapshotIsCommittedInstead() throws Exception {
        store("n2", 1, null, FOUNDERS, entry(1, 1), configuration(1, 2, "n1 n2"), entry(1, 3));

        assertThat(peers.snapshotPart("n2", 1, at(1, 1), 0, FOUNDERS))
                .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);

        awaitApplied(1);
        store("n2", 1, at(1, 3), entry(1, 4));
        assertThat(peers.members()).isEqualTo("n1 n2");
    }

    @Test
    void aLongerLogThatConflictsWithTheSnapshotIsDropped() throws Exception {
        store("n2", 1, null, FOUNDERS, entry(1, 1), entry(1, 2), configuration(1, 3, "n1 n2"));

        install("n3", 2, at(2, 2), configuration(2, 1, "n1 n2 n3"));

        assertThat(follower.division().getRaftLog().getLastEntryTermIndex()).isNull();
        store("n3", 2, at(2, 2), entry(2, 3));
        restart(directory);
        assertThat(follower.division().getRaftLog().getStartIndex()).isEqualTo(3);
        assertThat(peers.members()).isEqualTo("n1 n2 n3");
    }

    @Test
    void aKillBetweenMembersAndSnapshotDoesNotBringBackTheFounders() throws Exception {
        store("n2", 1, null, FOUNDERS);
        install("n2", 1, at(1, 10), configuration(1, 8, "n1 n4 n5"));
        store("n4", 2, at(1, 10), entry(1, 11));
        Path killed = root.resolve("killed");
        machine.beforeInstall = () -> copyTo(killed);
        install("n4", 2, at(2, 50), configuration(2, 30, "n1 n4 n5"));

        restart(killed);
        store("n5", 3, at(1, 11), entry(1, 12));

        assertThat(peers.members()).isEqualTo("n1 n4 n5");
    }

    @Test
    void aKillBetweenSnapshotAndPurgeLeavesALogThatGoesOn() throws Exception {
        store("n2", 1, null, FOUNDERS, entry(1, 1));
        Path killed = root.resolve("killed");
        machine.beforeInstall = () -> copyTo(killed);
        install("n2", 1, at(1, 50), FOUNDERS);
        Files.write(group(killed).root().resolve("sm/snapshot.1_50"), new byte[0]);

        restart(killed);
        store("n2", 1, at(1, 50), entry(1, 51));

        assertThat(follower.division().getRaftLog().getStartIndex()).isEqualTo(51);
    }

    @Test
    void aSnapshotThatComesAgainWithLaterMembersAgreesWithTheSeal() throws Exception {
        store("n2", 1, null, FOUNDERS);
        machine.beforeInstall = () -> {
            throw new IllegalStateException("the first installation fails");
        };
        assertThatThrownBy(() -> install("n2", 1, at(1, 50), configuration(1, 60, "n1 n2 n4")))
                .hasMessageContaining("the first installation fails");
        new MetadataChecksumWriter(group(directory)).close();
        machine.beforeInstall = () -> {};

        install("n2", 1, at(1, 50), configuration(1, 70, "n1 n2 n5"));

        restart(directory);
        assertThat(peers.members()).isEqualTo("n1 n2 n4");
    }

    private void start(Path from) throws IOException {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        directory = from;
        machine = new SnapshotMachine();
        follower = TestServer.start(
                TestServer.patient(1, false), nodes.get(0), nodes, directory, machine, TestServer.NEVER_MILLIS);
        peers = new PlayedPeers(follower.division(), true);
    }

    /** Starts as a node does, with the verifier first. That reads the snapshot, so the played bytes give way to a real one. */
    private void restart(Path from) throws IOException {
        stop();
        SnapshotFile played = group(from).newestSnapshot().orElseThrow();
        RaftDirectory real = group(root.resolve("real"));
        real.create(configuration(played.term(), played.index(), "n1"), out -> out.write(1));
        for (String name :
                List.of(played.path().getFileName().toString(), played.path().getFileName() + ".md5")) {
            Files.copy(
                    real.root().resolve("sm").resolve(name),
                    played.path().resolveSibling(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        for (CrashLeftover leftover : StorageVerifier.examine(group(from), true).remains()) {
            leftover.clearing().run();
        }
        start(from);
    }

    /** Copies what a kill would leave now. */
    private void copyTo(Path target) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> !path.toString().endsWith(".lock")).toList()) {
                Files.copy(file, target.resolve(directory.relativize(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void store(String leader, long term, TermIndex previous, LogEntryProto... entries) throws Exception {
        assertThat(peers.append(leader, term, previous, entries).get()).isEqualTo(AppendResult.SUCCESS);
    }

    private void install(String leader, long term, TermIndex end, LogEntryProto members) throws IOException {
        for (int part = 0; part < 2; part++) {
            assertThat(peers.snapshotPart(leader, term, end, part, members)).isEqualTo(InstallSnapshotResult.SUCCESS);
        }
        awaitApplied(end.getIndex());
    }

    private void awaitApplied(long index) {
        Awaitility.await().until(() -> follower.division().getInfo().getLastAppliedIndex() == index);
    }

    private static RaftDirectory group(Path raft) {
        return RaftDirectory.of(raft, TestServer.GROUP.getUuid());
    }

    private static TermIndex at(long term, long index) {
        return TermIndex.valueOf(term, index);
    }
}
