package org.ftqueue.shell.command.cluster;

import java.util.Optional;
import org.ftqueue.api.Member;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.invocation.Invocation;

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
     * @param node    an id, or {@code leader}; the latter continues nothing, since the leader hands over before it is replaced
     * @param address of the successor
     */
    static Replacement remaining(MemberChange change, String node, String address, Invocation shell)
            throws InterruptedException {
        if (node.equals("leader")) {
            Member leader = change.named(node);
            Member successor = change.joining(address);
            return new Replacement(leader.id(), successor, Optional.of(leader), Optional.of(successor));
        }
        NodeId old = Invocation.checked(() -> NodeId.parse(node));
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
