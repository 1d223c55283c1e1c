package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Level;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/** Whether the cluster uses what all its nodes can do. */
record LevelCheck(Supplier<ClusterView> look) implements Check {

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
        String backlog = now.isAtLeast(Level.THIRD) ? "" : "; until then a backlog must fit in the heap";
        return all && common.isAbove(now)
                ? warning(
                        "at level " + now.number() + ", and every node supports " + common.number() + backlog,
                        "'ftq cluster upgrade', once you are sure that you will not go back to the version before")
                : ok("at level " + now.number());
    }
}
