package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.EffectiveConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.Overrides;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import picocli.CommandLine.Option;

/** {@code --set}, for the commands that a cluster's file is given to. */
public final class SetOption {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a configuration key, such as raft.electionTimeoutMinMillis=500 or "
                    + "nodes.n1.host=10.0.0.5. Repeatable.")
    private List<String> flags = new ArrayList<>();

    /** Returns each {@code KEY=VALUE}, in the order given. */
    public List<String> flags() {
        return List.copyOf(flags);
    }

    public boolean isGiven() {
        return !flags.isEmpty();
    }

    /** The file of a Raft cluster with what flags and variables say instead. */
    public EffectiveConfig read(Path file, Invocation shell) {
        try {
            return ClusterConfigFile.read(file, overrides(shell));
        } catch (ConfigException invalid) {
            // The file of a lab is never valid for a cluster, so a valid one loads no lab.
            refuseOthers(TargetKind.CLUSTER, file);
            throw invalid;
        }
    }

    /** Returns what flags and variables say instead of a lab's file. Throws a {@link Failure} if the file is of another kind. */
    public Overrides forFile(TargetKind kind, Path file, Invocation shell) {
        refuseOthers(kind, file);
        return overrides(shell);
    }

    /** The node, or a failure that says which there are. */
    public static NodeConfig requireNode(ClusterConfig config, NodeId id, Path file) {
        return config.node(id)
                .orElseThrow(() -> Failure.configuration(file + " has no node " + id + ", only "
                        + config.nodes().stream().map(node -> node.id().value()).collect(Collectors.joining(", "))));
    }

    private static void refuseOthers(TargetKind wanted, Path file) {
        for (TargetKind kind : TargetKind.values()) {
            if (kind != wanted && kind.isDescribedBy(file)) {
                throw Failure.configuration(file + " describes "
                        + switch (kind) {
                            case CLUSTER -> "a Raft cluster; 'ftq node start' runs its nodes";
                            case GROUP -> "a sequencer group; 'ftq sequencer start' runs its members";
                            case RUN -> "causal data centres; 'ftq causal start' runs them";
                        });
            }
        }
    }

    private Overrides overrides(Invocation shell) {
        return new Overrides(flags, shell.environment().variables());
    }
}
