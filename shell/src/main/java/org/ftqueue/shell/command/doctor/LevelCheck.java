package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/** Whether the cluster uses what all its nodes can do. */
record LevelCheck(Supplier<ClusterView> look) implements Check {

    /** Returns whether the cluster has a leader, and knows every query of this version. */
    static boolean isNewest(ClusterView view) {
        return view.leader()
                .filter(leader -> leader.levels().cluster().isAtLeast(Level.NEWEST))
                .isPresent();
    }

    @Override
    public String name() {
        return "level";
    }

    @Override
    public String subject() {
        return "the cluster";
    }

    @Override
    public List<Finding> examine() {
        ClusterView view = look.get();
        return view.leader().map(leader -> List.of(finding(leader, view))).orElse(List.of());
    }

    private Finding finding(NodeStatus leader, ClusterView view) {
        Level now = leader.levels().cluster();
        Level common = view.answering().stream()
                .map(status -> status.levels().node())
                .reduce(leader.levels().node(), Level::orLower);
        boolean all = view.answering().size() == view.members().size();

        return all && common.isAbove(now)
                ? warning(
                        "at level " + now.number() + ", and every node supports " + common.number()
                                + (Level.NEWEST.isAbove(now)
                                        ? "; workers of this version wait, and jobs are not checked"
                                        : ""),
                        "'ftq cluster upgrade', once you are sure that you will not go back to the version before")
                : ok("at level " + now.number());
    }
}
