package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalProcess;

/** Names the faults of a local cluster that a start does not undo, such as those that an earlier script has left. */
final class StandingFaults {
    private StandingFaults() {}

    /** Prints a line for the faulty links and one for each paused node, on standard error. */
    static void remark(LocalCluster cluster, Invocation shell) throws IOException {
        List<String> links = LocalLinks.in(cluster.directory()).faults().entrySet().stream()
                .map(link -> link.getKey().one() + "-" + link.getKey().other()
                        + (link.getValue().cut() ? " (cut)" : " (slow)"))
                .toList();
        if (!links.isEmpty()) {
            shell.output().remark("faulty links: " + String.join(", ", links) + "; 'ftq local heal' restores them");
        }
        for (NodeId id : cluster.ids()) {
            if (cluster.process(id).state() == LocalProcess.State.PAUSED) {
                shell.output().remark(id + " is paused; 'ftq local resume " + id + "' resumes it");
            }
        }
    }
}
