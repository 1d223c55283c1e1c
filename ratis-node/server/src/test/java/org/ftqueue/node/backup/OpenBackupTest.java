package org.ftqueue.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.BlockReader;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.StartMode;
import org.ftqueue.offline.ClusterSeed;
import org.ftqueue.offline.Restore;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chunks of a backup are checked, and a restore that does not get them all leaves no node. */
class OpenBackupTest {
    private static final Path FIXTURE = Path.of("src/test/resources/backup-with-chunks.ftqb");
    private static final NodeConfig ONE = new NodeConfig(new NodeId("n1"), "127.0.0.1", 1, 2);
    private static final NodeConfig TWO = new NodeConfig(new NodeId("n2"), "127.0.0.1", 3, 4);

    @TempDir
    Path directory;

    private BackupHeader header;
    private byte[] copy;
    private ChunkList chunks;
    private ClusterConfig config;

    @BeforeEach
    void readTheFixture() throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(FIXTURE))) {
            header = BackupHeader.read(in);
            copy = new BlockReader(in, 0, header.bytes()).readAllBytes();
        }
        chunks = BackupFile.load(FIXTURE).state().freeze().chunks();
        config = new ClusterConfig("new", directory, List.of(ONE, TWO), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
    }

    /** Writes a file whose header and blocks are in order, whatever it holds. */
    private Path backupOf(byte[] bytes) throws Exception {
        Path file = directory.resolve("monday.ftqb");
        Iterator<byte[]> pieces = List.of(bytes, new byte[0]).iterator();
        BackupFile.write(
                file,
                new BackupHeader(
                        header.backupId(),
                        header.clusterId(),
                        header.cluster(),
                        header.index(),
                        header.stampNanos(),
                        header.content(),
                        bytes.length),
                pieces::next);
        return file;
    }

    private int snapshotBytes() {
        return (int) (copy.length - chunks.bytes());
    }

    @Test
    void theChunksComeInTheOrderOfTheSnapshotsList() throws IOException {
        List<ChunkName> read = new ArrayList<>();
        try (OpenBackup backup = OpenBackup.of(FIXTURE)) {
            backup.readChunks((name, bytes) -> read.add(ChunkName.of(name.number(), bytes)));
        }
        assertThat(read).hasSizeGreaterThan(2).isEqualTo(chunks.names());
    }

    @Test
    void aPipeIsRead() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process writer = new ProcessBuilder("cp", FIXTURE.toString(), pipe.toString()).start();
        try {
            assertThat(BackupFile.load(pipe).header().bytes()).isEqualTo(copy.length);
        } finally {
            writer.destroy();
        }
    }

    @Test
    void eachDamagedChunkIsNamed() throws Exception {
        int offset = snapshotBytes();
        for (ChunkName name : chunks.names()) {
            byte[] bad = copy.clone();
            bad[offset] ^= 1;
            Path file = backupOf(bad);
            assertThatThrownBy(() -> BackupFile.load(file))
                    .hasMessageStartingWith(file + ": has a damaged copy of chunk " + name + ", before byte ");
            offset += name.length();
        }
    }

    @Test
    void aSnapshotWithoutItsChunksOrWithMoreIsRefused() throws Exception {
        Path file = backupOf(Arrays.copyOf(copy, snapshotBytes()));
        assertThatThrownBy(() -> BackupFile.load(file))
                .hasMessage(file + ": lacks chunk " + chunks.names().get(0) + ", which its snapshot needs");
        backupOf(Arrays.copyOf(copy, copy.length + 1));
        assertThatThrownBy(() -> BackupFile.load(file)).hasMessage(file + ": holds more than one state");
    }

    @Test
    void aRestoreThatFailsAtTheLastChunkLeavesEmptyDirectories() throws Exception {
        copy[copy.length - 1] ^= 1;
        try (OpenBackup backup = OpenBackup.of(backupOf(copy))) {
            ClusterSeed cluster = Restore.of(backup, config);
            assertThatThrownBy(() -> cluster.writeTo(
                            Map.of(ONE.id(), config.dataOf(ONE.id()), TWO.id(), config.dataOf(TWO.id()))))
                    .hasMessageContaining("has a damaged copy of chunk");
        }
        assertThat(config.dataOf(ONE.id())).isEmptyDirectory();
        assertThat(config.dataOf(TWO.id())).isEmptyDirectory();
    }

    /** The directory is looked at as a kill would leave it. */
    @Test
    void untilTheChunksAreDurableThereIsNoSnapshotAndNoNodeStarts() throws IOException {
        Path data = config.dataOf(ONE.id());
        List<Path> asked = new ArrayList<>();
        ClusterSeed.ChunkSource looking = directories -> {
            asked.addAll(directories);
            try (Stream<Path> files = Files.walk(data)) {
                assertThat(files.filter(Files::isRegularFile)).isEmpty();
            }
            for (StartMode mode : StartMode.values()) {
                assertThatThrownBy(() -> FtqNode.start(config, ONE.id(), mode, line -> {}))
                        .isInstanceOf(NodeStartException.class)
                        .hasMessageContaining("holds Raft state but no node.json");
            }
        };
        List<Member> members = List.of(new Member(ONE.id(), 1, ONE.endpoints()));
        Replica state = BackupFile.load(FIXTURE).state();
        state.raiseRestored();
        new ClusterSeed("new", new UUID(1, 2), members, state, looking).writeTo(data, ONE.id());
        assertThat(asked).hasSize(1);
        assertThat(data.resolve("node.json")).exists();
    }
}
