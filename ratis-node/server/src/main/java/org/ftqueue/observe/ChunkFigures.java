package org.ftqueue.observe;

import java.util.List;

/**
 * The chunks on one node's disk at one moment.
 *
 * @param chunks       how many it keeps, for the state, its snapshots, backups and transfers
 * @param fileBytes    the length of their files
 * @param neededBytes  the length of those chunks
 * @param missing      how many it needs and has no good copy of
 * @param someMissing  the names of a few of those
 * @param repaired     how many were missing and are here again, since the start
 * @param readBytes    how much was read from chunks for deliveries and listings, since the start
 */
public record ChunkFigures(
        int chunks,
        long fileBytes,
        long neededBytes,
        int missing,
        List<String> someMissing,
        long repaired,
        long readBytes) {

    /** Of a node that never had a chunk. */
    public static final ChunkFigures NONE = new ChunkFigures(0, 0, 0, 0, List.of(), 0, 0);
}
