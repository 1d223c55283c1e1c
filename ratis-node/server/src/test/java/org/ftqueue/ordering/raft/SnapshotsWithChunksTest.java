package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.add;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.list;
import static org.ftqueue.ordering.raft.chunk.SomeChunks.names;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.ftqueue.Tier;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.ftqueue.ordering.space.ChunkRelease;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.ordering.space.SnapshotSchedule;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real snapshot files beside chunks on a simulated disk, whose power is cut at every step of a snapshot. */
@Timeout(Waits.TEST_SECONDS)
class SnapshotsWithChunksTest implements SnapshotWriter.Listener {
    private static final int POWER_CUTS = 5;

    private final VirtualClock clock = new VirtualClock();
    private final Random random = new Random(Tier.seedOr(1));
    private final SimulatedChunkDisk disk = new SimulatedChunkDisk();
    private final ChunkStore chunks = new ChunkStore(disk, ChunkStore.Listener.NONE);
    private long freeBytes = 1L << 39;
    private final DiskSpace room = new DiskSpace(1L << 40, 64L << 20, () -> freeBytes);
    private final SnapshotStore snapshots = new SnapshotStore(room, chunks, installed -> {});
    private long heldBytes;
    private final SnapshotSchedule schedule = new SnapshotSchedule(
            RaftConfig.DEFAULT, room, LogBudget.ofProcess(), 0, () -> heldBytes, chunks::bytes, clock);
    private final SnapshotWriter writer = new SnapshotWriter(schedule, snapshots, clock, Runnable::run, this);
    private final List<String> wrong = new CopyOnWriteArrayList<>();
    private final List<String> damage = new ArrayList<>();

    @TempDir
    Path group;

    private RaftStorage storage;
    private ChunkList needed = ChunkList.EMPTY;
    private long applied;
    private long purged = -1;
    private boolean leads;
    private boolean damagedOnPurpose;

    @BeforeEach
    void open() throws IOException {
        storage = RaftStorage.newBuilder()
                .setDirectory(group.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        storage.initialize();
        snapshots.open(storage);
        chunks.open();
    }

    @AfterEach
    void close() throws IOException {
        chunks.close();
        storage.close();
        assertThat(wrong).isEmpty();
        assertThat(damage).isEmpty();
    }

    @Test
    void everySnapshotOnDiskHasItsChunksWheneverThePowerGoes() throws IOException {
        disk.beforeChange((operation, file) -> cutPower(operation, listsOnDisk()));
        List<ChunkName> alive = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            alive.removeIf(name -> random.nextInt(4) > 0);
            alive.addAll(add(chunks, names(10L * round + 1, 10L * round + 10, 200)));
            apply(list(10L * round + 10, alive));
            snapshot();
            chunks.sweep();
            cutPower("the next entry", listsOnDisk());
        }

        assertThat(listsOnDisk()).hasSize(2);
        assertThat(chunks.names())
                .containsExactlyInAnyOrderElementsOf(listsOnDisk().stream()
                        .flatMap(list -> list.names().stream())
                        .distinct()
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sm/md5.tmp", "current/raft-meta.conf.new.tmp"})
    void thereIsNoSnapshotUntilItsSmallFilesAreWritten(String temporary) throws IOException {
        Path obstacle = Files.createDirectories(group.resolve(temporary).resolve("content"));
        snapshots.members().expect(PlayedPeers.configuration(1, 0, "n1 n2"));
        TermIndex at = TermIndex.valueOf(1, 5);

        assertThatThrownBy(() -> snapshots.write(at, freeze().state())).hasMessageContaining(temporary);
        assertThat(SnapshotFile.in(group.resolve("sm"))).isEmpty();

        Files.delete(obstacle);
        snapshots.write(at, freeze().state());
        assertThat(snapshots.isLatestIntact()).isTrue();
        assertThat(new RaftDirectory(group).members()).isPresent();
    }

    @Test
    void aChunkThatAwaitsRepairHoldsNoSnapshotUp() {
        applied++;
        needed = list(1, names(1, 1, 200));
        chunks.require(needed);
        schedule.applied(1);
        snapshot();

        assertThat(snapshots.latestIndex()).isEqualTo(applied);
        assertThat(wrong).as("the chunk is still missing").isNotEmpty();
        wrong.clear();
    }

    @Test
    void noSnapshotReplacesTheLogOfADamagedChunkUnlessTheDiskIsLow() throws IOException {
        apply(list(1, add(chunks, names(1, 1, 200))));
        chunks.force();
        disk.delete(1);

        snapshot();
        assertThat(snapshots.latestIndex()).isNegative();
        assertThat(purged).isNegative();
        assertThat(wrong).singleElement().asString().contains("waits for chunk 1-", "restart this node");

        freeBytes = 60L << 20;
        SnapshotWriter.Cut cut = freeze();
        snapshots.write(TermIndex.valueOf(cut.term(), cut.index()), cut.state());
        assertThat(snapshots.latestIndex()).isEqualTo(applied);
        wrong.clear();
    }

    @Test
    void anIdleLeaderFreesChunksAndLogWithinAMinuteAndKeepsTwoSnapshots() throws IOException {
        leads = true;
        long drained = fillAndDrain();

        idleFor(30);

        assertThat(disk.bytes()).isZero();
        assertThat(purged).isEqualTo(drained);
        assertThat(listsOnDisk()).hasSize(2);
        idleFor(600);
        assertThat(applied).isEqualTo(drained + 1);
    }

    @Test
    void aNodeThatGetsNoEntryGivesUpItsOlderSnapshotWithinAMinute() throws IOException {
        long drained = fillAndDrain();

        idleFor(40);

        assertThat(disk.bytes()).isZero();
        assertThat(purged).isEqualTo(drained);
        assertThat(listsOnDisk()).containsExactly(needed);
    }

    @Test
    void theLogOfABacklogThatNoSnapshotEverListedGoesToo() throws IOException {
        leads = true;
        add(chunks, names(1, 10, 200));
        apply(list(10, List.of()));
        schedule.applied(50 << 20);
        long drained = applied;

        idleFor(30);

        assertThat(disk.bytes()).isZero();
        assertThat(purged).isEqualTo(drained);
        idleFor(600);
        assertThat(applied).isEqualTo(drained + 1);
    }

    @Test
    void aHoldOrABacklogThatStaysMakesNoSnapshots() throws IOException {
        leads = true;
        ChunkStore.Hold backup = chunks.hold();
        fillAndDrain();
        apply(list(11, add(chunks, names(11, 11, 200))));
        idleFor(30);
        long last = snapshots.latestIndex();

        apply(needed);
        idleFor(600);

        assertThat(snapshots.latestIndex()).isEqualTo(last);
        backup.close();
    }

    @Test
    void aLargeSnapshotIsWrittenForASmallChunkOnlyOnAFullDisk() {
        ChunkRelease release = new ChunkRelease(clock);
        ChunkRelease.Look look = new ChunkRelease.Look(30_000, 1 << 20, 0, 30 << 20, true);

        assertThat(release.after(look, false)).isEqualTo(ChunkRelease.Step.NONE);
        assertThat(release.after(look, true)).isEqualTo(ChunkRelease.Step.SNAPSHOT);
    }

    @Test
    void aFullDiskWithoutChunksGetsBackTheSnapshotsAndTheLogOfADrainedState() throws IOException {
        heldBytes = 20 << 20;
        apply(needed);
        snapshot();
        apply(needed);
        snapshot();
        heldBytes = 0;
        apply(needed);
        idleFor(60, false);
        assertThat(snapshots.latestIndex()).isEqualTo(applied - 1);

        idleFor(4, true);

        assertThat(listsOnDisk()).hasSize(1);
        assertThat(snapshots.latestIndex()).isEqualTo(applied);
        assertThat(purged).isEqualTo(applied);
    }

    @Test
    void aFullDiskGetsNoSnapshotThatWritesMoreThanItFrees() throws IOException {
        heldBytes = 20 << 20;
        apply(needed);
        snapshot();
        heldBytes = 15 << 20;
        apply(needed);

        idleFor(60, true);

        assertThat(snapshots.latestIndex()).isEqualTo(applied - 1);
        assertThat(purged).isEqualTo(applied - 1);
    }

    @Test
    void noChunkGoesWhileTheListOfAKeptSnapshotCannotBeRead() throws IOException {
        fillAndDrain();
        Files.write(SnapshotFile.in(group.resolve("sm")).get(0).path(), new byte[100]);
        snapshot();
        chunks.sweep();
        assertThat(chunks.names()).hasSize(10);
        wrong.clear();
    }

    @Test
    void aDamagedSnapshotReplacesNeitherTheOlderOneNorTheLog() throws IOException {
        damageTheNewerOfTwoSnapshots();

        idleFor(10, true);

        assertThat(SnapshotFile.in(group.resolve("sm"))).hasSize(2);
        assertThat(purged).isEqualTo(1);
        assertThat(damage).singleElement().asString().contains("entry 2 is damaged");
        damage.clear();

        apply(needed);
        writer.look(true);
        idleFor(10, true);
        assertThat(listsOnDisk()).hasSize(1);
        assertThat(purged).isEqualTo(3);
    }

    @Test
    void aSnapshotThatDoesNotFitLeavesWhatADamagedOneWouldReplace() throws IOException {
        damageTheNewerOfTwoSnapshots();
        freeBytes = 0;
        apply(needed);

        snapshot();

        assertThat(SnapshotFile.in(group.resolve("sm"))).hasSize(2);
        assertThat(purged).isEqualTo(1);
        assertThat(damage).hasSize(1);
        assertThat(wrong).singleElement().asString().contains("does not fit");
        damage.clear();
        wrong.clear();
    }

    private void damageTheNewerOfTwoSnapshots() throws IOException {
        for (int i = 0; i < 2; i++) {
            apply(needed);
            snapshot();
        }
        Path newer = SnapshotFile.in(group.resolve("sm")).get(0).path();
        byte[] bytes = Files.readAllBytes(newer);
        bytes[bytes.length - 1] ^= 1;
        Files.write(newer, bytes);
        damagedOnPurpose = true;
    }

    /** Leaves two snapshots that list chunks, and a state that needs none; returns its index. */
    private long fillAndDrain() {
        apply(list(10, add(chunks, names(1, 10, 200))));
        snapshot();
        apply(needed);
        snapshot();
        apply(list(10, List.of()));
        return applied;
    }

    private void apply(ChunkList after) {
        needed = after;
        applied++;
        schedule.applied(1);
    }

    private void snapshot() {
        schedule.want();
        writer.look(false);
    }

    private void idleFor(int seconds) throws IOException {
        idleFor(seconds, false);
    }

    private void idleFor(int seconds, boolean shortOfSpace) throws IOException {
        for (int second = 0; second < seconds; second++) {
            clock.advance(Duration.ofSeconds(1));
            writer.releaseSpace(shortOfSpace);
            chunks.sweep();
        }
    }

    private List<ChunkList> listsOnDisk() {
        List<ChunkList> lists = new ArrayList<>();
        try {
            for (SnapshotFile snapshot : SnapshotFile.in(group.resolve("sm"))) {
                lists.add(snapshot.chunks());
            }
        } catch (IOException e) {
            wrong.add(e.getMessage());
        }
        return lists;
    }

    private void cutPower(String before, List<ChunkList> lists) {
        Random cuts = new Random(disk.bytes());
        for (int i = 0; i < POWER_CUTS; i++) {
            ChunkStore after = new ChunkStore(disk.afterPowerCut(cuts), ChunkStore.Listener.NONE);
            try {
                after.open();
                for (ChunkList list : lists) {
                    for (ChunkName name : list.names()) {
                        after.readHere(name);
                    }
                }
            } catch (IOException e) {
                wrong.add("before " + before + ": " + e.getMessage());
            }
        }
    }

    @Override
    public SnapshotWriter.Cut freeze() {
        ChunkList list = needed;
        long index = applied;
        return new SnapshotWriter.Cut(1, index, new ReplicatedStateMachine.Frozen() {
            @Override
            public long index() {
                return index;
            }

            @Override
            public long stampNanos() {
                return 0;
            }

            @Override
            public byte[] contentDigest() {
                return new byte[0];
            }

            @Override
            public ChunkList chunks() {
                return list;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                cutPower("the snapshot", List.of(list));
                DataOutputStream data = new DataOutputStream(out);
                data.writeInt(0);
                data.writeInt(ChunkList.SNAPSHOT_FORMAT);
                data.writeInt(0);
                list.writeTo(data);
            }
        });
    }

    @Override
    public boolean installing() {
        return false;
    }

    @Override
    public void written(long nanos) {}

    @Override
    public void neededBehind(long index) {
        if (!damagedOnPurpose) {
            cutPower("the purge", listsOnDisk());
        }
        purged = Math.max(purged, index);
    }

    @Override
    public void entryWanted() {
        if (leads) {
            apply(needed);
        }
    }

    @Override
    public void postponed(String why) {
        wrong.add(why);
    }

    @Override
    public void damaged(String line) {
        damage.add(line);
    }

    @Override
    public void failed(String why, Exception cause) {
        wrong.add(why + ": " + cause);
    }
}
