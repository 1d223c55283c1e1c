/**
 * Chunks between nodes. {@code ChunkFetcher} gets chunks from whichever node has a good copy, for repairs and for a follower that
 * catches up. {@code CopyRounds} tells such a follower what to fetch, and {@code ChunkPuller} does it there. {@code ChunkExchange} puts
 * the parts of one node together.
 */
package org.ftqueue.ordering.raft.transfer;
