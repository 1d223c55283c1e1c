package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitsFileTest {
    private static final Map<String, Long> COMMITS = new TreeMap<>(Map.of("n2", 300L, "n3.2", 7L));

    /** As 0.11.0 writes it. */
    private static final byte[] STORED =
            HexFormat.of().parseHex("010200026e32000000000000012c00046e332e320000000000000007e94fbc9f");

    private RaftDirectory directory;

    @BeforeEach
    void create(@TempDir Path root) {
        directory = new RaftDirectory(root);
    }

    @Test
    void theStoredFormatIsWrittenAndRead() throws IOException {
        CommitsFile.write(directory, COMMITS);

        assertThat(directory.commits()).hasBinaryContent(STORED);
        assertThat(CommitsFile.read(directory)).isEqualTo(COMMITS);
    }

    @Test
    void aShorterListReplacesALongerOne() throws IOException {
        Files.write(directory.commits(), STORED);

        CommitsFile.write(directory, Map.of("n2", 301L));

        assertThat(CommitsFile.read(directory)).isEqualTo(Map.of("n2", 301L));
    }

    @Test
    void anUnreadableFileCountsAsEmpty() throws IOException {
        Files.createDirectory(directory.commits());

        assertThat(CommitsFile.read(directory)).isEmpty();
    }

    @Test
    void aDamagedOrCutFileCountsAsEmpty() throws IOException {
        for (int at = 0; at < STORED.length; at++) {
            byte[] damaged = STORED.clone();
            damaged[at] ^= 0x10;
            for (byte[] bytes : new byte[][] {damaged, Arrays.copyOf(STORED, at)}) {
                Files.write(directory.commits(), bytes);
                assertThat(CommitsFile.read(directory)).as("at byte %d", at).isEmpty();
            }
        }
    }
}
