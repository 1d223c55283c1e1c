package org.ftqueue.ordering.raft.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.bytes;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.name;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.space.ChunkRoom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a node's life of adding, repairing, snapshots, deleting and copying out once, keeps the disk as it is before each change, and
 * starts again from each of those.
 */
@Slow
class ChunkCrashTest {
    private static final ChunkRoom SMALL_FILES = new ChunkRoom(1_500, () -> false, () -> Long.MAX_VALUE);
    private static final int SNAPSHOTS = 6;
    private static final int POWER_CUTS = 2;

    private final List<ChunkName> made = new CopyOnWriteArrayList<>();
    private volatile List<ChunkList> kept = List.of();

    /** The disk just before an operation, the snapshots that were durable then, and all chunks that the log had made. */
    private record Moment(String before, SimulatedChunkDisk disk, List<ChunkList> snapshots, List<ChunkName> made) {}

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = 1)
    void everyKeptSnapshotHasItsChunksAfterAPowerCutAtAnyMoment(long seed) throws IOException {
        Random random = new Random(Tier.seedOr(seed));
        for (Moment moment : life(random)) {
            for (int i = 0; i < POWER_CUTS; i++) {
                restart(moment, moment.disk().afterPowerCut(random), random);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = 4)
    void whatAKilledProcessLeftCountsOnlyOnceItIsDurable(long seed) throws IOException {
        Random random = new Random(Tier.seedOr(seed));
        for (Moment moment : life(random)) {
            restart(moment, moment.disk().afterKill(), random);
            if (moment.before().startsWith("force of")) {
                restart(moment, moment.disk().afterFailedForce(), random);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = 6)
    void aPowerCutDuringTheStartLosesNothing(long seed) throws IOException {
        Random random = new Random(Tier.seedOr(seed));
        for (Moment moment : life(random)) {
            SimulatedChunkDisk disk = moment.disk().afterKill();
            List<SimulatedChunkDisk> during = new ArrayList<>();
            disk.beforeChange((operation, file) -> during.add(disk.afterPowerCut(random)));
            new ChunkStore(disk, ChunkStore.Listener.NONE).open();
            for (SimulatedChunkDisk cut : during) {
                assertHas(moment, cut, listed(moment));
            }
        }
    }

    private List<Moment> life(Random random) throws IOException {
        List<Moment> moments = new CopyOnWriteArrayList<>();
        SimulatedChunkDisk disk = new SimulatedChunkDisk();
        disk.beforeChange((operation, file) ->
                moments.add(new Moment(operation + " of " + file, disk.afterKill(), kept, List.copyOf(made))));
        List<ChunkName> needed = new ArrayList<>();
        try (ChunkStore store = open(disk)) {
            for (int round = 0; round < SNAPSHOTS; round++) {
                needed.removeIf(name -> random.nextInt(3) > 0);
                List<ChunkName> fresh = new ArrayList<>();
                for (int i = 0; i < 12; i++) {
                    fresh.add(name(made.size() + 1L + i, 1 + random.nextInt(400)));
                }
                made.addAll(fresh);
                needed.addAll(add(store, fresh));
                store.force();
                ChunkList snapshot = list(made.size(), needed);
                kept = kept.isEmpty() ? List.of(snapshot) : List.of(snapshot, kept.get(0));
                // Repairs that are not durable yet take the last chunks out of a file.
                for (ChunkName name : needed.subList(needed.size() - 2, needed.size())) {
                    store.put(name, bytes(name));
                }
                store.keepFor(kept);
                store.sweep();
            }
        }
        assertThat(moments.stream().map(moment -> moment.before().split(" ", -1)[0]))
                .contains("create", "write", "force", "forceDirectory", "delete");
        assertThat(disk.readBytes()).as("chunks were copied out").isPositive();
        return moments;
    }

    /** Starts, replays the log, forces as a snapshot does, and loses power; then lets everything go. */
    private static void restart(Moment moment, SimulatedChunkDisk disk, Random random) throws IOException {
        List<ChunkName> needed = new ArrayList<>(listed(moment));
        long last = moment.snapshots().isEmpty() ? 0 : moment.snapshots().get(0).lastNumber();
        try (ChunkStore store = open(disk)) {
            assertHas(moment, store, needed);
            store.keepFor(moment.snapshots());
            store.sweep();
            needed.addAll(add(
                    store,
                    moment.made().stream().filter(name -> name.number() > last).toList()));
            store.force();
            assertHas(moment, disk.afterPowerCut(random), needed);

            store.keepFor(List.of(list(moment.made().size(), List.of())));
            store.sweep();
            assertThat(disk.files())
                    .as("after a crash before %s", moment.before())
                    .isEmpty();
        }
    }

    private static List<ChunkName> listed(Moment moment) {
        return moment.snapshots().stream()
                .flatMap(snapshot -> snapshot.names().stream())
                .toList();
    }

    private static void assertHas(Moment moment, SimulatedChunkDisk disk, List<ChunkName> names) throws IOException {
        assertHas(moment, open(disk), names);
    }

    private static void assertHas(Moment moment, ChunkStore store, List<ChunkName> names) throws IOException {
        assertThat(names)
                .as("after a crash before %s", moment.before())
                .filteredOn(name -> !store.has(name))
                .isEmpty();
        for (ChunkName name : store.names()) {
            assertThat(Arrays.equals(store.readHere(name), bytes(name))).isTrue();
        }
    }

    private static ChunkStore open(SimulatedChunkDisk disk) throws IOException {
        ChunkStore store = new ChunkStore(disk, ChunkStore.Listener.NONE);
        store.limitTo(SMALL_FILES);
        store.open();
        return store;
    }
}
