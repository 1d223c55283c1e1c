package org.ftqueue.ordering.space;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ftqueue.ordering.raft.chunk.ChunkFormat;

/**
 * What a store needs to know about the space on its disk. The suppliers are asked on any thread.
 *
 * @param fileBytes  the length at which a file is closed; space comes back by whole files
 * @param isShort    whether the node refuses pushes for want of space
 * @param spareBytes how much copies and chunks from other nodes may still take
 * @param bytesInEmergency how much a follower that cannot catch up may use for copying chunks out of files that it then deletes
 */
public record ChunkRoom(
        long fileBytes, BooleanSupplier isShort, LongSupplier spareBytes, LongSupplier bytesInEmergency) {

    /** Of a disk that nobody watches. */
    public static final ChunkRoom UNLIMITED = new ChunkRoom(ChunkFormat.FULL_BYTES, () -> false, () -> Long.MAX_VALUE);

    /** Creates the limits of a disk that has no reserve. */
    public ChunkRoom(long fileBytes, BooleanSupplier isShort, LongSupplier spareBytes) {
        this(fileBytes, isShort, spareBytes, spareBytes);
    }

    public boolean fits(long bytes) {
        return bytes <= spareBytes.getAsLong();
    }
}
