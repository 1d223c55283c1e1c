package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatheringBufferTest {
    @Test
    void partsOfAnyLengthReachTheFileAsOneChunk(@TempDir Path directory) throws IOException {
        ChunkDisk disk = new ChunkDirectory(directory);
        Random random = new Random(1);
        int[][] chunks = {{1}, {256 << 10}, {9, 0, (256 << 10) - 9, 1}, {30, 1 << 20}, {100_000, 200_000, 300_000}};
        long offset = 24;
        try (ChunkDisk.Output out = disk.write(1)) {
            for (int[] lengths : chunks) {
                List<byte[]> parts = IntStream.of(lengths).mapToObj(byte[]::new).toList();
                parts.forEach(random::nextBytes);
                ByteArrayOutputStream whole = new ByteArrayOutputStream();
                parts.forEach(whole::writeBytes);
                ChunkBytes bytes = new ChunkBytes(parts);

                out.write(offset, bytes);

                assertThat(disk.read(1, offset, whole.size()))
                        .isEqualTo(whole.toByteArray())
                        .isEqualTo(bytes.joined());
                assertThat(bytes.name(7)).isEqualTo(ChunkName.of(7, whole.toByteArray()));
                offset += whole.size();
                assertThat(disk.size(1)).isEqualTo(offset);
            }
        }
    }
}
