package org.ftqueue.ordering.space;

import java.util.Optional;

/**
 * What the disks of the followers allow their leader. Only as many followers count as a majority needs, those with the most space.
 *
 * @param shortage       one line if pushes must be refused
 * @param mostAddedBytes when the leader has admitted more bytes of pushes since its start, the next must wait for newer reports
 * @param spareBytes     how much further chunks may take; may be negative
 * @param pushableBytes  how much could be written until pushes are refused, when they reported; may be negative
 * @param reported       whether enough followers have reported to this leader, or have failed to, for a spill to be judged
 */
public record MajoritySpace(
        Optional<String> shortage, long mostAddedBytes, long spareBytes, long pushableBytes, boolean reported) {
    /** While no follower has reported. */
    public static final MajoritySpace UNKNOWN =
            new MajoritySpace(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false);

    /**
     * Estimates their {@link DiskSpace#reserveBytes}, which no report has. Between the two figures lie most of the reserve and a snapshot.
     *
     * @param heldBytes the heap that the state takes, which stands for that snapshot
     */
    long reserveBytes(long heldBytes) {
        long between = spareBytes - pushableBytes;
        return Math.max(between - heldBytes, between / 8);
    }
}
