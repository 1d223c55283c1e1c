package org.ftqueue.shell.health;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/** Names the states in which a change of members keeps the running nodes from electing a leader, and the command that ends each. */
public final class StuckElection {
    private StuckElection() {}

    /**
     * Returns cause and remedy in one line; empty if no change of members explains the view.
     *
     * @param changing whether the log of an answering node ends in a joint configuration
     * @param secured  whether the nodes use TLS
     */
    public static Optional<String> explain(ClusterView view, boolean changing, boolean secured) {
        if (view.leader().isPresent()) {
            return Optional.empty();
        }
        return lastOfTwo(view)
                .or(() -> missedAddition(view, secured))
                .or(() -> halfDone(view).filter(line -> changing));
    }

    /** The node that stays is in every majority, before and after the change, so it has every committed entry. */
    private static Optional<String> lastOfTwo(ClusterView view) {
        List<NodeStatus> staying = view.answering().stream()
                .filter(node -> !node.state().equals(NodeStatus.LEAVING))
                .toList();
        if (view.members().size() != 2 || view.answering().size() != 2 || staying.size() != 1) {
            return Optional.empty();
        }
        NodeId stays = staying.get(0).id();
        return Optional.of(
                "a removal is half done, and " + stays + " gets no vote from the node that leaves; if the two reach"
                        + " each other, stop both and run 'ftq recover DIR --apply' with the data directory of " + stays
                        + ", which has every acknowledged item");
    }

    private static Optional<String> missedAddition(ClusterView view, boolean secured) {
        if (!view.majorityAnswers()) {
            return Optional.empty();
        }
        return view.answering().stream()
                .filter(voter -> !List.of("starting", NodeStatus.WAITING).contains(voter.state()))
                .flatMap(voter -> view.answering().stream()
                        .map(NodeStatus::id)
                        .filter(added -> voter.peers().stream()
                                .noneMatch(peer -> peer.id().equals(added)))
                        .flatMap(added -> missedAddition(voter, added, secured).stream()))
                .findFirst();
    }

    private static Optional<String> missedAddition(NodeStatus voter, NodeId added, boolean secured) {
        String cause = voter.id() + " missed the addition of " + added;

        return secured
                ? Optional.of(cause + ", and does not admit it; run 'touch admit-" + added
                        + "' in the data directory of " + voter.id())
                : Optional.empty();
    }

    private static Optional<String> halfDone(ClusterView view) {
        List<String> silent = view.members().stream()
                .filter(member -> member.status().isEmpty())
                .map(ClusterView.Member::name)
                .toList();
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "a change of members is half done, so an election needs a majority of both the old and the new members;"
                                + " run 'ftq node start' for " + String.join(", ", silent)
                                + " with the existing data, or 'ftq recover' if that data is lost");
    }
}
