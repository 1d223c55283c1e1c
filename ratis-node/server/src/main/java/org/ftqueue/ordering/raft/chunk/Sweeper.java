package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.FileUse;
import org.ftqueue.ordering.raft.chunk.ChunkIndex.Place;
import org.ftqueue.ordering.space.ChunkRoom;

/**
 * Gives disk space back: forgets the chunks that neither a kept snapshot nor a hold needs, deletes the files that are left without
 * a chunk, and copies the chunks out of the emptiest files while more than a fifth of all bytes is unused, or the disk is
 * short of space. Thread-safe.
 */
final class Sweeper {
    private static final int USED_FOR_EACH_UNUSED_BYTE = 4;

    private final ChunkDisk disk;
    private final ChunkIndex index;
    private final ChunkWriter writer;
    private final LocalReads local;
    private final MissingChunks missing;
    private final Supplier<ChunkRoom> room;
    private final AtomicReference<List<ChunkList>> news = new AtomicReference<>(List.of());
    private final Map<Object, Predicate<ChunkName>> holds = new HashMap<>();
    private final Runnable start = ChunkThreads.trigger("chunk-sweeper", this::sweepInBackground);

    /** The number of the last chunk that this node's own state or snapshots may need. Guarded by the holds. */
    private long lastOwn;

    /** The last number of this node's newest durable snapshot; a restart makes later chunks again. Guarded by the holds. */
    private long lastOfSnapshot;

    /** The number of the last chunk that applying the log has made since the start. Guarded by the holds. */
    private long lastMade;

    /** The list of the leader's snapshot while that is being installed. Guarded by the holds. */
    private ChunkList incoming = ChunkList.EMPTY;

    /** Until the snapshots are known, nobody can tell that no chunk is missing. */
    private volatile boolean informed;

    Sweeper(
            ChunkDisk disk,
            ChunkIndex index,
            ChunkWriter writer,
            LocalReads local,
            MissingChunks missing,
            Supplier<ChunkRoom> room) {
        this.disk = disk;
        this.index = index;
        this.writer = writer;
        this.local = local;
        this.missing = missing;
        this.room = room;
    }

    /** Takes the lists of the snapshots that are durable and kept, the newest first, for the next sweep. */
    void keepFor(List<ChunkList> snapshots) {
        if (!snapshots.isEmpty()) {
            noteSnapshot(snapshots.get(0));
        }
        news.set(snapshots);
        informed = true;
    }

    /** Notes that this node has loaded a durable snapshot with this list. */
    void loaded(ChunkList snapshot) {
        synchronized (holds) {
            keepThrough(snapshot.lastNumber());
            noteSnapshot(snapshot);
            incoming = ChunkList.EMPTY;
        }
    }

    private void noteSnapshot(ChunkList snapshot) {
        synchronized (holds) {
            lastOfSnapshot = Math.max(lastOfSnapshot, snapshot.lastNumber());
        }
    }

    /** Keeps these chunks from both kinds of discarding, until a snapshot is loaded or the leader begins to copy again. */
    void keepForInstallation(ChunkList snapshot) {
        synchronized (holds) {
            keepThrough(snapshot.lastNumber());
            incoming = snapshot;
        }
    }

    /** Notes that applying the log has made this chunk. */
    void made(ChunkName name) {
        synchronized (holds) {
            keepThrough(name.number());
            lastMade = Math.max(lastMade, name.number());
        }
    }

    /** Returns whether the entry that makes this chunk comes after this node's newest snapshot. */
    boolean isAfterSnapshot(ChunkName name) {
        synchronized (holds) {
            return name.number() > lastOfSnapshot;
        }
    }

    /** Returns whether this node has also applied that entry, so that a restart makes the chunk again. */
    boolean isInAppliedLog(ChunkName name) {
        synchronized (holds) {
            return isAfterSnapshot(name) && name.number() <= lastMade;
        }
    }

    /** Leaves the chunks up to this number to the snapshots of this node: {@link #discardCopies} passes over them from now on. */
    private void keepThrough(long number) {
        synchronized (holds) {
            lastOwn = Math.max(lastOwn, number);
        }
    }

    /**
     * Forgets those of these chunks that this node's own state has not made, and deletes the files that are left without a chunk. If
     * its log makes one of them later, that is written again. Blocks.
     */
    void discardCopies(Predicate<ChunkName> dead) throws IOException {
        synchronized (holds) {
            incoming = ChunkList.EMPTY;
        }
        discard(place -> dead.test(place.name()) && forgetCopy(place));
    }

    /**
     * Forgets those of these chunks that were made before this node's newest snapshot, and frees their space, if necessary with the
     * disk's reserve. Later chunks stay: a restart would write them again, whether or not their space is still free. Blocks.
     *
     * @return whether a snapshot of the present state would let more of them go
     */
    boolean discardOwn(Predicate<ChunkName> dead) throws IOException {
        missing.forget(dead);
        discard(place -> dead.test(place.name()) && forgetOwn(place));
        sweep(room.get().bytesInEmergency());
        return index.places().stream().map(Place::name).filter(dead).anyMatch(this::isMadeByReplay);
    }

    /** Deletes the chunks above a number. A start would find them again, so the other chunks of their files are copied out. Blocks. */
    synchronized void deleteAbove(long number, LongSupplier freeBytes) throws IOException {
        Set<Long> files = new HashSet<>();
        for (Place place : index.places()) {
            if (place.name().number() > number && forgetUnlessHeld(place)) {
                files.add(place.file());
            }
        }
        writer.force();
        copyOut(files, freeBytes);
        writer.deleteUnused(false);
    }

    private boolean forgetOwn(Place place) {
        ChunkName name = place.name();
        synchronized (holds) {
            return name.number() <= lastOfSnapshot && !incoming.contains(name) && forgetUnlessHeld(place);
        }
    }

    private boolean isMadeByReplay(ChunkName name) {
        synchronized (holds) {
            return name.number() > lastOfSnapshot && name.number() <= lastOwn;
        }
    }

    private void discard(Predicate<Place> forgets) throws IOException {
        boolean any = false;
        for (Place place : index.places()) {
            any |= forgets.test(place);
        }
        if (any) {
            // The open file may be one of them.
            writer.force();
            writer.deleteUnused(false);
            sweepSoon();
        }
    }

    private boolean forgetCopy(Place place) {
        synchronized (holds) {
            return place.name().number() > lastOwn && forgetUnlessHeld(place);
        }
    }

    /** Keeps these chunks until the hold is closed. */
    ChunkStore.Hold hold(Predicate<ChunkName> held) {
        Object key = new Object();
        synchronized (holds) {
            holds.put(key, held);
        }
        return () -> {
            synchronized (holds) {
                holds.remove(key);
            }
        };
    }

    /** Returns the length of the chunks that this state needs no more and that are not known to be dead yet. */
    long bytesBehind(ChunkList state) {
        return index.places().stream()
                .filter(place -> !place.dead)
                .map(Place::name)
                .filter(name -> isDead(name, List.of(state)))
                .mapToLong(ChunkName::length)
                .sum();
    }

    /** Starts a sweep in the background. */
    void sweepSoon() {
        start.run();
    }

    /** Returns when there is nothing more to delete or to copy. */
    void sweep() throws IOException {
        sweep(room.get().spareBytes());
    }

    /** @param freeBytes how much copies may take at the moment */
    private synchronized void sweep(LongSupplier freeBytes) throws IOException {
        do {
            List<ChunkList> snapshots = news.getAndSet(List.of());
            if (!snapshots.isEmpty()) {
                mark(snapshots);
            }
            index.places().stream().filter(place -> place.dead).forEach(this::forgetUnlessHeld);
            writer.deleteUnused(informed && missing.count() == 0);
        } while (copyOut(emptiest(freeBytes), freeBytes));
    }

    private void sweepInBackground() {
        try {
            sweep();
        } catch (IOException reported) {
            // The writer has told of it, or is closed.
        }
    }

    private void mark(List<ChunkList> snapshots) {
        for (Place place : index.places()) {
            place.dead = isDead(place.name(), snapshots);
        }
        // Other nodes keep other snapshots, so what only the older one lists may be gone everywhere.
        missing.forget(name -> isDead(name, snapshots.subList(0, 1)));
    }

    /** A replay from an older snapshot makes those chunks again that came and went after it. */
    private static boolean isDead(ChunkName name, List<ChunkList> snapshots) {
        boolean newer = name.number() > snapshots.get(0).lastNumber();
        boolean listed = snapshots.stream().anyMatch(snapshot -> snapshot.contains(name));
        return !newer && !listed;
    }

    /** Returns whether it is forgotten. */
    private boolean forgetUnlessHeld(Place place) {
        ChunkName name = place.name();
        synchronized (holds) {
            boolean free = holds.values().stream().noneMatch(held -> held.test(name));
            if (free) {
                index.remove(place);
            }
            return free;
        }
    }

    /** Returns the files to copy out next; together they fill about one file. */
    private Set<Long> emptiest(LongSupplier freeBytes) {
        ChunkRoom now = room.get();
        List<FileUse> files = index.files();
        long used = files.stream().mapToLong(FileUse::usedBytes).sum();
        List<FileUse> candidates = new ArrayList<>(files);
        candidates.removeIf(
                file -> !file.closed() || file.damaged() || file.unusedBytes() == 0 || disk.isLinked(file.number()));

        candidates.sort(Comparator.comparingDouble(file -> (double) file.usedBytes() / file.bytes()));
        long unused = candidates.stream().mapToLong(FileUse::unusedBytes).sum();
        long copied = 0;
        Set<Long> chosen = new HashSet<>();
        for (FileUse file : candidates) {
            boolean enough =
                    unused * USED_FOR_EACH_UNUSED_BYTE <= used && !now.isShort().getAsBoolean();
            if (enough || copied >= now.fileBytes() || copied + file.usedBytes() > freeBytes.getAsLong()) {
                break;
            }
            chosen.add(file.number());
            copied += file.usedBytes();
            unused -= file.unusedBytes();
        }
        return chosen;
    }

    /** Returns whether a chunk was moved. A file with a chunk that cannot be read stays until that is repaired. */
    private boolean copyOut(Set<Long> files, LongSupplier freeBytes) throws IOException {
        if (files.isEmpty()) {
            return false;
        }
        List<Place> places = new ArrayList<>(index.places());
        places.removeIf(place -> !files.contains(place.file()));
        places.sort(Comparator.comparingLong(Place::file).thenComparingInt(Place::offset));
        boolean moved = false;
        for (Place place : places) {
            if (place.name().length() > freeBytes.getAsLong()) {
                // Entries have taken the space meanwhile.
                break;
            }
            byte[] bytes = local.soon(place.name()).exceptionally(noted -> null).join();
            if (bytes != null) {
                writer.put(place.name(), bytes);
                moved = true;
            }
        }
        return moved;
    }
}
