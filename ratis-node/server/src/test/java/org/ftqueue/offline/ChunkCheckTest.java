package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.offline.StoppedNode.Part;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkCheckTest {
    @TempDir
    Path group;

    @Test
    void aNodeWithoutChunksHasNoSuchPart() throws IOException {
        assertThat(ChunkCheck.of(new RaftDirectory(group), Optional.empty())).isEmpty();
        assertThat(group).isEmptyDirectory();
    }

    @Test
    void damagedAndMissingChunksAreNamedAndDeadOnesAreNot() throws IOException {
        RaftDirectory directory = new RaftDirectory(group);
        List<ChunkName> names = names(1, 5, 100);
        try (ChunkStore store = ChunkStore.at(directory.chunks())) {
            store.open();
            for (ChunkName name : names) {
                add(store, List.of(name));
                store.force();
            }
        }
        flip(directory.chunks().resolve("chunks.1"));
        flip(directory.chunks().resolve("chunks.2"));
        Files.delete(directory.chunks().resolve("chunks.3"));

        List<Part> parts = ChunkCheck.of(directory, Optional.of(snapshot(list(4, names.subList(1, 4)))));

        assertThat(parts).extracting(Part::name).containsExactly("chunks", "damaged", "missing");
        assertThat(parts).extracting(Part::isLostChunk).containsExactly(false, true, true);
        assertThat(parts.get(0).found()).isEqualTo("2 of 4 are intact, 200 bytes");
        assertThat(parts.get(1).found())
                .startsWith("chunk " + names.get(1) + " is damaged, in "
                        + directory.chunks().resolve("chunks.2") + " at byte 24");
        assertThat(parts.get(2).found()).isEqualTo("chunk " + names.get(2) + " is not on this node");
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[50] ^= 1;
        Files.write(file, bytes);
    }

    private SnapshotFile snapshot(ChunkList list) throws IOException {
        Path file = group.resolve("snapshot.1_1");
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotFile.write(
                    state -> {
                        DataOutputStream data = new DataOutputStream(state);
                        data.writeInt(0);
                        data.writeInt(ChunkList.SNAPSHOT_FORMAT);
                        data.writeInt(0);
                        list.writeTo(data);
                    },
                    out);
        }
        return new SnapshotFile(file, 1, 1);
    }
}
