package org.ftqueue.internal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.api.NodeId;

/**
 * Who belongs to a cluster, as one node has it from the log.
 *
 * @param group    under which the nodes order their log; clusters that share a name do not share it
 * @param index    of the log entry that says so, -1 before there is one
 * @param changing a change is on its way: these are the members of before and after
 * @param members  in the order of their ids; of a node that is being replaced by itself, the one that comes
 * @param awaited  members that were named when the cluster began and that the answering node has not met yet; only they
 *                 may still begin with an empty directory
 */
public record Membership(UUID group, long index, boolean changing, List<Member> members, Set<NodeId> awaited) {
    public Membership {
        members = List.copyOf(members);
        awaited = Set.copyOf(awaited);
    }

    /** All of them were met. */
    public Membership(UUID group, long index, boolean changing, List<Member> members) {
        this(group, index, changing, members, Set.of());
    }

    public Optional<Member> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }
}
