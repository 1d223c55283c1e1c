package org.ftqueue.shell.command.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.command.doctor.LocalPorts;
import org.ftqueue.shell.command.labs.sequencer.GroupView;
import org.ftqueue.shell.command.labs.sequencer.LocalGroup;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.health.Availability;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.LocalProcesses;

/** Why a cluster does not answer: what one node says of it is a guess, all nodes together know. */
public final class NoQuorum {
    private NoQuorum() {}

    /**
     * The same failure with the number of nodes that answer, if too few do; otherwise the failure itself. Takes up to
     * {@link Invocation#NODE_PATIENCE}, and only where the command has waited for the cluster in vain.
     */
    public static Failure explained(Failure failure, Invocation shell) {
        if (!isOfCluster(failure)) {
            return failure;
        }
        try {
            ClusterChoice cluster = shell.cluster();
            if (cluster.isGroup()) {
                GroupView view = GroupView.of(cluster, Invocation.NODE_PATIENCE);
                return startable(explained(failure, view), view.answering().isEmpty(), cluster, shell);
            }
            ClusterView view = ClusterView.of(cluster, Invocation.NODE_PATIENCE);
            Optional<Failure> cutOff = shell.options()
                    .only()
                    .flatMap(node ->
                            node instanceof NodeName.Id one ? explained(failure, one.id(), view) : Optional.empty());
            return cutOff.isPresent()
                    ? cutOff.get()
                    : startable(explained(failure, view), view.answering().isEmpty(), cluster, shell);
        } catch (RuntimeException | IOException noCluster) {
            // It failed before there was a cluster to ask; that is what the person needs to hear.
            return failure;
        }
    }

    /** Of a node that was asked alone, if it is cut off from the leader that the others have. */
    private static Optional<Failure> explained(Failure failure, NodeId node, ClusterView view) {
        boolean knowsNone = Health.of(view).cutOff().contains(node.value())
                && view.status(node).flatMap(NodeStatus::leader).isEmpty();
        return view.leader()
                .filter(leader -> knowsNone)
                .map(leader -> failure.because(certainty(failure) + node + " knows no leader: it does not hear "
                        + leader.id() + ", which leads the others"));
    }

    /** With the command that starts the cluster, if it is one of this machine and was stopped. */
    private static Failure startable(Failure failure, boolean silent, ClusterChoice cluster, Invocation shell)
            throws IOException {
        Optional<Path> directory = shell.clusterDirectory();
        if (!silent || directory.isEmpty() || !isStopped(cluster, directory.get())) {
            return failure;
        }
        String start = cluster.isGroup() ? "ftq sequencer local start" : "ftq local start";
        return failure.because(
                failure.getMessage() + "; '" + start + " --dir " + ShellWord.of(directory.get()) + "' starts it");
    }

    private static boolean isStopped(ClusterChoice cluster, Path directory) throws IOException {
        LocalProcesses<?> processes = cluster.isGroup()
                ? LocalGroup.open(LocalGroup.resolved(directory))
                : LocalCluster.open(LocalDirectory.at(directory));
        return cluster.nodes().stream().map(NodeAddress::host).allMatch(LocalPorts::isHere)
                && processes.running().isEmpty();
    }

    /** Other commands fail with the same code, for example one that starts nodes, and have their own to say. */
    private static boolean isOfCluster(Failure failure) {
        Throwable cause = failure.getCause();
        return failure.code() == ExitCode.UNKNOWN
                || failure.code() == ExitCode.UNAVAILABLE
                        && (cause instanceof RejectedException
                                || cause instanceof UnavailableException
                                || cause instanceof OutcomeUnknownException);
    }

    static Failure explained(Failure failure, ClusterView view) {
        boolean unnamed = failure.getCause() instanceof OutcomeUnknownException;
        Availability availability = Health.of(view).availability();
        if (availability == Availability.UNREACHABLE && unnamed) {
            return failure.because(certainty(failure) + "no node answers: " + String.join(", ", view.notAnswering()));
        }
        if (availability != Availability.NO_QUORUM) {
            return failure;
        }
        int needed = view.members().size() / 2 + 1;
        String line = certainty(failure) + "no quorum: " + view.countOfAnswering() + ", " + needed
                + " are needed; not answering: " + String.join(", ", view.notAnswering());
        return failure.because(line);
    }

    /** A group that has lost a member goes on when it is back, and not before. */
    static Failure explained(Failure failure, GroupView view) {
        List<String> silent = view.notAnswering();
        if (view.availability() == GroupView.Availability.UNREACHABLE) {
            return failure.because(certainty(failure) + "no member of the group answers: " + String.join(", ", silent));
        }
        if (view.availability() != GroupView.Availability.STALLED || silent.isEmpty()) {
            return failure;
        }
        String line = certainty(failure) + "the group is blocked: " + view.countOfAnswering()
                + ", all are needed; not answering: " + String.join(", ", silent);
        return failure.because(line);
    }

    private static String certainty(Failure failure) {
        return failure.code() == ExitCode.UNKNOWN ? "it may have happened or not: " : "";
    }
}
