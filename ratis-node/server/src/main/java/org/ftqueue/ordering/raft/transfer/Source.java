package org.ftqueue.ordering.raft.transfer;

import org.apache.ratis.protocol.RaftPeer;

/**
 * A node that may have a chunk.
 *
 * @param mustAnswer whether a chunk counts as lost only after this node has said that it has no copy; false for a member that is
 *                   being replaced, or that the leader cannot reach either
 */
record Source(RaftPeer peer, boolean mustAnswer) {}
