package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A survivor was catching up, and has chunks that its state has not reached. */
class RecoveredChunksTest {
    @Test
    void chunksAheadOfTheStateStayOnlyInTheOldDirectory(@TempDir Path data) throws IOException {
        Path old = data.resolve("old");
        Path recovered = data.resolve("new");
        try (ChunkStore store = ChunkStore.at(old)) {
            store.open();
            add(store, names(1, 21, 100));
            store.force();
            add(store, names(22, 30, 100));
        }

        try (RecoveredChunks chunks = new RecoveredChunks(old, recovered)) {
            assertThat(chunks.complete(list(20, names(1, 20, 100)), List.of(), 0))
                    .isEmpty();
        }

        try (ChunkStore before = ChunkStore.readOnly(old);
                ChunkStore after = ChunkStore.readOnly(recovered)) {
            assertThat(after.names()).isEqualTo(names(1, 20, 100));
            assertThat(before.names()).isEqualTo(names(1, 30, 100));
        }
    }
}
