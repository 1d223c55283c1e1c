package org.ftqueue.ordering.space;

import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;

/**
 * Says what to do about chunks that the state needs no more and that kept snapshots still hold on disk. It takes two snapshots to
 * free them, and each snapshot needs a new entry. So an idle leader orders an empty one; a node that gets none gives up its older
 * snapshot. Unless the disk is short of room, no snapshot is written that is much longer than what it frees.
 *
 * <p>On a disk that is short of room, the same goes for the log and for snapshots of a state that has shrunk, also without chunks.
 * Pushes are refused then, so no entries may come that would make a snapshot due. Thread-safe.
 */
public final class ChunkRelease {
    static final long LOOK_SECONDS = 10;
    static final long LOOK_SECONDS_IN_NEED = 2;

    /** A snapshot of this length is always worth it. */
    private static final long SMALL_BYTES = DiskSpace.MEBIBYTE;

    private static final int LOOKS_FOR_AN_ENTRY = 2;

    private final Clock clock;
    private long lookedNanos;
    private int idleLooks;

    /** Whether the last snapshot was for chunks. The log that carried their items goes only with the next one. */
    private boolean freedChunks;

    /** What frees the chunks, or brings that nearer. */
    public enum Step {
        NONE,
        SNAPSHOT,
        ENTRY,
        DROP_OLDER_SNAPSHOT
    }

    /**
     * What one look has found.
     *
     * @param chunkBytes  of chunks that only snapshots need
     * @param logBytes    that the next snapshot lets be purged
     * @param staleBytes  of the log since the last snapshot, and by which the state has shrunk since then
     * @param heldBytes   of heap, about the length of the next snapshot
     * @param anythingNew whether an entry was applied since the last snapshot
     */
    public record Look(long chunkBytes, long logBytes, long staleBytes, long heldBytes, boolean anythingNew) {}

    public ChunkRelease(Clock clock) {
        this.clock = clock;
        this.lookedNanos = clock.monotonicNanos();
    }

    /**
     * Returns whether to look now, which takes a pass over all chunks.
     *
     * @param need there is little room
     */
    synchronized boolean isDue(boolean need) {
        long now = clock.monotonicNanos();
        boolean due = now - lookedNanos >= TimeUnit.SECONDS.toNanos(need ? LOOK_SECONDS_IN_NEED : LOOK_SECONDS);
        if (due) {
            lookedNanos = now;
        }
        return due;
    }

    /** Returns whether there may be something to free though the node has no chunk. */
    synchronized boolean isUnfinished() {
        return freedChunks;
    }

    /** Returns the next step. */
    public synchronized Step after(Look look, boolean need) {
        boolean anything = look.chunkBytes() > 0 || (freedChunks && look.logBytes() > SMALL_BYTES);
        boolean worth = anything && (need || look.chunkBytes() + look.logBytes() + SMALL_BYTES >= look.heldBytes());
        if (need && !worth) {
            idleLooks = 0;
            freedChunks = false;
            boolean frees = look.anythingNew() && look.staleBytes() >= Math.max(SMALL_BYTES, look.heldBytes());
            return frees ? Step.SNAPSHOT : Step.DROP_OLDER_SNAPSHOT;
        }
        if (!worth || look.anythingNew()) {
            idleLooks = 0;
            freedChunks = worth && look.chunkBytes() > 0;
            return worth ? Step.SNAPSHOT : Step.NONE;
        }
        if (++idleLooks <= LOOKS_FOR_AN_ENTRY) {
            return Step.ENTRY;
        }
        freedChunks = false;
        return Step.DROP_OLDER_SNAPSHOT;
    }
}
