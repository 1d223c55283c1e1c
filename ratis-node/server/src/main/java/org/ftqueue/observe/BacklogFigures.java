package org.ftqueue.observe;

import java.util.List;

/**
 * What the replicated state says about the items in chunks, at one moment.
 *
 * @param items         whose bodies are in chunks
 * @param bytes         of these bodies
 * @param stalledQueues how many queues wait for a chunk that no node has
 * @param someStalled   one line for each of the first of them
 * @param stoppedSearches how many queues have stopped the search among their groups for lack of heap or disk space
 */
public record BacklogFigures(long items, long bytes, int stalledQueues, List<String> someStalled, int stoppedSearches) {

    /** Of a state that never made a chunk. */
    public static final BacklogFigures NONE = new BacklogFigures(0, 0, 0, List.of(), 0);
}
