package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {

    @Test
    void aStateThatIsShorterThanThisVersionsIsNotCalledNull(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("snapshot.2_21");
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotFile.write(state -> state.write(new byte[] {1, 2, 3}), out);
        }
        assertThatThrownBy(() -> SnapshotFile.load(file, state -> new DataInputStream(state).readLong()))
                .isInstanceOf(IOException.class)
                .hasMessage(file + ": it is shorter than this version expects; check which version wrote it");
    }
}
