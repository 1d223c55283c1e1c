package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.Tier;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.ftqueue.ordering.space.ChunkRoom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** n3 catches up on a simulated disk, and loses power before each message and each change of a file. */
@Timeout(Waits.TEST_SECONDS)
class CatchUpPowerCutTest {
    private static final int LENGTH = 300;
    private static final int POWER_CUTS = 2;
    private static final ChunkRoom TWO_IN_A_FILE = new ChunkRoom(2 * LENGTH, () -> false, () -> Long.MAX_VALUE);

    /** Of the snapshot that n3 has. */
    private static final List<ChunkName> OWN = PlayedGroup.names(1, 2, LENGTH);

    /** Of the leader's snapshot when the copying begins. */
    private static final List<ChunkName> EARLY = PlayedGroup.names(2, 7, LENGTH);

    /** Of the snapshot that replaces it during the first round. */
    private static final List<ChunkName> LAST = PlayedGroup.names(6, 12, LENGTH);

    private final Random random = new Random(Tier.seedOr(1));

    @TempDir
    Path directory;

    private PlayedGroup group;

    private record Moment(String before, SimulatedChunkDisk disk) {}

    @BeforeEach
    void start() throws IOException {
        group = new PlayedGroup(directory);
        for (String id : List.of("n1", "n2")) {
            group.node(id).put(PlayedGroup.names(2, 12, LENGTH));
        }
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void itKeepsItsOwnChunksFetchesOnlyWhatItLostAndInstallsOnlyWhatIsDurable() throws IOException {
        for (Moment moment : catchUp()) {
            for (int i = 0; i < POWER_CUTS; i++) {
                SimulatedChunkDisk disk = moment.disk().afterPowerCut(random);
                PlayedGroup.Node n3 = restart(disk);
                assertHas(moment.before(), n3.store, OWN);
                List<ChunkName> lacking =
                        LAST.stream().filter(name -> !n3.store.has(name)).toList();
                if (!lacking.isEmpty()) {
                    assertThatThrownBy(() -> n3.exchange.requireDurable(PlayedGroup.file(group.newest())))
                            .as(moment.before())
                            .hasMessage("it takes no snapshot before it has chunk " + lacking.get(0));
                }
                List<ChunkName> fetched = new CopyOnWriteArrayList<>();
                group.link = (from, to, request, delivery) -> {
                    if (request instanceof Messages.Fetch fetch) {
                        fetched.addAll(fetch.names());
                    }
                    return delivery.run();
                };

                group.catchUp("n3");

                assertThat(fetched).as(moment.before()).containsExactlyInAnyOrderElementsOf(lacking);
                assertEitherSnapshotIsWhole(moment.before(), disk);
            }
        }
    }

    /** Catches up once, without a break, and returns each step. */
    private List<Moment> catchUp() throws IOException {
        SimulatedChunkDisk disk = new SimulatedChunkDisk();
        PlayedGroup.Node n3 = restart(disk);
        n3.put(OWN);
        n3.store.limitTo(TWO_IN_A_FILE);
        group.snapshot(EARLY);
        List<Moment> moments = new CopyOnWriteArrayList<>();
        disk.beforeChange((operation, file) -> moments.add(new Moment(operation + " of " + file, disk.afterKill())));
        AtomicBoolean replaced = new AtomicBoolean();
        group.link = (from, to, request, delivery) -> {
            moments.add(new Moment(request.getClass().getSimpleName() + " to " + to, disk.afterKill()));
            if (request instanceof Messages.Fetch && !replaced.getAndSet(true)) {
                group.snapshot(LAST);
            }
            return delivery.run();
        };

        assertThat(PlayedGroup.file(group.catchUp("n3")).chunks().names()).isEqualTo(LAST);

        assertEitherSnapshotIsWhole("the installation", disk);
        moments.add(new Moment("the installation", disk.afterKill()));
        assertThat(moments.stream().map(moment -> moment.before().split(" ", -1)[0]))
                .contains("Pull", "Fetch", "create", "write", "force", "forceDirectory", "delete");
        return List.copyOf(moments);
    }

    /** Starts n3 from its own snapshot. */
    private PlayedGroup.Node restart(SimulatedChunkDisk disk) throws IOException {
        group.stop("n3");
        PlayedGroup.Node n3 = group.start("n3", disk);
        n3.store.keepForInstallation(new ChunkList(OWN.get(OWN.size() - 1).number(), List.of()));
        return n3;
    }

    /** Ratis may now put the leader's snapshot in place; a power cut leaves that or the old one. */
    private void assertEitherSnapshotIsWhole(String before, SimulatedChunkDisk disk) throws IOException {
        try (ChunkStore store = new ChunkStore(disk.afterPowerCut(random), ChunkStore.Listener.NONE)) {
            store.open();
            assertHas(before, store, OWN);
            assertHas(before, store, LAST);
        }
    }

    private static void assertHas(String before, ChunkStore store, List<ChunkName> names) throws IOException {
        assertThat(names).as("after a power cut before %s", before).allMatch(store::has);
        for (ChunkName name : names) {
            assertThat(store.readHere(name)).isEqualTo(PlayedGroup.bytes(name.number(), name.length()));
        }
    }
}
