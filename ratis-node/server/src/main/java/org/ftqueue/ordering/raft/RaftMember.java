package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;

/**
 * A node's place in a Raft group.
 *
 * @param founders the members that the group begins with; empty for a node that is to be added to a running group, since one
 *                 that believed in such a list could call an election before the group knows it
 */
public record RaftMember(NodeId node, int incarnation, UUID group, List<Member> founders) {
    public RaftMember {
        founders = List.copyOf(founders);
    }

    Optional<Member> founder(NodeId id) {
        return founders.stream().filter(member -> member.id().equals(id)).findFirst();
    }
}
