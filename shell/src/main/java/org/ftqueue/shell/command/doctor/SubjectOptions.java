package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterReference;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import picocli.CommandLine.Option;

/** Which cluster is looked at, and which of its nodes are on this machine. That there is none is no failure. */
public final class SubjectOptions {
    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file of the cluster.")
    private Path file;

    @Option(names = "--id", paramLabel = "NODE", description = "Id of the node on this machine, such as n1 or 1.")
    private String id;

    public Subject of(Invocation shell) throws IOException {
        Optional<NodeId> node = Optional.ofNullable(id).map(text -> Invocation.checked(() -> NodeId.parse(text)));
        Optional<Path> directory = directory(shell);
        if (file == null && directory.isPresent()) {
            return Subject.ofFile(
                    shell.environment(), directory.get().resolve(ClusterChoice.FILE), node, Optional.empty());
        }
        Optional<ClusterChoice> named =
                isNamed(shell) ? Optional.of(shell.clusterFor("this command")) : Optional.empty();
        return file == null
                ? Subject.of(shell.environment(), node, named)
                : Subject.ofFile(shell.environment(), file, node, named);
    }

    /** Returns what reads the file of the current sequencer group; empty if commands go elsewhere. */
    Optional<Supplier<ClusterChoice>> currentGroup(Invocation shell) throws IOException {
        boolean current = file == null
                && !isNamed(shell)
                && shell.clusterDirectory().filter(TargetKind.GROUP::isIn).isPresent();
        return current ? Optional.of(shell::cluster) : Optional.empty();
    }

    /** Empty unless the cluster is one that {@code ftq local} runs. */
    public Optional<LocalDirectory> local(Invocation shell) throws IOException {
        Optional<Path> root = file == null ? directory(shell) : Optional.empty();
        return root.isPresent() ? Optional.of(LocalDirectory.at(root.get())) : Optional.empty();
    }

    /** Of the local cluster that is meant, if it is one. */
    private static Optional<Path> directory(Invocation shell) throws IOException {
        Optional<Path> chosen = shell.clusterDirectory();
        if (chosen.isPresent() && isNamed(shell)) {
            shell.clusterFor("this command");
            return Optional.of(LocalCluster.open(LocalDirectory.at(chosen.get()))
                    .directory()
                    .root());
        }
        // A sequencer group that happens to be the current one has no nodes to check; see currentGroup.
        return chosen.filter(root -> !TargetKind.GROUP.isIn(root));
    }

    private static boolean isNamed(Invocation shell) {
        return shell.options().namesCluster()
                || ClusterReference.variableDecides(shell.environment())
                || (shell.clusterDirectory().isEmpty()
                        && shell.environment().state().current().isPresent());
    }
}
