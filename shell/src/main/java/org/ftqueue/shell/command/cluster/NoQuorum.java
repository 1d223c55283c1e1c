package org.ftqueue.shell.command.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalHost;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.targets.TargetView;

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
            TargetView view = TargetView.of(cluster, Invocation.NODE_PATIENCE);
            Optional<NodeId> only = shell.options()
                    .only()
                    .flatMap(node -> node instanceof NodeName.Id one ? Optional.of(one.id()) : Optional.empty());
            return startable(explained(failure, view, only), view, cluster, shell);
        } catch (RuntimeException | IOException noCluster) {
            // It failed before there was a cluster to ask; that is what the person needs to hear.
            return failure;
        }
    }

    /** With the command that starts the cluster, if it is one of this machine and was stopped. */
    private static Failure startable(Failure failure, TargetView view, ClusterChoice cluster, Invocation shell)
            throws IOException {
        Optional<Path> directory = shell.clusterDirectory();
        if (view.answers() || directory.isEmpty() || !isStopped(cluster, view.processesIn(directory.get()))) {
            return failure;
        }
        String start = cluster.kind().localCommand() + " start";
        return failure.because(
                failure.getMessage() + "; '" + start + " --dir " + ShellWord.of(directory.get()) + "' starts it");
    }

    private static boolean isStopped(ClusterChoice cluster, LocalProcesses<?> processes) {
        return cluster.nodes().stream().map(NodeAddress::host).allMatch(LocalHost::isHere)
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

    static Failure explained(Failure failure, TargetView view, Optional<NodeId> only) {
        String certainty = failure.code() == ExitCode.UNKNOWN ? "it may have happened or not: " : "";
        return view.causeOf(failure, only)
                .map(cause -> failure.because(certainty + cause))
                .orElse(failure);
    }
}
