package org.ftqueue.ordering.raft;

import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.internal.cluster.Member;

/**
 * How far the nodes have stored the log, as their leader knows it.
 *
 * @param stored the last index on each node's disk, by the member's name; followers are missing while Ratis changes its senders
 */
record StoredIndices(long committed, Map<String, Long> stored) {
    static final StoredIndices UNKNOWN = new StoredIndices(-1, Map.of());

    /** Reads them without blocking. */
    static StoredIndices of(RaftServer.Division leader) {
        Map<String, Long> stored = new HashMap<>();
        RatisFigures.matchIndices(leader).forEach((follower, index) -> stored.put(follower.toString(), index));
        stored.put(leader.getId().toString(), leader.getRaftLog().getFlushIndex());
        return new StoredIndices(leader.getRaftLog().getLastCommittedIndex(), stored);
    }

    /** Returns whether the member is known to have stored this entry. */
    boolean has(Member member, long index) {
        return stored.getOrDefault(member.name(), -1L) >= index;
    }

    /** Returns the first index that no node has stored. */
    long firstUnstored() {
        return 1 + stored.values().stream().reduce(committed, Math::max);
    }
}
