package org.ftqueue.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.OutOfSpaceException;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.ftqueue.ordering.space.Snapshots;

/**
 * The log, snapshots and chunks of one node, counted to the byte. It keeps snapshots by the rules of the real store. Space comes back
 * at once, not by whole files.
 */
final class Disk implements Snapshots {
    /** About what Ratis stores beside each entry. */
    private static final int ENTRY_OVERHEAD_BYTES = 50;

    final DiskSpace space;
    private final World world;
    private final TreeMap<Long, Integer> entryBytes = new TreeMap<>();
    private final Map<ChunkName, byte[]> chunks = new TreeMap<>();

    /** The newest first. */
    private final Deque<Snapshot> snapshots = new ArrayDeque<>();

    private long logBytes;
    private long chunkBytes;
    private long purgedIndex;

    @SuppressWarnings("ArrayRecordComponent") // Snapshots are not compared.
    private record Snapshot(long index, byte[] bytes, ChunkList chunks) {}

    Disk(World world, LongSupplier heldBytes) {
        this.world = world;
        this.space = new DiskSpace(
                world.conditions.diskBytes(),
                (long) world.conditions.raft().keepFreeMebibytes() << 20,
                () -> world.conditions.diskBytes() - usedBytes(),
                () -> 0,
                heldBytes,
                () -> !chunks.isEmpty());
    }

    long usedBytes() {
        long bytes = logBytes + chunkBytes;
        for (Snapshot snapshot : snapshots) {
            bytes += snapshot.bytes().length;
        }
        return bytes;
    }

    /** Stores an entry, unless it is there from before a restart. */
    void append(long index, int bytes) {
        if (entryBytes.put(index, bytes + ENTRY_OVERHEAD_BYTES) == null) {
            logBytes += bytes + ENTRY_OVERHEAD_BYTES;
        }
    }

    boolean hasEntry(long index) {
        return entryBytes.containsKey(index);
    }

    void purge(long through) {
        purgedIndex = Math.max(purgedIndex, through);
        while (!entryBytes.isEmpty() && entryBytes.firstKey() <= through) {
            logBytes -= entryBytes.pollFirstEntry().getValue();
        }
    }

    long purgedIndex() {
        return purgedIndex;
    }

    void add(ChunkName name, byte[] bytes) {
        chunkBytes += chunks.put(name, bytes) == null ? bytes.length : 0;
    }

    Optional<byte[]> chunk(ChunkName name) {
        return Optional.ofNullable(chunks.get(name));
    }

    long chunkBytes() {
        return chunkBytes;
    }

    /** Loses the chunks that no snapshot has made durable. A replay must write them again. */
    void loseUnsynced() {
        deleteChunks(name -> !isInSnapshot(name));
    }

    /** Deletes chunks even if a snapshot lists them. Those after the newest snapshot stay, since a replay would write them again. */
    void discardAllBut(ChunkList needed) {
        deleteChunks(name -> isInSnapshot(name) && !needed.contains(name));
    }

    private boolean isInSnapshot(ChunkName name) {
        return snapshots.stream().anyMatch(snapshot -> snapshot.chunks().contains(name));
    }

    private void deleteChunks(Predicate<ChunkName> unwanted) {
        chunks.keySet().removeIf(unwanted);
        chunkBytes = chunks.keySet().stream().mapToLong(ChunkName::length).sum();
    }

    /** Replaces everything by the newest snapshot of another disk, with its chunks. */
    void install(Disk source) {
        Snapshot snapshot = source.snapshots.getFirst();
        snapshots.clear();
        snapshots.add(snapshot);
        loseUnsynced();
        snapshot.chunks().names().forEach(name -> source.chunk(name).ifPresent(bytes -> add(name, bytes)));
        purge(snapshot.index());
    }

    /** Loads the newest snapshot, if there is one. */
    void restore(ReplicatedStateMachine state) {
        try {
            if (!snapshots.isEmpty()) {
                state.restore(new ByteArrayInputStream(snapshots.getFirst().bytes()));
                world.reached.add("snapshot loaded");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(SnapshotWriter.Cut cut) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        cut.state().writeTo(bytes);
        if (!fits(bytes.size())) {
            dropOlder();
        }
        if (!fits(bytes.size())) {
            throw new OutOfSpaceException(space.describe());
        }
        snapshots.addFirst(
                new Snapshot(cut.index(), bytes.toByteArray(), cut.state().chunks()));
        keep(space.level() == DiskSpace.Level.ENOUGH ? 2 : 1);
    }

    private boolean fits(int snapshotBytes) {
        return space.freeBytes() - snapshotBytes >= space.leftBySnapshot();
    }

    private void keep(int count) {
        while (snapshots.size() > count) {
            snapshots.removeLast();
        }
        long lastNumber =
                snapshots.isEmpty() ? 0 : snapshots.getFirst().chunks().lastNumber();
        deleteChunks(name -> name.number() <= lastNumber && !isInSnapshot(name));
    }

    long latestBytes() {
        return snapshots.isEmpty() ? 0 : snapshots.getFirst().bytes().length;
    }

    @Override
    public long latestIndex() {
        return snapshots.isEmpty() ? -1 : snapshots.getFirst().index();
    }

    @Override
    public long oldestIndex() {
        return snapshots.isEmpty() || (snapshots.size() == 1 && space.pushableBytes() >= latestBytes())
                ? -1
                : snapshots.getLast().index();
    }

    @Override
    public boolean isLatestIntact() {
        return true;
    }

    @Override
    public void dropOlder() {
        keep(1);
    }

    @Override
    public boolean hasChunks() {
        return !chunks.isEmpty();
    }

    @Override
    public long chunkBytesBehind(ReplicatedStateMachine.Frozen state) {
        return chunkBytes - state.chunks().bytes();
    }

    @Override
    public String toString() {
        return "disk %s: log %d, chunks %d, snapshots %d, free %d KiB"
                .formatted(
                        space.level(),
                        logBytes >> 10,
                        chunkBytes >> 10,
                        (usedBytes() - logBytes - chunkBytes) >> 10,
                        space.freeBytes() >> 10);
    }
}
