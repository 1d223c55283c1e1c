package org.ftqueue.node.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.env.BlockWriter;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.statemachine.ReplicaFuzzing;

/** A backup file, or the snapshot in a backup whose blocks have correct checksums. */
public final class BackupFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        Path file = Files.createTempFile("fuzz", ".ftqb");
        try {
            Files.write(file, new String(input, ISO_8859_1).startsWith("FTQS") ? backupOf(input) : input);
            load(file);
        } finally {
            Files.delete(file);
        }
    }

    private static void load(Path file) {
        try {
            BackupFile.load(file);
        } catch (IOException | NewerVersionException refusal) {
            assertThat(refusal.getMessage())
                    .as("the message of %s", refusal.getClass())
                    .isNotBlank();
        }
    }

    private static byte[] backupOf(byte[] snapshot) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(
                new BackupHeader(new UUID(1, 1), new UUID(1, 2), "demo", 1, 1, new byte[Digest.BYTES], snapshot.length)
                        .encode());
        BlockWriter blocks = new BlockWriter(out);
        blocks.write(snapshot);
        blocks.finish();
        return out.toByteArray();
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>(ReplicaFuzzing.snapshots());
        Stream.of("backup", "snapshot", "snapshot-3", "snapshot-3-level-3")
                .map(Golden::bytes)
                .forEach(seeds::add);
        return seeds;
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "node/backup/BackupHeader.java", "int length = beginning.u16(\"length\");", "length > 1000");
    }
}
