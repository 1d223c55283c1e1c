package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/** Warns once there are as many open sessions as one identity may have. */
record SessionsCheck(Supplier<ClusterView> look) implements Check {

    @Override
    public String name() {
        return "sessions";
    }

    @Override
    public List<Finding> examine() {
        return look.get().leader().map(leader -> List.of(finding(leader))).orElse(List.of());
    }

    private Finding finding(NodeStatus leader) {
        String open = leader.sessions() + " of " + SessionInfo.MAX_SESSIONS + " sessions are open";
        if (leader.sessions() < SessionInfo.MAX_PER_IDENTITY) {
            return ok(open);
        }
        return warning(
                open + "; a client that crashes leaves its session open for 24 hours",
                "'ftq session list' shows their owners; 'ftq session close --idle 1h' closes idle ones");
    }
}
