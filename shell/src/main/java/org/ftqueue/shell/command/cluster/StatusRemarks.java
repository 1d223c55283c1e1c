package org.ftqueue.shell.command.cluster;

import java.util.Comparator;
import java.util.Optional;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.health.NodeHealth;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Output;

/** Writes the lines below a status to standard error. JSON and CSV get none. */
public final class StatusRemarks {
    private StatusRemarks() {}

    /** Names the members that are cut off. Plain output gets the line only for a certain loss, so that an election disturbs no script. */
    public static void cutOff(Health health, Output output) {
        boolean certain = health.nodes().stream().anyMatch(NodeHealth::isCertainlyCutOff);
        if (output.forPeople() || (certain && !output.format().isData())) {
            health.describeCutOff().ifPresent(output::remark);
        }
    }

    /** Names the transport below a table. */
    public static void transport(ClusterView view, Invocation shell) {
        if (shell.output().forPeople()) {
            askTransport(view, shell).ifPresent(transport -> shell.output().remark("transport: " + transport));
        }
    }

    /** Asks one node for its transport, since the file may have changed since the start. Blocks; empty if no answer comes in time. */
    static Optional<String> askTransport(ClusterView view, Invocation shell) {
        return view.answering().stream()
                // A node with another transport than the majority knows no leader.
                .min(Comparator.comparing(node -> node.leader().isEmpty()))
                .flatMap(node -> NodeProbe.transport(view.addressOf(node), shell.patience())
                        .handle((transport, silent) -> Optional.ofNullable(transport))
                        .join())
                .map(RaftTransport::toString);
    }
}
