package org.ftqueue.shell.targets;

import java.time.Duration;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;

/** The answers of a lab's members. A lab has no leader or term to show, so it words its own status and prompt. */
public non-sealed interface LabView extends TargetView {
    /** A lab that serves queues, as {@link TargetKind#lab} returns it. */
    interface Source {
        /** Does the work of {@link TargetView#of(ClusterChoice, Duration)}. */
        LabView look(ClusterChoice choice, Duration timeout);
    }

    /** Returns whether the members can order requests. */
    boolean isRunning();

    /** Returns the address of each member. */
    List<NodeAddress> addresses();

    /** Returns the state as the prompt shows it, such as "3 of 3" or "(stalled)". */
    String prompt();

    /** Prints the answer of {@code ftq status}. */
    void printSummary(Invocation shell);
}
