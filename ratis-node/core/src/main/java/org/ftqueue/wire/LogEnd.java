package org.ftqueue.wire;

/**
 * The last entry of one node's Raft log, committed or not. Two logs with the same end are equal up to that end. If the
 * node has only a snapshot, this is the last entry that the snapshot covers.
 *
 * @param index of the entry
 * @param term in which a leader created the entry
 */
public record LogEnd(long index, long term) {}
