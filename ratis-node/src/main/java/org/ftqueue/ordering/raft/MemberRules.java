package org.ftqueue.ordering.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.api.ClusterChange;
import org.ftqueue.api.Member;
import org.ftqueue.api.Membership;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;

/** Which changes of members are made, and why others are not. Pure. */
final class MemberRules {
    /** With fewer members, a new one in the place of an old one would be half of them: it could decide without the past. */
    private static final int FEWEST_TO_REPLACE_ONE_OF = 3;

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
        Set<String> before = names(now.members());
        Set<String> after = names(change.after());
        if (!before.equals(new HashSet<>(change.before()))) {
            return refused(
                    Reason.MEMBERS_DIFFER,
                    "the members are " + listed(now.members()) + " now, not " + String.join(", ", change.before()));
        }
        Set<NodeId> ids = change.after().stream().map(Member::id).collect(Collectors.toSet());
        if (ids.isEmpty() || ids.size() < change.after().size()) {
            return refused(Reason.MALFORMED, "a cluster has at least one node, and each id once");
        }
        long joining = after.stream().filter(name -> !before.contains(name)).count();
        long leaving = before.stream().filter(name -> !after.contains(name)).count();
        if (joining > 1 || leaving > 1) {
            return refused(
                    Reason.LIMIT_EXCEEDED, "one node at a time; this would add " + joining + " and remove " + leaving);
        }
        if (joining == 1 && leaving == 1 && before.size() < FEWEST_TO_REPLACE_ONE_OF) {
            return refused(
                    Reason.LIMIT_EXCEEDED,
                    "one node of " + before.size()
                            + " cannot be replaced at once; add the new one, then remove the old");
        }
        return change.force() || leaving == 0 ? Optional.empty() : quorumAtRisk(change, raft, patienceMillis);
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

    private static Set<String> names(List<Member> members) {
        return members.stream().map(Member::name).collect(Collectors.toSet());
    }

    private static String listed(List<Member> members) {
        return members.stream().map(Member::name).collect(Collectors.joining(", "));
    }
}
