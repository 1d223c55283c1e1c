package org.ftqueue.ordering.space;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.env.Clock;

/**
 * Says when the next snapshot is due: after so many entries, so much log or so long, never two at a time, and never
 * without an entry since the last. A state that is larger than that much log is written after as much log as it was long, so that
 * snapshots never write more than the log does. While a backlog grows, the length of the log makes none due: it would write the
 * same items once more. All nodes apply the same entries at about the same time, so each begins at another
 * part of the way, and their distance stays. Thread-safe.
 *
 * <p>A backlog in chunks is in no snapshot, so beside a large one snapshots are cheap and come often: a restart replays little.
 */
public final class SnapshotSchedule {
    /** A snapshot for which there was no room is tried again after this long, or after as much log as without need. */
    static final long RETRY_SECONDS = 10;

    private static final double GOLDEN_SECTION = (Math.sqrt(5) - 1) / 2;

    /** Bytes of log for each byte that the state has grown, from which on a snapshot is worth it; up to half a byte more. */
    private static final double LOG_FOR_GROWTH = 1.5;

    /** With this much in chunks, a snapshot of a small state comes after at most this much log. */
    static final long BESIDE_CHUNKS_BYTES = 64 * DiskSpace.MEBIBYTE;

    /** A snapshot writes the items in the heap again, and hashes them. So it waits for this multiple of the state in log. */
    private static final int LOG_FOR_SNAPSHOT = 8;

    /** Bounds that multiple, and so the replay at a restart, unless twice the last snapshot's length is more. */
    private static final long MOST_BESIDE_CHUNKS_BYTES = 256 * DiskSpace.MEBIBYTE;

    /** About ten times what it takes to write an index entry. */
    private static final long PAUSE_NANOS_PER_INDEX_ENTRY = 50_000;

    private final int everyEntries;
    private final int everyMebibytes;
    private final long everyBytesInNeed;
    private final long everyNanos;
    private final DiskSpace disk;
    private final Clock clock;
    private final LongSupplier heldBytes;
    private final LongSupplier chunkBytes;
    private final double logForGrowth;
    private final double partBesideChunks;

    private long everyBytes;
    private long entries;
    private long bytes;
    private long bytesBefore;
    private long aheadBytes;
    private long lastBytes;
    private long frozenHeldBytes;
    private long sinceNanos;
    private long pauseNanos;
    private boolean anythingNew;
    private boolean wanted;
    private boolean writing;
    private boolean postponed;
    private long postponedNanos;

    /**
     * @param log        lowers the configured number of entries to what the heap can index
     * @param ahead      which part of the way to the first snapshot is left out, from 0 to 1
     * @param heldBytes  the heap that the state takes now
     * @param chunkBytes the length of the chunks of this node
     */
    public SnapshotSchedule(
            RaftConfig raft,
            DiskSpace disk,
            LogBudget log,
            double ahead,
            LongSupplier heldBytes,
            LongSupplier chunkBytes,
            Clock clock) {
        this.everyEntries = Math.min(raft.snapshotEveryEntries(), log.snapshotEntries());
        this.everyMebibytes = raft.snapshotEveryMebibytes();
        this.everyBytes = disk.logBytesBetweenSnapshots(everyMebibytes);
        this.everyBytesInNeed = disk.logBytesInNeed();
        this.everyNanos = TimeUnit.SECONDS.toNanos(raft.snapshotEverySeconds());
        this.disk = disk;
        this.clock = clock;
        this.entries = (long) (ahead * everyEntries);
        this.heldBytes = heldBytes;
        this.chunkBytes = chunkBytes;
        this.partBesideChunks = 1 - ahead / 4;
        this.logForGrowth = LOG_FOR_GROWTH + ahead / 2;
        this.aheadBytes = (long) (ahead * everyBytes);
        this.sinceNanos = clock.monotonicNanos() - (long) (ahead * everyNanos);
    }

    /** Multiples of the golden section keep any number of nodes apart: nobody needs to know how many there are. */
    public static double ahead(NodeId node) {
        return node.number() * GOLDEN_SECTION % 1;
    }

    public synchronized void applied(int entryBytes) {
        entries++;
        bytes += entryBytes;
        anythingNew = true;
    }

    /**
     * True if a snapshot is to be begun now; whoever asked must begin it, and say how it ended.
     *
     * @param need there is little room, and a snapshot lets the log be purged
     */
    synchronized boolean due(boolean need) {
        if (writing || !anythingNew) {
            return false;
        }
        long now = clock.monotonicNanos();
        boolean pausing = !need && now - sinceNanos < pauseNanos;
        boolean due = (need ? bytes + aheadBytes >= everyBytesInNeed : isLogLong(pausing))
                || (postponed
                        ? now - postponedNanos >= TimeUnit.SECONDS.toNanos(RETRY_SECONDS)
                        : (wanted && !pausing) || entries >= everyEntries || now - sinceNanos >= everyNanos);
        writing = due;
        return due;
    }

    private boolean isLogLong(boolean pausing) {
        return bytes + aheadBytes >= disk.mostLogBytes()
                || !pausing && bytes >= everyBytesBesideChunks() && chunkBytes.getAsLong() >= BESIDE_CHUNKS_BYTES
                || bytes + aheadBytes >= everyBytes && bytes >= logForGrowth * growth();
    }

    private long everyBytesBesideChunks() {
        long worthBytes = Math.min(LOG_FOR_SNAPSHOT * heldBytes.getAsLong(), MOST_BESIDE_CHUNKS_BYTES);
        long bounded = Math.max(BESIDE_CHUNKS_BYTES, worthBytes);
        return Math.max((long) (partBesideChunks * bounded), 2 * lastBytes);
    }

    /** Of a snapshot that this process did not write, only the length is known. */
    private long growth() {
        return heldBytes.getAsLong() - Math.max(frozenHeldBytes, lastBytes);
    }

    /**
     * Puts off the snapshots that only shorten a restart or free chunks of a disk with enough space. An index entry has few bytes and
     * takes long to write, so by their length alone, the snapshots of a large index would follow each other without a pause.
     */
    public synchronized void pauseFor(long indexEntries) {
        pauseNanos = indexEntries * PAUSE_NANOS_PER_INDEX_ENTRY;
    }

    /** Makes a snapshot due, since it would free disk space. */
    public synchronized void want() {
        wanted = true;
    }

    /** Returns what speaks for and against a snapshot that would free so many bytes of chunks. */
    synchronized ChunkRelease.Look forRelease(long freedBytes) {
        return new ChunkRelease.Look(freedBytes, bytesBefore, bytes - growth(), heldBytes.getAsLong(), anythingNew);
    }

    /** The state is frozen: what is applied from now on counts for the next snapshot. */
    synchronized void frozen() {
        frozenHeldBytes = heldBytes.getAsLong();
        entries = 0;
        wanted = false;
        bytesBefore = bytes;
        bytes = 0;
        aheadBytes = 0;
        sinceNanos = clock.monotonicNanos();
        anythingNew = false;
    }

    /** How long the last snapshot is, whoever wrote it. */
    public synchronized void last(long snapshotBytes) {
        lastBytes = snapshotBytes;
        int mebibytes = (int) Math.min(Integer.MAX_VALUE, snapshotBytes / DiskSpace.MEBIBYTE);
        everyBytes = disk.logBytesBetweenSnapshots(Math.max(everyMebibytes, mebibytes));
    }

    /** The snapshot is written, or no longer needed. */
    synchronized void done() {
        writing = false;
        postponed = false;
    }

    /** The snapshot could not be written for want of room. */
    synchronized void postpone() {
        writing = false;
        postponed = true;
        postponedNanos = clock.monotonicNanos();
        anythingNew = true;
    }
}
