package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The other nodes of the Raft group, as this node knows them. Thread-safe. */
public interface Peers {
    /** Returns the id of this node. */
    RaftPeerId self();

    /** Returns the members by this node's log, the old and the new ones during a change. Empty on a node that waits to be added. */
    List<RaftPeer> members();

    /** Returns whether this node takes that one for the leader. A follower that is behind may follow a node that its log lacks. */
    boolean isLeader(RaftPeerId node);

    /**
     * Sends a message and blocks until the answer comes.
     *
     * @throws java.io.InterruptedIOException if there is no answer in time
     * @throws IOException                    if the node cannot be reached, or refuses
     */
    ByteString call(RaftPeer peer, ByteString message, int timeoutMillis) throws IOException;

    /** Returns whether the node is among the {@link #members}. */
    default boolean isMember(RaftPeerId node) {
        return members().stream().anyMatch(member -> member.getId().equals(node));
    }

    /** Returns the {@link #members} without this node. */
    default List<RaftPeer> others() {
        return members().stream()
                .filter(member -> !member.getId().equals(self()))
                .toList();
    }
}
