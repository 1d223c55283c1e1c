package org.ftqueue.ordering.raft.rpc;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The other nodes that have taken part in Raft since this node started: they have called it, answered its request for a vote, or
 * acknowledged an entry. A node is known here before Raft counts on its promise. Thread-safe; no method blocks.
 */
public final class Participants {
    private final Set<ByteString> heard = ConcurrentHashMap.newKeySet();

    /** The followers of the last term that this node led, by their ids. */
    private final Map<ByteString, FollowerInfo> followers = new ConcurrentHashMap<>();

    /** Returns whether the node with this Raft id has taken part. */
    public boolean contains(RaftPeerId node) {
        return hasAcknowledged(node.toByteString()) || heard.contains(node.toByteString());
    }

    public void add(ByteString node) {
        if (!heard.contains(node)) {
            heard.add(node);
        }
    }

    /** Watches a follower of a new term for its first acknowledgement. */
    public void watch(FollowerInfo follower) {
        ByteString id = follower.getId().toByteString();
        if (hasAcknowledged(id)) {
            add(id);
        }
        followers.put(id, follower);
    }

    /** Returns whether the follower has acknowledged an entry in the last term that this node led. */
    public boolean hasAcknowledged(ByteString id) {
        FollowerInfo follower = followers.get(id);
        return follower != null && follower.getMatchIndex() >= 0;
    }
}
