package org.ftqueue.shell.command.cluster;

import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Unheard;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Output;

/** Names the {@linkplain Unheard members that are cut off}, below a result that shows them as answering. */
public final class CutOffNodes {
    private CutOffNodes() {}

    /**
     * Writes one line to standard error if a member is cut off. Plain output gets it only for a certain loss, so that an
     * election does not write to a script's standard error. JSON and CSV get no line.
     */
    public static void remark(ClusterView view, Invocation shell) {
        Unheard unheard = Unheard.of(view);
        Output output = shell.output();
        boolean certain = unheard.nodes().stream().anyMatch(Unheard.Node::isCertain);
        if (output.forPeople() || (certain && !output.format().isData())) {
            unheard.describe().ifPresent(output::remark);
        }
    }
}
