package org.ftqueue.shell.command.cluster;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** A leader of an earlier version answers {@code cluster upgrade} with the highest level that it knows, and asks no other node. */
final class UnfinishedUpgrade {
    private UnfinishedUpgrade() {}

    /** Throws a {@link Failure} that names the nodes to upgrade, if another node supports more than the level that the leader answered. */
    static void refuse(Level answered, ClusterView view) {
        List<String> against = new ArrayList<>();
        Level highest = answered;
        for (ClusterView.Member member : view.members()) {
            Level supported =
                    member.status().map(status -> status.levels().node()).orElse(null);
            if (supported == null) {
                against.add(member.name() + " is silent");
            } else if (!supported.isAbove(answered)) {
                against.add(member.name() + " runs FTQueue " + supported.versions());
            } else if (supported.isAbove(highest)) {
                highest = supported;
            }
        }
        if (highest.isAbove(answered)) {
            throw new Failure(
                    ExitCode.of(Reason.NOT_YET),
                    "the cluster stays at level " + answered.number() + ": "
                            + (against.isEmpty() ? "its leader was replaced meanwhile" : String.join(", ", against))
                            + "; every member has to run " + highest.since() + " and to answer (" + Reason.NOT_YET
                            + ")");
        }
    }
}
