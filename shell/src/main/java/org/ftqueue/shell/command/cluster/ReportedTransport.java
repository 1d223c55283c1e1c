package org.ftqueue.shell.command.cluster;

import java.util.Comparator;
import java.util.Optional;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.invocation.Invocation;

/** Asks a cluster which transport its nodes run on. The configuration file may have changed since they started. */
public final class ReportedTransport {
    private ReportedTransport() {}

    /** Blocks for the answer of one node. Empty if it gives none in time. */
    static Optional<String> of(ClusterView view, Invocation shell) {
        return view.members().stream()
                .filter(member -> member.status().isPresent())

                // A node with another transport than the majority knows no leader.
                .min(Comparator.comparing(
                        member -> member.status().flatMap(NodeStatus::leader).isEmpty()))
                .flatMap(member -> NodeProbe.transport(member.address(), shell.patience())
                        .handle((transport, silent) -> Optional.ofNullable(transport))
                        .join())
                .map(RaftTransport::toString);
    }

    /** Names the transport below a table, if a person reads it. */
    public static void remark(ClusterView view, Invocation shell) {
        if (shell.output().forPeople()) {
            of(view, shell).ifPresent(transport -> shell.output().remark("transport: " + transport));
        }
    }
}
