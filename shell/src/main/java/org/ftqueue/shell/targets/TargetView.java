package org.ftqueue.shell.targets;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalProcesses;

/** The answers of the members of a Raft cluster or a sequencer group, at about one moment. */
public sealed interface TargetView permits RaftView, LabView {
    /**
     * One copy of the queues.
     *
     * @param id empty if only the address is known
     * @param reachable whether the member has answered
     * @param digestAt asks the member for its digests at a position of the log; the answer is empty if it has none
     */
    record Copy(Optional<String> id, boolean reachable, LongFunction<CompletableFuture<Optional<Digest>>> digestAt) {}

    /** Asks all members at the same time. Blocks until they have answered, or the timeout has passed. */
    static TargetView of(ClusterChoice choice, Duration timeout) {
        return choice.kind() == TargetKind.CLUSTER
                ? new RaftView(ClusterView.of(choice, timeout))
                : choice.kind().lab(LabView.Source.class).look(choice, timeout);
    }

    /** Asks the members of the target that a command goes to, with the timeouts of {@link Invocation#view}. */
    static TargetView of(Invocation shell) {
        ClusterChoice choice = shell.cluster();
        return choice.kind() == TargetKind.CLUSTER
                ? new RaftView(shell.view())
                : shell.look(timeout -> of(choice, timeout), view -> !view.answers());
    }

    /** Returns the name that the members report; empty if none answers. */
    Optional<String> name();

    /** Returns whether at least one member answers. */
    boolean answers();

    /** Returns "running", or a word or two that say why the target does not serve. */
    String state();

    /** Returns the highest position that a member has applied; -1 if none answers. */
    long progress();

    /** Returns whether the target stops when a single member is missing. */
    boolean needsAllMembers();

    /**
     * Returns the missing members as the cause of a request's failure; empty if the answers add nothing to the failure.
     *
     * @param only the node that was asked alone; empty if the request could go to any
     */
    Optional<String> causeOf(Failure failure, Optional<NodeId> only);

    /** Returns the copy of each member, in the order of their ids. May ask the members again. */
    List<Copy> copies(Invocation shell);

    /** Returns the processes of the members, if this directory runs them. Throws a {@link Failure} if it holds no such target. */
    LocalProcesses<?> processesIn(Path directory) throws IOException;
}
