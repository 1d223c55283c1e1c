package org.ftqueue.ordering.space;

import java.util.Optional;

/**
 * What the disks of the followers allow their leader. Only as many followers count as a majority needs, those with the most space.
 *
 * @param shortage       one line if pushes must be refused
 * @param mostAddedBytes when the leader has admitted more bytes of pushes since its start, the next must wait for newer reports
 * @param spareBytes     how much further chunks may take; may be negative
 */
public record MajoritySpace(Optional<String> shortage, long mostAddedBytes, long spareBytes) {

    /** While no follower has reported. */
    public static final MajoritySpace UNKNOWN = new MajoritySpace(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE);
}
