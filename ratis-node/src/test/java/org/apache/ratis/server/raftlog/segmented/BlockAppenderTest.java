package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockAppenderTest {
    private static final int BLOCK = BlockAppender.BLOCK_BYTES;
    private static final int LONGEST = 5 * BLOCK;

    private final ByteBuffer memory = ByteBuffer.allocateDirect(LONGEST + 2 * BLOCK);

    @TempDir
    Path directory;

    /** Held against a plain array: after each force the file has all bytes and then zeros, after each close no more than the bytes. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, true", "4, true"})
    void theFileHasWhatWasAppended(long seed, boolean cached) throws IOException {
        Random random = new Random(seed);
        Path file = directory.resolve("log");
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int opening = 0; opening < 8; opening++) {
            try (BlockAppender out =
                    cached ? BlockAppender.cached(file, memory, true) : BlockAppender.open(file, memory, true)) {
                for (int step = 0; step < 20; step++) {
                    byte[] bytes = new byte[length(random, expected.size())];
                    random.nextBytes(bytes);
                    if (random.nextInt(4) == 0) {
                        out.reserve(bytes.length, 1 + random.nextInt(20 * BLOCK));
                    }
                    out.room(bytes.length).put(bytes);
                    expected.write(bytes);
                    if (random.nextBoolean()) {
                        out.force();
                        byte[] found = Files.readAllBytes(file);
                        assertThat(found.length).isGreaterThanOrEqualTo(expected.size());
                        assertThat(Arrays.mismatch(found, Arrays.copyOf(expected.toByteArray(), found.length)))
                                .isNegative();
                    }
                }
            }
            assertThat(Arrays.mismatch(Files.readAllBytes(file), expected.toByteArray()))
                    .isNegative();
        }
        assertThat(memory.position()).isZero();
    }

    /** Short, long, or to the end of a block and a byte beside it. */
    private static int length(Random random, int before) {
        return switch (random.nextInt(3)) {
            case 0 -> 1 + random.nextInt(100);
            case 1 -> 1 + random.nextInt(LONGEST);
            default -> 2 * BLOCK - before % BLOCK + random.nextInt(3) - 1;
        };
    }

    @Test
    void aFileThatIsMadeAnewKeepsNothing() throws IOException {
        Path file = Files.writeString(directory.resolve("log"), "old".repeat(BLOCK));

        try (BlockAppender out = BlockAppender.open(file, memory, false)) {
            out.room(1).put((byte) 'n');
            out.force();
            assertThat(file).hasBinaryContent(Arrays.copyOf(new byte[] {'n'}, BLOCK));
        }
    }
}
