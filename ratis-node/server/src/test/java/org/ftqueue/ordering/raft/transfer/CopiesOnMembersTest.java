package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What members say about a chunk, and whether one installs a snapshot, follows from reading the chunk. */
@Timeout(Waits.TEST_SECONDS)
class CopiesOnMembersTest {
    private static final List<ChunkName> NAMES = PlayedGroup.names(1, 2, 100);
    private static final ChunkName FIRST = NAMES.get(0);
    private static final byte[] BYTES = PlayedGroup.bytes(1, 100);

    private PlayedGroup group;
    private ChunkList list;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        group = new PlayedGroup(directory);
        list = group.snapshot(NAMES);
        group.node("n1").store.require(list);
        group.node("n2").store.require(list);
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void aChunkIsAbsentOnlyIfEveryMemberSaysSo() throws IOException {
        group.node("n3").store.add(FIRST, BYTES);
        group.node("n3").store.force();
        assertThat(search()).isInstanceOf(SearchResult.Found.class);

        group.node("n3").damage(FIRST);
        assertThat(search()).asString().contains("node n3 may have it", "restart that node");

        group.node("n3").store.require(list);
        assertThat(search()).isInstanceOf(SearchResult.Absent.class);

        group.stop("n2");
        assertThat(search()).asString().contains("node n2 may have it", "does not answer");
    }

    @Test
    void aMemberGivesAChunkThatItFailedToReadEarlier() throws IOException {
        SimulatedChunkDisk disk = new SimulatedChunkDisk();
        group.stop("n3");
        group.start("n3", disk).put(NAMES);
        disk.beforeRead((operation, file) -> {
            throw new IOException("Input/output error");
        });
        assertThatThrownBy(group.node("n1").exchange.repair(FIRST)::join).hasMessageContaining("no other node has");

        disk.beforeRead((operation, file) -> {});

        assertThat(group.node("n1").exchange.repair(FIRST).join()).isEqualTo(BYTES);
    }

    @Test
    void aRestartedFollowerFetchesAChunkThatOnlyItsTableOfContentsHas() throws IOException {
        group.node("n1").put(NAMES);
        group.node("n3").put(NAMES);
        group.node("n3").damage(FIRST);
        group.kill("n3");

        group.catchUp("n3");

        assertThat(group.node("n3").store.readHere(FIRST)).isEqualTo(BYTES);
    }

    @Test
    void aFollowerKeepsItsLogWhileAChunkOfThatLogIsDamaged() throws IOException {
        group.node("n1").put(NAMES);
        group.node("n3").store.add(FIRST, BYTES);
        group.node("n3").store.force();
        group.node("n3").damage(FIRST);

        assertThatThrownBy(() -> group.catchUp("n3")).hasMessage("it takes no snapshot before it has chunk " + FIRST);

        group.catchUp("n3");
        assertThat(group.node("n3").store.readHere(FIRST)).isEqualTo(BYTES);
    }

    private SearchResult search() {
        return group.node("n1").exchange.search(FIRST).join();
    }
}
