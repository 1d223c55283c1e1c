package org.ftqueue.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.env.BlockReader;
import org.ftqueue.env.BlockWriter;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final UUID BACKUP = UUID.fromString("0f1e2d3c-4b5a-4978-8796-a5b4c3d2e1f0");
    private static final UUID CLUSTER = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    private static final byte[] STATE = Golden.bytes("snapshot");

    @TempDir
    Path directory;

    private Path file;
    private BackupHeader header;

    @BeforeEach
    void aState() throws IOException {
        file = directory.resolve("monday.ftqb");
        Replica replica = new Replica(task -> {});
        replica.restore(new ByteArrayInputStream(STATE));
        ReplicatedStateMachine.Frozen frozen = replica.freeze();
        header = new BackupHeader(
                BACKUP, CLUSTER, "demo", frozen.index(), frozen.stampNanos(), frozen.contentDigest(), STATE.length);
    }

    /** Gives these pieces, and then the end. */
    private static BackupFile.Source pieces(byte[]... pieces) {
        Iterator<byte[]> left =
                Stream.concat(Arrays.stream(pieces), Stream.of(new byte[0])).iterator();
        return left::next;
    }

    @Test
    void isItsGoldenBytesAndComesBack() throws Exception {
        BackupFile.write(file, header, pieces(Arrays.copyOf(STATE, 100), Arrays.copyOfRange(STATE, 100, STATE.length)));

        assertThat(Files.readAllBytes(file)).isEqualTo(Golden.bytes("backup"));
        BackupFile.Loaded loaded = BackupFile.load(file);
        assertThat(loaded.header()).usingRecursiveComparison().isEqualTo(header);
        assertThat(loaded.state().figures().items()).isEqualTo(1);
        assertThat(directory).isDirectoryContaining(each -> each.equals(file));
    }

    @Test
    void whateverByteIsChangedItIsRefusedWithItsPlace() throws Exception {
        byte[] good = Golden.bytes("backup");
        int stateFrom = header.encode().length;
        Random random = new Random(Tier.seedOr(7));
        for (int at = 0; at < good.length; at++) {
            byte[] bad = good.clone();
            bad[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bad);
            assertThatThrownBy(() -> BackupFile.load(file))
                    .as("byte %s, seed 7", at)
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith(file + ": ")
                    .hasMessageMatching(
                            at >= stateFrom
                                    ? ".*: is damaged between bytes " + stateFrom + " and " + good.length
                                    : ".*: (is not a backup of FTQueue|was written by another version.*|is damaged in its header.*"
                                            + "|ends in its header.*)");
        }
    }

    @Test
    void whereverItIsCutItIsRefused() throws Exception {
        byte[] good = Golden.bytes("backup");
        for (int length = 0; length < good.length; length++) {
            Files.write(file, Arrays.copyOf(good, length));
            String place = length < 10 ? "is not a backup of FTQueue" : "at byte " + length;
            assertThatThrownBy(() -> BackupFile.load(file))
                    .isInstanceOf(IOException.class)
                    .hasMessageEndingWith(place);
        }
        Files.write(file, Arrays.copyOf(good, good.length + 1));
        assertThatThrownBy(() -> BackupFile.load(file))
                .hasMessage(file + ": has extra bytes after its end, at byte " + good.length);
    }

    @Test
    void damageInALongOneHasThePlaceOfItsBlock() throws Exception {
        int blocks = 5;
        byte[] bytes = new byte[blocks * BlockWriter.BLOCK_BYTES - 1];
        new Random(1).nextBytes(bytes);
        BackupHeader longOne = new BackupHeader(BACKUP, CLUSTER, "demo", 1, 1, header.content(), bytes.length);
        BackupFile.write(file, longOne, pieces(bytes));
        byte[] bad = Files.readAllBytes(file);
        int block = 4 + BlockWriter.BLOCK_BYTES;
        int begin = longOne.encode().length;
        bad[begin + 3 * block + 77] ^= 1;
        try (BlockReader reader = new BlockReader(
                new DataInputStream(new ByteArrayInputStream(bad, begin, bad.length)), begin, bytes.length)) {
            assertThat(reader.readNBytes(3 * BlockWriter.BLOCK_BYTES))
                    .isEqualTo(Arrays.copyOf(bytes, 3 * BlockWriter.BLOCK_BYTES));
            assertThatThrownBy(reader::read)
                    .hasMessage("is damaged between bytes " + (begin + 3 * block) + " and " + (begin + 4 * block));
        }
    }

    @Test
    void aNewerOneIsRefusedByItsVersion() throws Exception {
        byte[] newer = Golden.bytes("backup");
        newer[7] = 2;
        Files.write(file, newer);
        assertThatThrownBy(() -> BackupFile.load(file))
                .hasMessage(file + ": was written by another version (backup format 2, this one reads 1)");
    }

    /** The header is right, but another state follows. */
    @Test
    void aStateThatIsNotTheOneOfTheHeaderIsRefused() throws Exception {
        byte[] other = header.content().clone();
        other[0] ^= 1;
        BackupFile.write(file, new BackupHeader(BACKUP, CLUSTER, "demo", 303, 1, other, STATE.length), pieces(STATE));
        assertThatThrownBy(() -> BackupFile.load(file))
                .hasMessage(file + ": holds a state that does not match its header");
    }

    @Test
    void whatWasNotWrittenToItsEndLeavesNothing() throws Exception {
        List<BackupFile.Source> failing = List.of(
                pieces(Arrays.copyOf(STATE, 50)),
                () -> {
                    throw new IOException("the node went away");
                },
                () -> {
                    throw new InterruptedException();
                });
        for (BackupFile.Source source : failing) {
            assertThatThrownBy(() -> BackupFile.write(file, header, source)).isNotInstanceOf(RuntimeException.class);
            assertThat(directory).isEmptyDirectory();
        }
        Files.writeString(file, "an older one");
        assertThatThrownBy(() -> BackupFile.write(file, header, failing.get(1))).hasMessage("the node went away");
        assertThat(file).hasContent("an older one");
    }

    @Test
    void theContentDigestIsTheOneOfTheProtocolPage() {
        assertThat(HexFormat.of().formatHex(header.content()))
                .isEqualTo(HexFormat.of().formatHex(Arrays.copyOfRange(Golden.bytes("reply-copy"), 25, 57)));
    }
}
