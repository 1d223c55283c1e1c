package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.bytes;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.file;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.names;
import static org.ftqueue.ordering.raft.transfer.PlayedGroup.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.space.ChunkRoom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What catching up takes of the disk of the follower n3, and what it gives back. */
@Timeout(Waits.TEST_SECONDS)
class CopySpaceTest {
    /** Each is fetched alone. */
    private static final int LENGTH = 250 << 10;

    private static final List<ChunkName> OLD = names(1, 8, LENGTH);
    private static final List<ChunkName> NEW = names(9, 16, LENGTH);
    private static final String NO_SPACE =
            "node n3 has too little free disk space for the chunks that it lacks, and has stopped"
                    + " copying them; free space on its disk, or replace the node";

    private PlayedGroup group;
    private PlayedGroup.Node n3;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        group = new PlayedGroup(directory);
        group.node("n1").put(OLD);
        group.node("n1").put(NEW);
        n3 = group.node("n3");
    }

    @AfterEach
    void stop() {
        group.close();
    }

    /** Copies the chunks of a snapshot that is then not installed. */
    private void copy(List<ChunkName> names) throws IOException {
        group.snapshot(names);
        group.node("n1")
                .exchange
                .copyTo(peer("n3"), group::newest, () -> true, chosen -> {})
                .close();
    }

    @Test
    void aFollowerStopsBeforeItsDiskIsFullSaysSoAndGoesOnWhenThereIsSpace() throws IOException {
        n3.diskBytes = 5 * LENGTH / 2;

        assertThatThrownBy(() -> copy(OLD)).hasMessage(NO_SPACE);

        assertThat(n3.store.names()).hasSize(2);
        assertThat(n3.exchange.copyShortage()).contains(NO_SPACE);

        n3.diskBytes = 9L * LENGTH;
        group.catchUp("n3");
        assertThat(n3.store.names()).isEqualTo(OLD);
        assertThat(n3.exchange.copyShortage()).isEmpty();
    }

    @Test
    void spaceIsLeftForTheSnapshotAndTheReportEndsWhenNobodyCopiesAnyMore() throws IOException {
        group.snapshot(OLD.subList(0, 1));
        n3.diskBytes = LENGTH + 2 * group.newest().getFiles().get(0).getFileSize() - 1;

        assertThatThrownBy(() -> group.catchUp("n3")).hasMessage(NO_SPACE);

        assertThat(n3.store.isEmpty()).isTrue();
        group.clock.advance(Duration.ofNanos(CopySpace.REPORTED_NANOS + 1));
        assertThat(n3.exchange.copyShortage()).isEmpty();
    }

    @Test
    void copiesOfABacklogThatWasDrainedMeanwhileMakeSpaceForTheNewOne() throws IOException {
        n3.diskBytes = 9L * LENGTH;
        copy(OLD);

        copy(NEW);

        assertThat(n3.store.names()).isEqualTo(NEW);
    }

    @Test
    void aFullFollowerLearnsOfDeadCopiesBeyondTheFirstMessage() throws IOException {
        List<ChunkName> many = names(17, 17 + Messages.MAX_NAMES, 100);
        group.node("n1").put(many);
        copy(OLD);
        n3.diskBytes = 8L * LENGTH;

        copy(many);

        assertThat(n3.store.names()).isEqualTo(many);
    }

    @Test
    void whatItsOwnSnapshotAndLogNeedStays() throws IOException {
        copy(OLD);
        n3.store.require(new ChunkList(2, OLD.subList(0, 2)));
        copy(List.of(OLD.get(2), OLD.get(3), OLD.get(7)));
        n3.store.add(OLD.get(2), bytes(3, LENGTH));

        copy(NEW);

        List<ChunkName> kept = new ArrayList<>(OLD.subList(0, 3));
        kept.addAll(NEW);
        assertThat(n3.store.names()).isEqualTo(kept);
    }

    @Test
    void aFullFollowerDeletesItsOwnChunksThatWereConsumedAndThenCatchesUp() throws IOException {
        n3.diskBytes = 10L * LENGTH;
        copy(OLD);
        n3.store.require(new ChunkList(8, OLD));
        List<ChunkName> alive = new ArrayList<>(OLD.subList(7, 8));
        alive.addAll(NEW);
        assertThatThrownBy(() -> copy(alive)).hasMessage(NO_SPACE);

        n3.exchange.discardConsumed().join();
        n3.store.sweep();

        group.catchUp("n3");
        assertThat(n3.store.names()).isEqualTo(alive);
    }

    @Test
    void itKeepsWhatIsListedHeldOrNewerThanTheSnapshotOfTheLeader() throws IOException {
        long far = 3L * ConsumedChunks.MOST_NUMBERS;
        List<ChunkName> later = names(far, far + 2, 100);
        n3.put(OLD.subList(0, 3));
        n3.put(later);
        n3.store.require(new ChunkList(far + 2, List.of()));
        n3.exchange.discardConsumed().join();
        assertThat(n3.store.names()).as("the leader has no snapshot").hasSize(6);
        group.snapshot(List.of(OLD.get(1), later.get(1)));
        ChunkStore.Hold backup = n3.store.hold(new ChunkList(3, OLD.subList(2, 3)));

        n3.exchange.discardConsumed().join();

        assertThat(n3.store.names()).containsExactly(OLD.get(1), OLD.get(2), later.get(1), later.get(2));
        backup.close();
    }

    @Test
    void theChunksOfASnapshotThatIsBeingInstalledStay() throws IOException {
        copy(OLD);
        n3.exchange.requireDurable(file(group.newest()));

        copy(NEW);

        assertThat(n3.store.names()).containsAll(OLD);
    }

    @Test
    void chunksThatARestartWouldWriteAgainGoOnlyAfterItsNextSnapshot() throws IOException {
        OLD.forEach(name -> n3.store.add(name, bytes(name.number(), LENGTH)));
        n3.store.force();
        n3.store.keepFor(List.of(new ChunkList(3, OLD.subList(0, 3))));
        group.snapshot(NEW);

        assertThat(n3.exchange.discardConsumed().join()).as("needs a snapshot").isTrue();
        assertThat(n3.store.names()).isEqualTo(OLD.subList(3, 8));

        n3.store.keepFor(List.of(new ChunkList(8, OLD)));
        assertThat(n3.exchange.discardConsumed().join()).isFalse();
        assertThat(n3.store.names()).isEmpty();
    }

    @Test
    void consumedChunksAreNoLongerMissing() throws IOException {
        n3.put(OLD.subList(7, 8));
        n3.diskBytes = 0;
        n3.store.limitTo(new ChunkRoom(LENGTH, () -> true, () -> 0));
        n3.store.require(new ChunkList(8, OLD));
        group.snapshot(OLD.subList(7, 8));

        n3.exchange.discardConsumed().join();

        assertThat(n3.store.missingNames()).isEmpty();
    }

    @Test
    void consumedChunksStayWhileASnapshotThatListsThemIsBeingInstalled() throws IOException {
        copy(OLD);
        n3.store.require(new ChunkList(8, OLD));
        n3.exchange.requireDurable(file(group.newest()));
        group.snapshot(NEW);

        n3.exchange.discardConsumed().join();
        assertThat(n3.store.names()).isEqualTo(OLD);

        copy(NEW);
        n3.exchange.discardConsumed().join();
        assertThat(n3.store.names()).as("the installation has failed").isEqualTo(NEW);
    }

    @Test
    void aFormerLeaderWithAnOlderSnapshotDeletesNothingNewer() throws IOException {
        copy(NEW);

        copy(OLD);

        assertThat(n3.store.names()).containsAll(NEW);
    }
}
