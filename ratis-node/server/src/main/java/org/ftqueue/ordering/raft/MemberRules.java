package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.text.ShellWord;

/** Which changes of members are made, and why others are not. Pure. */
final class MemberRules {
    /** A successor with the same id joins after the removal, and one node alone would have all data meanwhile. */
    private static final int FEWEST_TO_REUSE_AN_ID = 3;

    private MemberRules() {}

    /**
     * Why the change is not tried; empty if nothing speaks against it.
     *
     * @param now            who belongs to the cluster, as the leader has it
     * @param raft           how the leader stands
     * @param patienceMillis a node that was not heard for longer counts as lost
     */
    static Optional<Outcome> refusal(
            ClusterChange.Members change, Membership now, RaftStatus raft, long patienceMillis) {
        if (now.changing()) {
            return refused(Reason.CHANGE_GOING_ON, "another membership change is in progress; wait until it is done");
        }
        MemberSteps steps = new MemberSteps(change);
        if (!steps.appliesTo(now.members())) {
            return refused(
                    Reason.MEMBERS_DIFFER,
                    "the members are " + listed(now.members()) + " now, not " + String.join(", ", change.before()));
        }
        Set<NodeId> ids = change.after().stream().map(Member::id).collect(Collectors.toSet());
        for (Member joining : steps.joining()) {
            if (change.after().stream().anyMatch(other -> other.id().equals(joining.id()) && !other.equals(joining))) {
                return refused(
                        Reason.MALFORMED,
                        joining.id()
                                + " is a member already; to let the new node take its place, run 'ftq cluster replace "
                                + ShellWord.of(joining.id().value()) + " "
                                + ShellWord.of(joining.endpoints().binary()) + "'");
            }
        }
        if (ids.isEmpty() || ids.size() < change.after().size()) {
            return refused(Reason.MALFORMED, "a cluster has at least one node, and each id once");
        }
        int joining = steps.joining().size();
        int leaving = steps.leaving().size();
        if (joining > 1 || leaving > 1) {
            return refused(
                    Reason.LIMIT_EXCEEDED, "one node at a time; this would add " + joining + " and remove " + leaving);
        }
        if (steps.isReplacement()
                && !steps.isHalfDone(now.members())
                && now.member(steps.joining().get(0).id()).isPresent()
                && now.members().size() < FEWEST_TO_REUSE_AN_ID) {
            return refused(
                    Reason.LIMIT_EXCEEDED,
                    "one node of " + now.members().size()
                            + " cannot be replaced under its own id; give the new node another id");
        }
        if (change.force() || leaving == 0) {
            return Optional.empty();
        }
        return quorumAtRisk(change, raft, patienceMillis)
                .or(() -> quorumAtRisk(steps.next(now.members(), raft.heard(patienceMillis)), raft, patienceMillis));
    }

    /** Returns the refusal of a removal after which these members, which do not store new entries, would be needed. */
    static Outcome needsLagging(ClusterChange.Members step, List<Member> lagging) {
        return Outcome.rejected(
                Reason.QUORUM_AT_RISK,
                "of the " + step.after().size() + " nodes that would be left, " + listed(lagging)
                        + " did not store the newest entry (down, behind, or a full or hanging disk); the cluster would lose its"
                        + " quorum; try again when 'ftq cluster members' shows no lag");
    }

    /** Whoever joins has answered a moment ago. */
    private static Optional<Outcome> quorumAtRisk(ClusterChange.Members change, RaftStatus raft, long patienceMillis) {
        List<Member> silent = change.after().stream()
                .filter(member -> change.before().contains(member.name()))
                .filter(member -> !raft.hears(member.id(), patienceMillis))
                .toList();
        int left = change.after().size();
        return 2 * silent.size() < left
                ? Optional.empty()
                : refused(
                        Reason.QUORUM_AT_RISK,
                        "of the " + left + " nodes that would be left, " + listed(silent)
                                + " cannot be reached; the cluster would lose its quorum");
    }

    private static Optional<Outcome> refused(Reason reason, String hint) {
        return Optional.of(Outcome.rejected(reason, hint));
    }

    private static String listed(List<Member> members) {
        return members.stream().map(Member::name).collect(Collectors.joining(", "));
    }
}
