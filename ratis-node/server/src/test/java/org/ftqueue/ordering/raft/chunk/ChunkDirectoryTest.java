package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.bytes;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store on real files. */
class ChunkDirectoryTest {
    private static final Path FIXTURE = Path.of("src/test/resources/chunks/chunk-file-1.hex");

    @TempDir
    Path group;

    private Path directory() {
        return group.resolve("chunks");
    }

    private ChunkStore open() throws IOException {
        ChunkStore store = ChunkStore.at(directory());
        store.open();
        return store;
    }

    @Test
    void nothingIsCreatedBeforeTheFirstChunk() throws IOException {
        try (ChunkStore store = open()) {
            store.require(ChunkList.EMPTY);
            store.force();
            store.keepFor(List.of(ChunkList.EMPTY));
            store.sweep();
            store.look();
        }
        ChunkStore.readOnly(directory()).close();

        assertThat(group).isEmptyDirectory();
    }

    @Test
    void chunksAreReadAfterARestartAndTheirFileGoesWithTheLastOne() throws IOException {
        List<ChunkName> names = names(1, 20, 3_000);
        try (ChunkStore store = open()) {
            add(store, names);
            assertThat(store.read(names.get(19)).join()).isEqualTo(bytes(names.get(19)));
        }
        try (ChunkStore store = open()) {
            for (ChunkName name : names) {
                assertThat(store.readHere(name)).isEqualTo(bytes(name));
            }
            store.keepFor(List.of(list(20, List.of())));
            store.sweep();
        }

        assertThat(directory()).isEmptyDirectory();
    }

    /** The fixture was made by another program, from the manual. */
    @Test
    void format1IsWrittenAndReadAsTheManualSays() throws IOException {
        byte[] fixture = HexFormat.of().parseHex(Files.readString(FIXTURE).replaceAll("#.*|\\s", ""));
        byte[] first = "first".getBytes(StandardCharsets.US_ASCII);
        byte[] second = "the second".getBytes(StandardCharsets.US_ASCII);
        try (ChunkStore store = open()) {
            store.add(ChunkName.of(1, first), first);
            store.add(ChunkName.of(258, second), second);
        }
        Path file = directory().resolve("chunks.1");
        assertThat(file).hasBinaryContent(fixture);

        for (int length : new int[] {fixture.length, fixture.length - 1}) {
            Files.write(file, Arrays.copyOf(fixture, length));
            try (ChunkStore store = ChunkStore.readOnly(directory())) {
                assertThat(store.readHere(ChunkName.of(1, first))).isEqualTo(first);
                assertThat(store.readHere(ChunkName.of(258, second))).isEqualTo(second);
            }
            assertThat(file).as("reading changes nothing").hasSize(length);
        }
    }

    @Test
    void aDirectoryThatIsRemovedUnderARunningStoreIsFilledAgain() throws IOException {
        ChunkName name = names(1, 1, 100).get(0);
        try (ChunkStore store = open()) {
            add(store, List.of(name));
            store.force();
            Files.delete(directory().resolve("chunks.1"));
            Files.delete(directory());
            store.repairFrom(wanted -> CompletableFuture.completedFuture(bytes(wanted)));

            assertThat(store.read(name).join()).isEqualTo(bytes(name));
        }
        assertThat(ChunkStore.readOnly(directory()).readHere(name)).isEqualTo(bytes(name));
    }

    @Test
    void aFileWithAnotherLinkIsNotCopiedOut() throws IOException {
        List<ChunkName> names = names(1, 20, 3_000);
        try (ChunkStore store = open()) {
            add(store, names);
            store.force();
            Path file = directory().resolve("chunks.1");
            Path link = Files.createLink(group.resolve("kept"), file);
            store.keepFor(List.of(list(20, names.subList(0, 1))));
            store.sweep();
            assertThat(file).exists();

            Files.delete(link);
            store.sweep();
            assertThat(file).doesNotExist();
        }
    }
}
