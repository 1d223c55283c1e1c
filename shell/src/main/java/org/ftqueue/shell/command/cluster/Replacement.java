package org.ftqueue.shell.command.cluster;

import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.NodeRoles;

/**
 * What remains to be done of a {@code cluster replace}, which may have been run before and interrupted.
 *
 * @param old       the id of the node to replace
 * @param successor the node that takes its place
 * @param leaving   empty if the old node was removed already
 * @param joining   empty if the successor was added already
 */
record Replacement(NodeId old, Member successor, Optional<Member> leaving, Optional<Member> joining) {
    /**
     * Compares the command's arguments with the members. A mistyped argument can look like a half-done replacement, so this asks
     * for confirmation unless the remaining step brings the cluster back to an odd size or restores the same id.
     *
     * @param node    {@code leader} and {@code follower} continue nothing, since they name another node after the first step
     * @param address of the successor
     */
    static Replacement remaining(MemberChange change, NodeName node, String address, Invocation shell)
            throws InterruptedException {
        if (node == NodeName.Role.LEADER || node == NodeName.Role.FOLLOWER) {
            Member leaving = change.named(node);
            Member successor = change.joining(address);
            return new Replacement(leaving.id(), successor, Optional.of(leaving), Optional.of(successor));
        }
        NodeId old = NodeRoles.of(shell).find(node);
        Member successor = change.joiningOrJoined(address);
        Replacement rest = new Replacement(
                old,
                successor,
                change.members().stream()
                        .filter(member -> member.id().equals(old) && !member.equals(successor))
                        .findFirst(),
                Optional.of(successor).filter(member -> !change.members().contains(member)));
        boolean halfDone = rest.leaving.isPresent() != rest.joining.isPresent();
        if (halfDone && change.members().size() % 2 == 1 && !old.equals(successor.id())) {
            shell.confirm(
                    rest.leaving.isPresent()
                            ? "only remove " + old + ", since " + successor.id() + " is a member already"
                            : "only add " + successor.id() + ", since " + old + " does not belong to the cluster");
        }
        return rest;
    }

    /** Returns whether both steps were made before. */
    boolean isDone() {
        return leaving.isEmpty() && joining.isEmpty();
    }
}
