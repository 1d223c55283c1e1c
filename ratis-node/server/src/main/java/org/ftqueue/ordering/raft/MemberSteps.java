package org.ftqueue.ordering.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;

/**
 * Splits a change of members into steps that each add or remove one node, so that any majority before a step overlaps any majority
 * after it (Ongaro's dissertation, 4.1). Ratis' joint consensus does not keep larger steps safe.
 *
 * <p>The next step follows from the current members, so any leader can continue a replacement. Immutable.
 *
 * @param change adds at most one node, and removes at most one
 */
public record MemberSteps(ClusterChange.Members change) {
    /** Returns the nodes that the change adds. */
    public List<Member> joining() {
        return change.after().stream()
                .filter(member -> !change.before().contains(member.name()))
                .toList();
    }

    /** Returns the names of the members that the change removes. */
    public List<String> leaving() {
        List<String> after = names(change.after());
        return change.before().stream().filter(name -> !after.contains(name)).toList();
    }

    /** Returns whether one node takes the place of another, which takes two steps. */
    public boolean isReplacement() {
        return joining().size() == 1 && leaving().size() == 1;
    }

    /** Returns whether these are the members before one of the steps. */
    public boolean appliesTo(List<Member> now) {
        return Set.copyOf(names(now)).equals(Set.copyOf(change.before())) || isHalfDone(now);
    }

    /** Returns whether these are the members between the two steps of a replacement. */
    public boolean isHalfDone(List<Member> now) {
        Set<String> both = new HashSet<>(change.before());
        both.addAll(names(joining()));
        Set<String> neither = new HashSet<>(change.before());
        neither.removeAll(leaving());
        return isReplacement() && List.of(both, neither).contains(Set.copyOf(names(now)));
    }

    /**
     * Returns the next step. A member that answers leaves after its successor has joined, so that the cluster tolerates as many
     * failures as before. A silent member leaves first, so that the quorum never depends on the new node. So does a member whose id the
     * new node has.
     *
     * @param now       members for which {@link #appliesTo} holds
     * @param answering the ids of the nodes that answer
     */
    public ClusterChange.Members next(List<Member> now, Set<NodeId> answering) {
        if (!isReplacement() || isHalfDone(now)) {
            return step(now, change.after());
        }
        Member successor = joining().get(0);
        List<Member> staying = change.after().stream()
                .filter(member -> !member.equals(successor))
                .toList();
        boolean joinsFirst = now.stream()
                .filter(member -> leaving().contains(member.name()))
                .allMatch(old -> answering.contains(old.id()) && !old.id().equals(successor.id()));
        return step(
                now,
                joinsFirst ? Stream.concat(now.stream(), Stream.of(successor)).toList() : staying);
    }

    /** Returns the outcome of a step as the outcome of the change: a final refusal of the second step names the first. */
    public Outcome explained(Outcome outcome, Membership now) {
        if (now.changing()
                || !isHalfDone(now.members())
                || !(outcome instanceof Outcome.Rejected refusal)
                || refusal.reason().passing()) {
            return outcome;
        }
        String done = now.members().size() > change.before().size()
                ? joining().get(0).id() + " was added"
                : leaving().get(0) + " was removed";
        return Outcome.rejected(
                refusal.reason(),
                refusal.hint() + "; " + done + " already, and the same command finishes the replacement");
    }

    private ClusterChange.Members step(List<Member> now, List<Member> after) {
        return new ClusterChange.Members(names(now), after, change.force());
    }

    private static List<String> names(List<Member> members) {
        return members.stream().map(Member::name).toList();
    }
}
