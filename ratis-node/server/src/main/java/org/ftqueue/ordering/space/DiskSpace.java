package org.ftqueue.ordering.space;

import java.io.File;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How much room the disk of a node's log has. A part of it is kept free, so that a node that has to refuse something can
 * still write its log: a log that cannot be written ends the node. Thread-safe; looks at the disk each time.
 *
 * <p>Pushes also leave as much free as the state takes of the heap, for the next snapshot or for spills: a byte goes to only one of them.
 * A node with chunks keeps more free for draining. Items return from their chunks through
 * the log, and a chunk is deleted only after the next snapshot, so draining takes room before it gives any.
 */
public final class DiskSpace {
    public static final long MEBIBYTE = 1 << 20;

    private static final int SMALLEST_KEPT_SHARE = 8;
    private static final int SEGMENTS_ON_A_DISK = 32;
    private static final int LOGS_ON_A_DISK = 16;
    private static final long LARGEST_SEGMENT_BYTES = 8 * MEBIBYTE;

    private static final long MOST_FOR_DRAINING_BYTES = 448 * MEBIBYTE;
    private static final int CHUNK_FILES_ON_A_DISK = 64;

    private final long sizeBytes;
    private final long keptBytes;
    private final LongSupplier freeBytes;
    private final LongSupplier unwrittenBytes;
    private final LongSupplier heldBytes;
    private final BooleanSupplier hasChunks;

    /** The snapshot that is being written, or null. */
    private volatile @Nullable Writing writing;

    /** A snapshot has so many bytes on disk, of at most {@code mostBytes}. */
    private record Writing(long bytes, long mostBytes) {}

    /** What the free space is enough for. */
    public enum Level {
        /** Everything. */
        ENOUGH,
        /** What takes away from the state, and a snapshot if it is small. */
        LITTLE,
        /** The same, with the space of the log itself. Another node should lead. */
        NONE
    }

    /** Of a node without chunks, whose state is empty. */
    public DiskSpace(long sizeBytes, long keepFreeBytes, LongSupplier freeBytes) {
        this(sizeBytes, keepFreeBytes, freeBytes, () -> 0, () -> 0, () -> false);
    }

    /**
     * @param keepFreeBytes how much is to stay free, where that is less than an eighth of the disk
     * @param freeBytes     asked each time, as the next three
     * @param unwrittenBytes of chunks that wait for the disk
     * @param heldBytes      the heap that the state takes
     */
    public DiskSpace(
            long sizeBytes,
            long keepFreeBytes,
            LongSupplier freeBytes,
            LongSupplier unwrittenBytes,
            LongSupplier heldBytes,
            BooleanSupplier hasChunks) {
        this.unwrittenBytes = unwrittenBytes;
        this.heldBytes = heldBytes;
        this.hasChunks = hasChunks;
        this.sizeBytes = sizeBytes;
        this.keptBytes = Math.min(keepFreeBytes, sizeBytes / SMALLEST_KEPT_SHARE);
        this.freeBytes = freeBytes;
    }

    /** @param directory must exist */
    public static DiskSpace of(Path directory, int keepFreeMebibytes) {
        return of(directory, keepFreeMebibytes, () -> 0, () -> 0, () -> false);
    }

    public static DiskSpace of(
            Path directory,
            int keepFreeMebibytes,
            LongSupplier unwrittenBytes,
            LongSupplier heldBytes,
            BooleanSupplier hasChunks) {
        File file = directory.toFile();
        return new DiskSpace(
                file.getTotalSpace(),
                keepFreeMebibytes * MEBIBYTE,
                file::getUsableSpace,
                unwrittenBytes,
                heldBytes,
                hasChunks);
    }

    public Level level() {
        long free = freeBytes();
        return free >= keptFromPushes() ? Level.ENOUGH : free >= lastBytes() ? Level.LITTLE : Level.NONE;
    }

    /** Returns how much may be written until pushes are refused; negative while they are. */
    public long pushableBytes() {
        return freeBytes() - keptFromPushes();
    }

    /**
     * The disk at one moment. Each amount may be negative.
     *
     * @param loggableBytes  how much the log may take before the rest is left to purges
     * @param purgeableBytes how much purges may take of the log
     * @param full           whether the log has begun to use the last of the disk, so that another node should lead
     */
    public record Reading(
            long pushableBytes,
            long spareBytes,
            long reserveBytes,
            long loggableBytes,
            long purgeableBytes,
            boolean awaitsSnapshot,
            boolean full) {}

    Reading read(long stateBytes) {
        long unclaimed = unclaimedBytes();
        long pushable = unclaimed - keptBesideChunks(stateBytes);
        boolean pauses = pushable < 0 && awaitsSnapshot();
        return new Reading(
                pushable,
                unclaimed - lastBytes() - logBytesInNeed(),
                reserveBytes(),
                pushable < 0 ? unclaimed - part(Threshold.CONSUMERS) : Long.MAX_VALUE,
                unclaimed - floorBytes(),
                pauses,
                pushable < 0 && !pauses && freeBytes() < lastBytes());
    }

    /** Returns this part of the space that is kept free. */
    public long part(Threshold part) {
        return part.of(keptBytes);
    }

    /** Returns whether pushes are refused, or soon will be. */
    public boolean isNearLimit() {
        return pushableBytes() < keptBytes;
    }

    /** Returns the free space below which large queues accept no pushes. */
    private long keptFromPushes() {
        return keptBesideChunks(heldBytes.getAsLong()) + unwrittenBytes.getAsLong();
    }

    private long keptBesideChunks(long stateBytes) {
        Writing snapshot = writing;
        long forSnapshot = Math.max(0, stateBytes - (snapshot == null ? 0 : snapshot.bytes()));
        return lastBytes() + reserveBytes() + forSnapshot;
    }

    /** Returns the size of the {@link Reserve}. When it is used up, the next snapshot and {@link #lastBytes} are still free. */
    public long reserveBytes() {
        long forDraining = Math.min(MOST_FOR_DRAINING_BYTES, sizeBytes / SMALLEST_KEPT_SHARE);
        return keptBytes - lastBytes() + (hasChunks.getAsBoolean() ? forDraining : 0);
    }

    /** Notes that a snapshot has so many bytes on disk, first with 0. For the thread that writes it. */
    public void snapshotGrew(long bytes) {
        Writing before = writing;
        writing = new Writing(bytes, before == null ? heldBytes.getAsLong() : before.mostBytes());
    }

    /** Notes that the snapshot is finished or given up, and that the files which it replaces are deleted. */
    public void snapshotEnded() {
        writing = null;
    }

    /** Returns whether further entries could take the space of the snapshot that is being written. Takes no lock of the state. */
    public boolean awaitsSnapshot() {
        return writing != null && unclaimedBytes() - restOfSnapshot() < lastBytes();
    }

    private long restOfSnapshot() {
        Writing snapshot = writing;
        return snapshot == null ? 0 : Math.max(0, snapshot.mostBytes() - snapshot.bytes());
    }

    /** Returns how much further chunks may take: all but what the log needs until the next snapshot. May be negative. */
    public long spareBytes() {
        return unclaimedBytes() - lastBytes() - logBytesInNeed();
    }

    /** Returns what is free once the waiting chunks are written. Takes no lock of the state. */
    public long unclaimedBytes() {
        // In this order, so that a chunk that is written in between is counted twice rather than not at all.
        long unwritten = unwrittenBytes.getAsLong();
        return freeBytes() - unwritten;
    }

    /**
     * Returns the limits of the chunks. Their space comes back by whole files, so those of a small disk are small.
     *
     * @param promisedBytes how much entries that are accepted and not applied may still write
     */
    public ChunkRoom forChunks(LongSupplier promisedBytes) {
        long fileBytes =
                Math.max(MEBIBYTE, Math.min(ChunkRoom.UNLIMITED.fileBytes(), sizeBytes / CHUNK_FILES_ON_A_DISK));
        return new ChunkRoom(
                fileBytes,
                () -> level() != Level.ENOUGH,
                () -> spareBytes() - restOfSnapshot(),
                () -> aboveFloor(promisedBytes.getAsLong()));
    }

    private long aboveFloor(long promisedBytes) {
        return unclaimedBytes() - promisedBytes - floorBytes();
    }

    /**
     * Returns how much a snapshot that begins now has to leave free: half of what belongs to the log. Where that is touched already it
     * may take half of what there is, since without a snapshot the log can only grow.
     */
    public long leftBySnapshot() {
        return Math.min(lastBytes(), freeBytes()) / 2;
    }

    public long freeBytes() {
        return freeBytes.getAsLong();
    }

    /** What belongs to the log alone: a few entries, and the next piece of a segment. */
    public long lastBytes() {
        return part(Threshold.LEADING);
    }

    /** Returns what no entry may take. It is for votes, the tables of chunk files and a small snapshot. */
    public long floorBytes() {
        return part(Threshold.ENTRIES);
    }

    /** One line that says how little there is. */
    public String describe() {
        return freeBytes() / MEBIBYTE + " MiB of free disk space and needs a reserve of " + keptFromPushes() / MEBIBYTE
                + " MiB";
    }

    /** The log is purged by whole segments, so those of a small disk are small. */
    public long segmentBytes() {
        return Math.max(MEBIBYTE, Math.min(LARGEST_SEGMENT_BYTES, sizeBytes / SEGMENTS_ON_A_DISK));
    }

    /** While there is little room, a snapshot comes after this much log, before that has taken what is left. */
    public long logBytesInNeed() {
        return lastBytes() / 2;
    }

    /** The log reaches back over two snapshots; on a small disk these come after less than the file says. */
    long logBytesBetweenSnapshots(int everyMebibytes) {
        return Math.min(everyMebibytes * MEBIBYTE, mostLogBytes());
    }

    /** Between two snapshots, whatever else speaks for fewer of them. */
    long mostLogBytes() {
        return Math.max(MEBIBYTE, sizeBytes / LOGS_ON_A_DISK);
    }
}
