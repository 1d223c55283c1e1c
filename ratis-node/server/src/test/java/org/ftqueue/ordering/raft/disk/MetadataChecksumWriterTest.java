package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataChecksumWriterTest {

    @Test
    void theSealFollowsEitherFileAfterLooksThatFoundNothing(@TempDir Path root) throws IOException {
        WrittenDirectory written = new WrittenDirectory(root, 1);
        RaftDirectory directory = written.directory;
        Files.deleteIfExists(directory.configuration());
        try (MetadataChecksumWriter writer = new MetadataChecksumWriter(directory)) {
            assertSealed(writer, directory);

            new TermAndVote(70, "n2").write(directory.metadata());
            assertSealed(writer, directory);

            written.members(7);
            assertSealed(writer, directory);
            assertThat(MetadataChecksum.read(directory).orElseThrow().index()).isEqualTo(7);
        }
    }

    private static void assertSealed(MetadataChecksumWriter writer, RaftDirectory directory) throws IOException {
        for (int look = 0; look < 3; look++) {
            writer.look();
            assertThat(MetadataChecksum.read(directory)).contains(MetadataChecksum.of(directory));
        }
    }
}
