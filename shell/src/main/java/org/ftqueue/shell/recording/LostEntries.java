package org.ftqueue.shell.recording;

import java.util.OptionalLong;

/**
 * Entries at the end of one node's log that can never be committed, because a later leader has committed others at their indexes.
 *
 * @param sharedIndex up to which the two logs are known to be equal
 * @param term of the last of them
 * @param sinceMillis when the node was first seen with one of them
 * @param overwrittenMillis when the node was first seen without them; empty if it had them until the end
 * @param leader the later leader
 * @param leaderTerm the term of its entries
 */
public record LostEntries(
        String node,
        long sharedIndex,
        long firstIndex,
        long lastIndex,
        long term,
        long sinceMillis,
        OptionalLong overwrittenMillis,
        String leader,
        long leaderTerm) {

    /** Returns {@code entry 41} or {@code entries 41–42}. */
    public String entries() {
        return firstIndex == lastIndex ? "entry " + firstIndex : "entries " + firstIndex + "–" + lastIndex;
    }
}
