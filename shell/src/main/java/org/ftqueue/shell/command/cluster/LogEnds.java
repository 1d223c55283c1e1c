package org.ftqueue.shell.command.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.wire.LogEnd;

/**
 * Where the log of each node ends.
 *
 * @param byNode lacks the nodes that do not answer or have no entry
 */
public record LogEnds(Map<NodeId, LogEnd> byNode) {

    public LogEnds {
        byNode = Map.copyOf(byNode);
    }

    /** Asks all answering nodes at once. Blocks for at most {@link Invocation#NODE_PATIENCE}. */
    public static LogEnds ask(ClusterView view) {
        Map<NodeId, CompletableFuture<Optional<LogEnd>>> answers = new HashMap<>();
        for (ClusterView.Member member : view.members()) {

            member.status()
                    .ifPresent(status -> answers.put(
                            status.id(),
                            NodeProbe.logEnd(member.address(), Invocation.NODE_PATIENCE)
                                    .handle((end, failure) -> Optional.ofNullable(end))));
        }
        Map<NodeId, LogEnd> ends = new HashMap<>();
        answers.forEach((node, answer) -> answer.join().ifPresent(end -> ends.put(node, end)));
        return new LogEnds(ends);
    }

    Optional<LogEnd> of(ClusterView.Member member) {
        return member.id().map(byNode::get);
    }
}
